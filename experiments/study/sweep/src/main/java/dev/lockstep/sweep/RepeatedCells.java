package dev.lockstep.sweep;

import dev.lockstep.scenario.DroppedSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reuses the runs of a cell for the later cells that differ only in options of another protocol. A run that is still in progress is not
 * awaited, because it may be cancelled.
 */
final class RepeatedCells {
    /** Bounds the memory of the results that wait for their repetition. Further ones are simulated again. */
    private static final int MAX_STORED = 1_000;

    private record Identity(String scenarioHash, String droppedSettings) {}

    private record Key(Identity cell, long seed) {}

    private final Map<Identity, Integer> lastIndexes = new HashMap<>();
    private final Map<Key, SweepRun> stored = new ConcurrentHashMap<>();
    private final Set<Integer> reused = ConcurrentHashMap.newKeySet();

    RepeatedCells(List<Cell> cells) {
        cells.forEach(cell -> identity(cell).ifPresent(identity -> lastIndexes.put(identity, cell.index())));
    }

    private static Optional<Identity> identity(Cell cell) {
        return DroppedSettings.note(cell.scenario()).map(note -> new Identity(cell.scenarioHash(), note));
    }

    /** Returns the run with this index, which is simulated unless an equal one has completed. Any thread may call this. */
    SweepRun run(int index, Cell cell, long seed, int worker, Supplier<SweepRun> simulation) {
        Identity identity = identity(cell).orElse(null);
        if (identity == null) {
            return simulation.get();
        }
        Key key = new Key(identity, seed);
        boolean isLast = cell.index() >= lastIndexes.getOrDefault(identity, 0);
        SweepRun equal = isLast ? stored.remove(key) : stored.get(key);
        if (equal != null) {
            reused.add(index);
            return new SweepRun(index, cell, equal.result(), equal.faults(), equal.capsule(), worker);
        }
        SweepRun run = simulation.get();
        if (!isLast && !run.isStopped() && stored.size() < MAX_STORED) {
            stored.put(key, run);
        }
        return run;
    }

    /** Returns the CPU time that the sweep has spent on a run. Call this once for each run. */
    double cpuSecondsOf(SweepRun run) {
        return reused.remove(run.index()) ? 0 : run.result().cpuSeconds();
    }
}
