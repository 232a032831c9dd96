package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.memory.SizeHistory.Growth;
import dev.lockstep.memory.SizeText;
import dev.lockstep.memory.Trend;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the {@link LeakCheck} from its samples. Any growth is a suspicion, which repeats of twice and four times the
 * length settle.
 *
 * <p>Steady growth fails without a further repeat in a step test, or beyond 256 MiB in total or 2.5 million new objects
 * in a node. Every field is excused by an unhealed fault in most of the second half of the node's lifetime, by a rise
 * in pending operations, by 5 % abandoned ones in that half, or by a lifetime of under 1,000 operations. Appends in
 * that half excuse strings, bytes and values, and new keys up to 3 objects each. Growing storage excuses the fields
 * that hold or grow with stored records, and with threads every field.
 */
final class LeakVerdict {

    private static final int MAX_FIELDS = 3;
    private static final int LONGEST_REPEAT_FACTOR = 4;

    /** A repeat of a larger leak could exhaust the heap. */
    private static final long MAX_REPEATED_BYTES = 256L << 20;

    private final Scenario scenario;
    private final Suspicions suspicions;
    private final boolean mayRepeat;
    private final List<Lifetime> decided = new ArrayList<>();
    private final List<Finding> leaks = new ArrayList<>();
    private final List<Growth> byDesign = new ArrayList<>();

    /** The doubts that a repeat may settle. */
    private final List<Undecided> open = new ArrayList<>();

    /** The doubts that remain even if a repeat passes. */
    private final List<Undecided> gaps = new ArrayList<>();

    private record Finding(int node, Growth growth) {}

    /**
     * Examines the samples.
     *
     * @param unread for each node that was not measured completely, the reason
     */
    LeakVerdict(
            Scenario scenario,
            Suspicions suspicions,
            List<Lifetime> lifetimes,
            Lifetime shared,
            SortedMap<Integer, String> unread) {
        this.scenario = scenario;
        this.suspicions = suspicions;
        this.mayRepeat = suspicions.isRepeatable()
                && Stream.concat(lifetimes.stream(), Stream.of(shared)).anyMatch(Lifetime::isLongEnough)
                && !suspicions.hasLasted(suspicions.originalDuration().multipliedBy(LONGEST_REPEAT_FACTOR));
        List<Lifetime> all =
                Stream.concat(lifetimes.stream(), Stream.of(shared)).toList();
        Map<Integer, Lifetime> latest = new TreeMap<>();
        all.forEach(life -> latest.put(life.node(), life));
        for (Lifetime life : all) {
            boolean isLatest = life.equals(latest.get(life.node()));
            // the original run has judged the lifetimes that ended in it
            if (isLatest || !suspicions.isRepeat() || suspicions.isBeyondOriginal(life.endNanos())) {
                if (life.isLongEnough()) {
                    examine(life, isLatest);
                } else {
                    examineShort(life, isLatest);
                }
            }
        }
        unread.forEach((node, reason) -> gaps.add(doubt(node, reason)));
    }

    private void examine(Lifetime life, boolean isLatest) {
        boolean isScripted = scenario.workload() instanceof Script && life.hasLoad();
        if (isScripted || (!scenario.workload().isSteady() && !life.hasSteadyLoad())) {
            Undecided unsteady = doubt(life.node(), "the load is not steady");
            gaps.add(unsteady);
            boolean grows = !life.sizes().unsettledGrowth().isEmpty()
                    || !life.sizes().lateGrowth().isEmpty();
            if (grows && !isScripted) {
                open.add(unsteady);
            }
            return;
        }
        decided.add(life);
        byDesign.addAll(life.sizes().growthByDesign());
        List<Growth> suspects = classifyGrowth(life);
        if (!suspicions.isRepeat()) {
            List<Growth> ongoing = life.sizes().ongoingGrowth().stream()
                    .filter(growth -> !life.followsKeys(growth))
                    .toList();
            suspects.addAll(ongoing);
            (mayRepeat ? life.sizes().lateGrowth() : ongoing)
                    .forEach(growth -> open.add(doubt(life.node(), growth.text() + ", but only lately")));
        }
        boolean hasLatePhase = scenario.workload() instanceof Phases load
                && load.phases().stream().anyMatch(phase -> phase.start().toNanos() > life.settledNanos());
        if (!suspects.isEmpty() && !suspicions.isRepeat() && (!isLatest || hasLatePhase || life.hasFaults())) {
            gaps.add(
                    doubt(
                            life.node(),
                            suspects.get(0).text()
                                    + ", but that may depend on a fault or a phase of the load, which a longer repeat does not prolong"));
        }
    }

    /** Records each growing field as a leak or a doubt, and returns them. */
    private List<Growth> classifyGrowth(Lifetime life) {
        List<Growth> suspects = new ArrayList<>(life.sizes().steadyGrowth());
        for (Growth growth : suspects) {
            life.excuse(growth)
                    .ifPresentOrElse(
                            excuse -> open.add(doubt(life.node(), growth.text() + ", but " + excuse)),
                            () -> leaks.add(new Finding(life.node(), growth)));
        }
        for (Growth growth : life.sizes().unsettledGrowth()) {
            boolean followsKeys = life.followsKeys(growth);
            (followsKeys ? byDesign : suspects).add(growth);
            if (mayRepeat || !followsKeys) {
                open.add(doubt(
                        life.node(), growth.text() + ", but not steadily; a longer run shows whether it is bounded"));
            }
        }
        for (Growth growth : life.sizes().storedGrowth()) {
            suspects.add(growth);
            open.add(doubt(life.node(), growth.text() + ", but " + Lifetime.UNCOMPACTED));
        }
        return suspects;
    }

