package dev.lockstep.shrink;

import com.google.common.collect.Streams;
import dev.lockstep.control.ControllerConfig;
import dev.lockstep.control.ControllerConfig.Recorded;
import dev.lockstep.control.Decision;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Utilities for the steps of a scenario, which are its faults, administrative actions and recorded decisions. */
final class Steps {

    /** The number of nodes of a kind on which a fault is tried. */
    private static final int MAX_ALTERNATIVES = 3;

    private Steps() {}

    /** Returns the number of steps. */
    static int count(Scenario scenario) {
        return scenario.faults().size()
                + scenario.administration().size()
                + (int) decisions(scenario).count();
    }

    /** Returns the scenario without the steps and scripted operations that start after {@code end}. */
    static Scenario until(Duration end, Scenario scenario) {
        return scenario.edit()
                .workload(
                        scenario.workload() instanceof Script script
                                ? new Script(filter(
                                        script.operations(),
                                        operation -> operation.at().compareTo(end) <= 0))
                                : scenario.workload())
                .faults(new FaultPlan(
                        filter(scenario.faults().faults(), fault -> fault.at().compareTo(end) <= 0)))
                .administration(
                        filter(scenario.administration(), action -> action.at().compareTo(end) <= 0))
                .controllers(keeping(decision -> decision.at().compareTo(end) <= 0, scenario))
                .build();
    }

    /**
     * Returns scenarios that each lack one block of {@code size} consecutive steps, earliest block first. Returns
     * nothing if half that size already covers all steps.
     */
    static Stream<Scenario> without(int size, Scenario scenario) {
        List<Step> steps = inOrder(scenario);
        if (size / 2 >= steps.size()) {
            return Stream.empty();
        }
        return IntStream.iterate(0, from -> from < steps.size(), from -> from + size)
                .mapToObj(from -> steps.subList(from, Math.min(from + size, steps.size())))
                .map(removed -> without(removed, scenario));
    }

    /** Returns the scenario without the steps from index {@code from} up to {@code to}, in order of their start times. */
    static Scenario withoutRange(int from, int to, Scenario scenario) {
        return without(inOrder(scenario).subList(from, to), scenario);
    }

    /** Returns scenarios that each lack all steps of one kind, such as all crashes, most frequent kind first. */
    static Stream<Scenario> withoutKinds(Scenario scenario) {
        return byKind(inOrder(scenario), Step::kind).map(removed -> without(removed, scenario));
    }

    /** Returns the scenario without the steps that are over before a time. */
    static Scenario since(Duration time, Scenario scenario) {
        return without(filter(inOrder(scenario), step -> step.isOverBefore(time)), scenario);
    }

    /** Returns the scenario without the faults that last at least from the first quarter of the time until {@code end} to the last. */
    static Scenario withoutBackground(Duration end, Scenario scenario) {
        return without(
                filter(
                        inOrder(scenario),
                        step -> step.at().compareTo(end.dividedBy(4)) <= 0
                                && !step.isOverBefore(end.multipliedBy(3).dividedBy(4))),
                scenario);
    }

    /** Returns scenarios with only this fault, at the given time: as it is, then on each other node of its target's kind. */
    static Stream<Scenario> alone(Fault fault, Duration at, Scenario scenario) {
        Stream<Fault> others = fault.targets().stream()
                .limit(1)
                .filter(target -> !target.isRole())
                .flatMap(target -> scenario.cluster().kindOf(target.id()).stream()
                        .flatMap(kind -> kind.ids().stream().limit(MAX_ALTERNATIVES))
                        .map(NodeTarget::node)
                        .filter(other -> !fault.targets().contains(other))
                        .map(other -> fault.aimed(node -> node.equals(target) ? other : node)));
        return Stream.concat(Stream.of(fault), others)
                .flatMap(aimed -> RecordEdit.with((Record) aimed, "at", at).stream())
                .flatMap(only -> built(scenario.edit().faults(new FaultPlan(List.of((Fault) only)))).stream());
    }

    /** Returns the start time of the first step, or zero if there is none. */
    static Duration firstBegin(Scenario scenario) {
        return inOrder(scenario).stream().map(Step::at).findFirst().orElse(Duration.ZERO);
    }

