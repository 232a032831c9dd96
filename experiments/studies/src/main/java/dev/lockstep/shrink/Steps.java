package dev.lockstep.shrink;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What happens to a cluster in a scenario, one thing after the other: its faults and administrative actions. */
final class Steps {

    private Steps() {}

    /** Number of steps. */
    static int count(Scenario scenario) {
        return scenario.faults().size() + scenario.administration().size();
    }

    /** The scenario without the steps and scripted operations that begin after this time. */
    static Scenario until(Duration end, Scenario scenario) {
        return scenario.toBuilder()
                .workload(
                        scenario.workload() instanceof Script script
                                ? new Script(kept(
                                        script.operations(),
                                        operation -> operation.at().compareTo(end) <= 0))
                                : scenario.workload())
                .faults(new FaultPlan(
                        kept(scenario.faults().faults(), fault -> fault.at().compareTo(end) <= 0)))
                .administration(
                        kept(scenario.administration(), action -> action.at().compareTo(end) <= 0))
                .build();
    }

    /**
     * Scenarios without so many steps that follow each other in time, from the first ones on; none if half of the size does
     * for all.
     */
    static Stream<Scenario> without(int size, Scenario scenario) {
        List<Step> steps = inOrder(scenario);
        if (size / 2 >= steps.size()) {
            return Stream.empty();
        }
        return IntStream.iterate(0, from -> from < steps.size(), from -> from + size)
                .mapToObj(from -> steps.subList(from, Math.min(from + size, steps.size())))
                .map(left -> without(left, scenario));
    }

    private static Scenario without(List<Step> left, Scenario scenario) {
        return scenario.toBuilder()
                .faults(new FaultPlan(kept(scenario.faults().faults(), fault -> !isAmong(left, fault))))
                .administration(kept(scenario.administration(), action -> !isAmong(left, action)))
                .build();
    }

    /** The actions that can be asked for in a cluster. */
    static List<ScheduledAction> possibleIn(Cluster cluster, Scenario scenario) {
        return kept(scenario.administration(), action -> isPossible(action, scenario, cluster));
    }

    private static boolean isPossible(ScheduledAction action, Scenario scenario, Cluster cluster) {
        return built(scenario.toBuilder()
                        .nodes(cluster.replicas())
                        .clients(cluster.clients())
                        .workload(OperationKinds.IDLE)
                        .faults(FaultPlan.NONE)
                        .administration(List.of(action)))
                .isPresent();
    }

    /** When the last step or scripted operation begins; when clients begin if that is later. */
    static Duration lastBegin(Scenario scenario) {
        Stream<Duration> steps = inOrder(scenario).stream().map(Step::at);
        return scenario.workload() instanceof Script script
                ? Stream.concat(steps, script.operations().stream().map(ScriptedOperation::at))
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO)
                : latest(steps);
    }

    /** When no fault is in effect any more that has an end of its own, and a moment has passed since the last action. */
    static Duration lastEnd(Scenario scenario) {
        return latest(Stream.concat(
                scenario.faults().faults().stream()
                        .map(fault ->
                                fault.at().plus(Objects.requireNonNullElse(FaultType.span(fault), Duration.ZERO))),
                scenario.administration().stream().map(action -> action.at().plusSeconds(1))));
    }

    private static Duration latest(Stream<Duration> times) {
        return times.reduce(WorkloadSimplifier.START, (a, b) -> a.compareTo(b) > 0 ? a : b);
    }

    /** The scenario, if its parts fit. */
    static Optional<Scenario> built(ScenarioBuilder scenario) {
        try {
            return Optional.of(scenario.build());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<Step> inOrder(Scenario scenario) {
        return Stream.concat(
                        scenario.faults().faults().stream().map(fault -> new Step(fault.at(), fault)),
                        scenario.administration().stream().map(action -> new Step(action.at(), action)))
                .sorted(Comparator.comparing(Step::at))
                .toList();
    }

    private static <T> List<T> kept(List<T> items, Predicate<T> isKept) {
        return items.stream().filter(isKept).toList();
    }

    /** By identity: equal steps are two steps. */
    private static boolean isAmong(List<Step> steps, Object what) {
        return steps.stream().anyMatch(step -> step.what() == what);
    }

    /** A fault or an action. */
    private record Step(Duration at, Object what) {}
}
