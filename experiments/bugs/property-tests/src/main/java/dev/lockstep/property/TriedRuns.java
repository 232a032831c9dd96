package dev.lockstep.property;

import dev.lockstep.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Records the most recent runs of a property's try, for the failure report. Thread-safe. */
final class TriedRuns {

    /** A property that compares runs needs two; many more capsules would only be noise. */
    private static final int MAX_RUNS = 4;

    private final Deque<TriedRun> runs = new ArrayDeque<>(MAX_RUNS);

    synchronized void add(Scenario scenario, long seed) {
        if (runs.size() == MAX_RUNS) {
            runs.removeFirst();
        }
        runs.addLast(new TriedRun(scenario, seed));
    }

    /** Removes and returns the most recent runs, oldest first. */
    synchronized List<TriedRun> drain() {
        List<TriedRun> recent = List.copyOf(runs);
        runs.clear();
        return recent;
    }

    /** The inputs that reproduce a run. */
    record TriedRun(Scenario scenario, long seed) {}
}