    /** Groups items by kind, largest group first. */
    static <T> Stream<List<T>> byKind(List<T> items, Function<T, Class<?>> kind) {
        return items.stream()
                .collect(Collectors.groupingBy(kind, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(group -> -group.size()));
    }

    private static Scenario without(List<Step> removed, Scenario scenario) {
        return scenario.edit()
                .faults(new FaultPlan(filter(scenario.faults().faults(), fault -> !isAmong(removed, fault))))
                .administration(filter(scenario.administration(), action -> !isAmong(removed, action)))
                .controllers(filter(
                        keeping(decision -> !isAmong(removed, decision), scenario),
                        config -> !(config instanceof Recorded recorded
                                && recorded.decisions().isEmpty())))
                .build();
    }

    private static Stream<Decision> decisions(Scenario scenario) {
        return controllers(scenario)
                .flatMap(
                        config -> config instanceof Recorded recorded ? recorded.decisions().stream() : Stream.empty());
    }

    /** Returns the controllers with only the recorded decisions that match. */
    private static List<ControllerConfig> keeping(Predicate<Decision> isKept, Scenario scenario) {
        return controllers(scenario)
                .map(config -> config instanceof Recorded recorded
                        ? new Recorded(recorded.every(), recorded.name(), filter(recorded.decisions(), isKept))
                        : config)
                .toList();
    }

    private static Stream<ControllerConfig> controllers(Scenario scenario) {
        return Stream.ofNullable(scenario.controllers()).flatMap(List::stream);
    }

    /** Returns the scenario's administrative actions that are valid in the given cluster. */
    static List<ScheduledAction> possibleIn(Cluster cluster, Scenario scenario) {
        return filter(scenario.administration(), action -> isPossible(action, scenario, cluster));
    }

    private static boolean isPossible(ScheduledAction action, Scenario scenario, Cluster cluster) {
        return built(scenario.edit()
                        .nodes(cluster.replicas())
                        .clients(cluster.clients())
                        .workload(OperationKinds.IDLE)
                        .faults(FaultPlan.NONE)
                        .administration(List.of(action)))
                .isPresent();
    }

    /**
     * Returns the start time of the last step or scripted operation. For a generated workload, this is at least the
     * time at which clients start.
     */
    static Duration lastBegin(Scenario scenario) {
        Stream<Duration> steps = inOrder(scenario).stream().map(Step::at);
        return scenario.workload() instanceof Script script
                ? Stream.concat(steps, script.operations().stream().map(ScriptedOperation::at))
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO)
                : latest(steps);
    }

    /** Returns the time at which all time-limited faults have ended and one second has passed since the last action. */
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

    /** Builds a scenario, or returns empty if it is invalid. */
    static Optional<Scenario> built(ScenarioEditor scenario) {
        try {
            return Optional.of(scenario.build());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<Step> inOrder(Scenario scenario) {
        return Streams.concat(
                        scenario.faults().faults().stream().map(fault -> new Step(fault.at(), fault)),
                        scenario.administration().stream().map(action -> new Step(action.at(), action)),
                        decisions(scenario).map(decision -> new Step(decision.at(), decision)))
                .sorted(Comparator.comparing(Step::at))
                .toList();
    }

    private static <T> List<T> filter(List<T> items, Predicate<T> predicate) {
        return items.stream().filter(predicate).toList();
    }

    /** Compares by identity, because two equal steps are still distinct steps. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isAmong(List<Step> steps, Object what) {
        return steps.stream().anyMatch(step -> step.what() == what);
    }

    /** A fault, an administrative action or a decision, with its start time. */
    private record Step(Duration at, Object what) {
        boolean isOverBefore(Duration time) {
            if (!(what instanceof Fault fault) || FaultType.of(fault).end() == FaultType.End.INSTANT) {
                return at.compareTo(time) < 0;
            }
            return fault.window() != null && at.plus(fault.window()).compareTo(time) < 0;
        }

        Class<?> kind() {
            return what instanceof ScheduledAction scheduled
                    ? scheduled.action().getClass()
                    : what.getClass();
        }
    }
}
