package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.memory.SizeHistory.Growth;
import dev.lockstep.memory.SizeText;
import dev.lockstep.memory.Trend;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Script;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the {@link LeakCheck} from its samples. */
final class LeakVerdict {

    private static final int MAX_FIELDS = 3;

    private final Scenario scenario;
    private final boolean hasAppends;
    private final List<Lifetime> decided = new ArrayList<>();
    private final List<Finding> leaks = new ArrayList<>();
    private final List<Growth> byDesign = new ArrayList<>();
    private final List<Undecided> doubts = new ArrayList<>();

    private record Finding(int node, Growth growth) {}

    LeakVerdict(
            Scenario scenario,
            boolean hasAppends,
            List<Lifetime> lifetimes,
            Lifetime shared,
            SortedSet<Integer> tooLarge,
            int sampledNodes) {
        this.scenario = scenario;
        this.hasAppends = hasAppends;
        Stream.concat(lifetimes.stream(), Stream.of(shared))
                .filter(Lifetime::isLongEnough)
                .forEach(this::examine);
        for (int node : tooLarge) {
            doubt(node, String.format(Locale.ROOT, "it has more than %,d objects", NodeSizes.MAX_REFERENCES));
        }
        Set<Integer> covered = lifetimes.stream()
                .filter(Lifetime::isLongEnough)
                .map(Lifetime::node)
                .collect(Collectors.toSet());
        // a leak may begin with a restart, so a short lifetime matters even if the node had a long one
        Stream.concat(lifetimes.stream(), Stream.of(shared))
                .filter(life -> !life.isLongEnough())
                .filter(life ->
                        !covered.contains(life.node()) || growthSoFar(life).isPresent())
                .max(Comparator.comparing((Lifetime life) -> growthSoFar(life).isPresent())
                        .thenComparingLong(Lifetime::nanos))
                .ifPresent(this::doubtShort);
        if (sampledNodes < scenario.cluster().size()) {
            doubts.add(new Undecided(
                    LeakCheck.NAME,
                    "the whole run",
                    0,
                    "only " + sampledNodes + " of " + scenario.cluster().size()
                            + " nodes were sampled; use a smaller cluster"));
        }
        if (!scenario.deployment().capabilities().isStateVisible()) {
            doubt(0, "what a whole server holds only in the local variables of its threads was not checked");
        }
    }

    private void examine(Lifetime life) {
        if ((scenario.workload() instanceof Script && life.hasLoad())
                || (!scenario.workload().isSteady() && !life.hasSteadyLoad())) {
            doubt(life.node(), "the load is not steady");
            return;
        }
        decided.add(life);
        for (Growth growth : life.sizes().steadyGrowth()) {
            Optional<String> excuse = life.excuse(growth, hasAppends);
            if (excuse.isPresent()) {
                doubt(life.node(), growth.text() + ", but " + excuse.get());
            } else {
                leaks.add(new Finding(life.node(), growth));
            }
        }
        for (Growth growth : life.sizes().unsettledGrowth()) {
            if (life.followsKeys(growth)) {
                byDesign.add(growth);
            } else {
                doubt(life.node(), growth.text() + ", but not steadily; a longer run shows whether it is bounded");
            }
        }
        for (Growth growth : life.sizes().storedGrowth()) {
            doubt(
                    life.node(),
                    growth.text() + ", but so does its storage, so it may be a log that has not been compacted yet");
        }
        byDesign.addAll(life.sizes().growthByDesign());
    }

    private static Optional<Growth> growthSoFar(Lifetime life) {
        return life.sizes().samples() < Trend.MIN_VALUES / 2
                ? Optional.empty()
                : life.sizes().steadyGrowth().stream().findFirst();
    }

    private void doubtShort(Lifetime life) {
        String soFar =
                growthSoFar(life).map(growth -> "; so far, " + growth.text()).orElse("");
        doubt(
                life.node(),
                "a node must be sampled " + Trend.MIN_VALUES + " times in at least "
                        + DurationText.format(Lifetime.SHORTEST) + " of load without a restart, but had "
                        + life.sizes().samples() + " samples in " + life.nanos() / 1_000_000_000 + "s" + soFar);
    }

    private void doubt(int node, String reason) {
        doubts.add(new Undecided(LeakCheck.NAME, nameOf(node), 0, reason));
    }

    private String nameOf(int node) {
        return node == Lifetime.SHARED
                ? "the static fields"
                : scenario.cluster().nameOf(node);
    }

    void throwIfLeaking() {
        if (leaks.isEmpty()) {
            return;
        }
        leaks.sort(Comparator.comparingDouble((Finding leak) -> leak.growth.bytesPerMinute())
                .reversed());
        Finding worst = leaks.get(0);
        String detail = leaks.stream()
                .map(leak -> leak.growth.field())
                .distinct()
                .limit(MAX_FIELDS)
                .map(this::describe)
                .collect(Collectors.joining("; "));
        throw new InvariantViolation(LeakCheck.NAME, detail)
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
        return doubts.stream().limit(1).toList();
    }

    /** Describes what a pass does not cover. */
    String caveat() {
        if (!leaks.isEmpty() || !doubts.isEmpty()) {
            return "";
        }
        double resolution = decided.stream()
                .mapToDouble(life -> life.sizes().resolutionPerMinute())
                .max()
                .orElseThrow();
        List<String> parts = new ArrayList<>();
        parts.add("no field grows by more than " + SizeText.of(resolution) + " per minute"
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
        long nodes = decided.stream().map(Lifetime::node).distinct().count() - 1;
        if (nodes < scenario.cluster().size()) {
            parts.add(nodes + " of " + scenario.cluster().size() + " nodes were sampled");
        }
        parts.add("static fields were checked only in the classes of the protocol and of the nodes' objects");
        if (decided.stream().anyMatch(Lifetime::hasThreads)) {
            parts.add("local variables of threads and the JDK's collection wrappers were not checked");
        }
        return String.join("; ", parts);
    }
}
