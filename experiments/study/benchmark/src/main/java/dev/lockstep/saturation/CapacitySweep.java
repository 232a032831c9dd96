package dev.lockstep.saturation;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.ClusterMemory;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepSink;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs a {@link SaturationSearch} in each cell of a grid, once. A failed check ends only the search of its cell. */
@Internal
public final class CapacitySweep {

    private final List<Cell> cells;
    private final List<SaturationPlan> plans;
    private final Map<Integer, List<Bracket>> brackets = new ConcurrentSkipListMap<>();
    private final Map<Integer, CellCapacity> finished = new ConcurrentSkipListMap<>();
    private volatile boolean isOver;
    private boolean hasCurves = true;

    /**
     * Validates the search of every cell.
     *
     * @throws InvalidInputException for the first invalid cell
     */
    public CapacitySweep(List<Cell> cells, Function<Scenario, SaturationPlan> planner) {
        this.cells = List.copyOf(cells);
        this.plans = cells.stream()
                .map(cell -> naming(cell, () -> planner.apply(cell.scenario())))
                .toList();
        cells.forEach(cell -> new ClusterMemory(cell.scenario()).require());
    }

    /** Omits the runs that measure the load curves. */
    public CapacitySweep withoutCurves() {
        hasCurves = false;
        return this;
    }

    /**
     * Returns the outcome of each cell, in grid order. The callbacks are called concurrently.
     *
     * @param workers the maximum number of concurrent runs
     * @param progress is polled frequently
     * @param work estimates the work of these searches and others
     * @param sinks supplies the sink for the runs of a cell
     * @throws CancellationException if the thread is interrupted
     */
    public List<CellCapacity> run(
            int workers, ProgressListener progress, SearchWork work, Function<Cell, SweepSink> sinks) {
        ProgressListener listener = ProgressListener.both(ProgressListener.cancellingWhen(() -> isOver), progress);
        // cells come first, because most runs of one search depend on the previous run
        int cellsAtOnce = Math.min(workers, cells.size());
        OrderedExecutor<CellCapacity> pool = new OrderedExecutor<>("capacity-worker", cellsAtOnce);
        try {
            for (Cell cell : cells) {
                pool.submit(() -> {
                    CellCapacity found = search(
                            cell,
                            new SaturationSearch(
                                    plans.get(cell.index()), workers / cellsAtOnce, listener, sinks.apply(cell), work));
                    finished.put(cell.index(), found);
                    return found;
                });
            }
            while (pool.pending() > 0) {
                pool.take();
            }
            return finished();
        } finally {
            isOver = true;
            pool.interruptAndWait();
        }
    }

    private CellCapacity search(Cell cell, SaturationSearch search) {
        try {
            return new CellCapacity(cell, naming(cell, hasCurves ? search::run : search::runWithoutCurve));
        } catch (SaturationFailedException failure) {
            // the sink has received the failed run
            return new CellCapacity(cell, null);
        } finally {
            search.endWork();
            brackets.put(cell.index(), search.brackets());
        }
    }

    /** Returns the cells whose search has ended, in grid order. */
    public List<CellCapacity> finished() {
        return List.copyOf(finished.values());
    }

    /** Returns what the search of a cell had found when {@link #run} was cancelled. */
    public List<Bracket> brackets(Cell cell) {
        return brackets.getOrDefault(cell.index(), List.of());
    }

    /** Adds the name of the cell to an input error. */
    private static <T> T naming(Cell cell, Supplier<T> step) {
        try {
            return step.get();
        } catch (InvalidInputException e) {
            throw cell.parameters().isEmpty() ? e : new InvalidInputException(cell.text() + ": " + e.getMessage(), e);
        }
    }
}
