package dev.lockstep.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds assignments that make a long run short, and leave its scenario valid and its faults intact. */
@Internal
public final class ShorterRun {
    /** The wall-clock time that a shortened run should take. */
    static final double TARGET_SECONDS = 10;

    /** Leaves time for a first election. */
    private static final long MIN_LOADED_SECONDS = 3;

    private static final int LARGE_CLUSTER = 100;
    private static final String RATE = "workload.openLoop.rate=";

    private final ScenarioTree tree;
    private final Scenario scenario;
    private final Predicate<String> isAssignable;
    private List<String> chosen = List.of();

    private ShorterRun(ScenarioTree tree, Predicate<String> isAssignable) {
        this.tree = tree;
        this.scenario = tree.bind();
        this.isAssignable = isAssignable;
    }

    /**
     * Returns the assignments, or none if nothing is known to help. A shorter duration is preferred to a lower rate, and
     * that to a smaller cluster.
     *
     * @param tree the scenario as the user wrote it
     * @param seconds the projected wall-clock time
     * @param isAssignable whether the field with a given path may be changed
     */
    public static List<String> of(ScenarioTree tree, double seconds, Predicate<String> isAssignable) {
        ShorterRun run = new ShorterRun(tree, isAssignable);
        double excess = seconds / TARGET_SECONDS;
        if (excess > 1) {
            excess /= run.shorten(Math.max(2, excess));
        }
        if (excess > 2) {
            excess /= run.lowerRate(excess);
        }
        if (excess > 2) {
            run.shrink(excess);
        }
        return run.chosen;
    }

    /** Shortens the loaded part of the run by up to this factor, and returns the factor achieved. */
    private double shorten(double factor) {
        long start = scenario.clients() == 0 ? 0 : scenario.workload().start().toSeconds();
        Duration stop = scenario.workload().stop();
        boolean stopsEarly = scenario.clients() > 0
                && stop != null
                && stop.toSeconds() > start
                && stop.compareTo(scenario.duration()) < 0;
        double loaded = (stopsEarly ? Objects.requireNonNull(stop) : scenario.duration()).toSeconds() - start;
        long wanted = oneDigit(Math.max(MIN_LOADED_SECONDS, loaded / factor)).longValue();
        for (long length = wanted; length <= loaded / 2; length *= 2) {
            if (keepsFaults(scenario, Duration.ofSeconds(start + length))
                    && choose(List.of("duration=" + DurationText.format(Duration.ofSeconds(start + length))))) {
                return loaded / length;
            }
        }
        return 1;
    }

    /** Lowers a steady rate, and returns the factor achieved. Batching hides a small change, so it makes a large one. */
    private double lowerRate(double factor) {
        double rate = steadyRate();
        double usual = DefaultRate.of(scenario).perSecond();
        double lower = Math.max(scenario.groups(), Math.min(usual, rate / factor / 10));
        return lower <= rate / 10 && choose(rate(oneDigit(lower).doubleValue())) ? rate / lower : 1;
    }

    private void shrink(double factor) {
        int groups = scenario.groups();
        int replicas = scenario.nodes() / groups;
        int clients = scenario.clients() / groups;
        List<String> assignments = new ArrayList<>();
        if (groups > 1) {
            assignments.addAll(size(scenario, fewer(groups, factor), replicas, clients));
        } else if (Math.max(replicas, clients) >= LARGE_CLUSTER) {
            assignments.addAll(size(
                    scenario,
                    1,
                    replicas < LARGE_CLUSTER ? replicas : fewer(replicas, factor),
                    clients < LARGE_CLUSTER ? clients : fewer(clients, factor)));
        }
        if (DefaultWorkload.note(scenario).isPresent() && chosen.stream().noneMatch(text -> text.startsWith(RATE))) {
            // a smaller cluster would get a higher default rate
            assignments.addAll(rate(steadyRate()));
        }
        choose(assignments);
    }

    private static int fewer(int count, double factor) {
        return oneDigit(Math.max(1, count / Math.min(10, factor))).intValue();
    }

    /** Rounds down to one significant digit. */
    private static BigDecimal oneDigit(double value) {
        return BigDecimal.valueOf(value).round(new MathContext(1, RoundingMode.DOWN));
    }

    private double steadyRate() {
        return scenario.clients() > 0
                        && scenario.workload() instanceof OpenLoop open
                        && open.rate() instanceof Rate.Steady steady
                ? steady.perSecond()
                : 0;
    }

    /** Assigning a rate makes a default workload explicit, so the assignments repeat what was adapted in it. */
    private List<String> rate(double rate) {
        List<String> assignments = new ArrayList<>(List.of(RATE + DefaultRate.text(rate)));
        if (DefaultWorkload.isUsedBy(scenario) && scenario.workload() instanceof OpenLoop open) {
            if (open.arrivals() != OpenLoop.defaults().arrivals()) {
                assignments.add("workload.openLoop.arrivals=" + open.arrivals());
            }
            JsonNode usual = LockstepMapper.json().toTree(OpenLoop.defaults().operations());
            LockstepMapper.json().toTree(open.operations()).properties().stream()
                    .filter(field -> !field.getValue().equals(usual.path(field.getKey())))
                    .forEach(field ->
                            assignments.add("workload.openLoop.operations." + field.getKey() + "=" + field.getValue()));
        }
        return assignments;
    }

    /** Returns whether a run of this duration contains all faults and actions of a scenario, and time to recover from them. */
    public static boolean keepsFaults(Scenario scenario, Duration duration) {
        if (duration.compareTo(scenario.duration()) >= 0) {
            return true;
        }
        List<Duration> ends = new ArrayList<>();
        scenario.faults()
                .flattened()
                .forEach(fault -> ends.add(fault.at().plus(Objects.requireNonNullElse(fault.window(), Duration.ZERO))));
        scenario.administration().forEach(action -> ends.add(action.at()));
        Optional.ofNullable(scenario.randomFaults()).ifPresent(random -> ends.add(random.healAt()));
        Optional.ofNullable(scenario.randomAdministration()).ifPresent(random -> ends.add(random.until()));
        Duration recovery = scenario.deployment().timeouts().stream().reduce(Duration.ofSeconds(1), Duration::plus);
        // a trigger can fire at any time
        return !scenario.faults().hasTrigger()
                && ends.stream().allMatch(end -> end.plus(recovery).compareTo(duration) <= 0);
    }

    /** Adds assignments, unless they are not allowed or make the scenario invalid. */
    private boolean choose(List<String> assignments) {
        List<String> all = Stream.concat(chosen.stream(), assignments.stream()).toList();
        if (!assignments.stream().allMatch(this::isAllowed) || !isValid(all)) {
            return false;
        }
        chosen = all;
        return true;
    }

    private boolean isAllowed(String assignment) {
        return isAssignable.test(path(assignment));
    }

    private static String path(String assignment) {
        return assignment.substring(0, assignment.indexOf('='));
    }

    private boolean isValid(List<String> assignments) {
        try {
            tree.with(assignments).bind();
            return true;
        } catch (InvalidInputException e) {
            return false;
        }
    }

    /** Returns the assignments that give a scenario this many groups, each with this many replicas and clients. */
    public static List<String> size(Scenario scenario, int groups, int replicas, int clients) {
        List<String> assignments = new ArrayList<>(List.of("nodes=" + groups * replicas));
        if (groups != scenario.groups()) {
            assignments.add("groups=" + groups);
        }
        if (groups * clients != scenario.clients()) {
            assignments.add("clients=" + groups * clients);
        }
        return assignments;
    }
}
