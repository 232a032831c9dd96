package dev.lockstep.story;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.Observer;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A run that differs from a failed one in one fault, or else in its seed, and in which no check fails.
 *
 * @param difference such as {@code with seed 2}
 * @param loggers the nodes that logged each kind of line
 */
record PassingNeighbour(String difference, Map<String, Set<Integer>> loggers) {

    static final int MAX_REMOVALS = 3;

    /** Tries to remove each of the last faults that began up to a time, and then the next seed. */
    static Optional<PassingNeighbour> of(Recording recording, long untilNanos) {
        Scenario scenario = recording.run().recordedScenario();
        List<Fault> faults = scenario.faults().faults();
        List<FaultWindow> windows = recording.result().faults();
        List<Integer> latestFirst = IntStream.range(0, Math.min(faults.size(), windows.size()))
                .filter(i ->
                        windows.get(i).hadEffect() && Math.round(windows.get(i).fromSeconds() * 1e9) <= untilNanos)
                .boxed()
                .sorted(Comparator.comparingDouble(i -> -windows.get(i).fromSeconds()))
                .limit(MAX_REMOVALS)
                .toList();
        for (int index : latestFirst) {
            List<Fault> others = new ArrayList<>(faults);
            others.remove(index);
            Optional<PassingNeighbour> found = run(
                    "without the fault \"" + windows.get(index).fault() + "\"",
                    () -> scenario.toBuilder().faults(new FaultPlan(others)).build(),
                    recording.seed(),
                    recording);
            if (found.isPresent()) {
                return found;
            }
        }
        return run("with seed " + (recording.seed() + 1), () -> scenario, recording.seed() + 1, recording);
    }

    private static Optional<PassingNeighbour> run(
            String difference, Supplier<Scenario> scenario, long seed, Recording recording) {
        Map<String, Set<Integer>> loggers = new TreeMap<>();
        Observer observer = (timeNanos, node, event) -> {
            if (event instanceof LogLine line && recording.isInFailedGroup(node)) {
                loggers.computeIfAbsent(line.kind(), first -> new TreeSet<>()).add(node);
            }
        };
        try {
            return Runner.prepare(scenario.get(), seed, List.of(observer))
                            .findViolation(recording.cancellation())
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of(new PassingNeighbour(difference, loggers));
        } catch (InvalidInputException dependsOnFault) {
            return Optional.empty();
        }
    }

    /** Returns the nodes that logged a line of this kind. */
    Set<Integer> loggersOf(LogLine line) {
        return loggers.getOrDefault(line.kind(), Set.of());
    }
}