    /** A leak may begin with a restart, so the latest lifetime matters even if the node had a long one. */
    private void examineShort(Lifetime life, boolean isLatest) {
        Optional<Growth> growth = life.sizes().samples() < Trend.MIN_VALUES / 2
                ? Optional.empty()
                : life.sizes().steadyGrowth().stream().findFirst();
        Undecided tooShort = doubt(
                life.node(),
                "a node must be sampled " + Trend.MIN_VALUES + " times in at least "
                        + DurationText.format(Lifetime.SHORTEST) + " of load without a restart, but had "
                        + life.sizes().samples() + " samples in " + life.nanos() / 1_000_000_000 + "s"
                        + growth.map(field -> "; so far, " + field.text()).orElse(""));
        if (growth.isPresent()) {
            gaps.add(tooShort);
        }
        if (isLatest) {
            open.add(tooShort);
        }
    }

    /** Requests a repeat, or throws the violation if a longer run is not possible. */
    void conclude() {
        leaks.sort(Comparator.comparingDouble((Finding leak) -> leak.growth.bytesPerMinute())
                .reversed());
        long leakedBytes =
                leaks.stream().mapToLong(leak -> leak.growth.lastBytes()).sum();
        boolean isTooFast = decided.stream()
                .filter(Lifetime::outgrowsRepeat)
                .anyMatch(life -> leaks.stream().anyMatch(leak -> leak.node == life.node()));
        boolean isFinal = !mayRepeat || isTooFast || leakedBytes > MAX_REPEATED_BYTES;
        if (isFinal && !leaks.isEmpty()) {
            throw violation();
        } else if (isFinal) {
            gaps.addAll(open);
        } else if (!leaks.isEmpty()) {
            suspicions.confirm(violation(), scenario.duration().multipliedBy(2));
        } else if (!open
                .isEmpty()) { // it must differ from a gap with the same reason, which the repeat does not withdraw
            Undecided suspicion = new Undecided(
                    LeakCheck.NAME, "the end of the run", 0, open.get(0).reason());
            suspicions.raise(suspicion, scenario.duration().multipliedBy(2), List.of());
        }
    }

    /** Leaves the check undecided even if a repeat finds no growth. */
    void keepSuspicions() {
        leaks.forEach(leak ->
                gaps.add(doubt(leak.node, leak.growth.text() + ", but a run with decorated nodes cannot be repeated")));
        gaps.addAll(open);
    }

    private Undecided doubt(int node, String reason) {
        return new Undecided(LeakCheck.NAME, nameOf(node), 0, reason);
    }

    private String nameOf(int node) {
        return node == Lifetime.SHARED
                ? "the static fields"
                : scenario.cluster().nameOf(node);
    }

    private InvariantViolation violation() {
        Finding worst = leaks.get(0);
        String detail = leaks.stream()
                .map(leak -> leak.growth.field())
                .distinct()
                .limit(MAX_FIELDS)
                .map(this::describe)
                .collect(Collectors.joining("; "));
        return new InvariantViolation(LeakCheck.NAME, detail)
                .rule("unbounded-growth")
                .nodes(worst.node);
    }

    private String describe(String field) {
        List<Finding> found =
                leaks.stream().filter(leak -> leak.growth.field().equals(field)).toList();
        long others = found.stream().map(Finding::node).distinct().count() - 1;
        return "in " + nameOf(found.get(0).node) + ", " + found.get(0).growth.text()
                + (others == 0 ? "" : ", and likewise in " + others + " other node" + (others == 1 ? "" : "s"));
    }

    /** Returns the first doubt, because the nodes usually have the same. */
    List<Undecided> undecided() {
        return gaps.stream().limit(1).toList();
    }

    /** Describes what a pass does not cover. */
    String caveat() {
        if (!gaps.isEmpty() || decided.isEmpty()) {
            return "";
        }
        double resolution = decided.stream()
                .mapToDouble(life -> life.sizes().resolutionPerMinute())
                .max()
                .orElseThrow();
        List<String> parts = new ArrayList<>();
        parts.add((leaks.isEmpty() && open.isEmpty() ? "" : "in a longer repeat, ") + "no field grows by more than "
                + SizeText.of(resolution) + " per minute"
                + decided.stream()
                        .flatMap(life -> life.sizes().noisiest().stream())
                        .max(Comparator.comparingDouble(Growth::bytesPerMinute))
                        .map(noise -> ", or up to " + SizeText.of(noise.bytesPerMinute())
                                + " in those that vary, such as " + noise.field())
                        .orElse(""));
        byDesign.stream()
                .max(Comparator.comparingDouble(Growth::bytesPerMinute))
                .ifPresent(data -> parts.add(data.field() + " holds the workload's data, and grows by "
                        + SizeText.of(data.bytesPerMinute()) + " per minute"));
        parts.add("static fields were checked only in the classes of the protocol and of the nodes' objects");
        return String.join("; ", parts);
    }
}
