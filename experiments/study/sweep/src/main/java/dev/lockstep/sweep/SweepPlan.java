package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The validated list of runs in a sweep. Run {@code i} belongs to cell {@code i / seeds.count()} and uses the seed at
 * index {@code i % seeds.count()}. Every cell uses the same seeds (common random numbers), so that differences between
 * cells reflect their parameters.
 *
 * <p>The plan may end with long-running cells. Each of these runs once, with the first seed and with no other run in
 * parallel.
 *
 * @param base the base scenario
 * @param axes the parameters, without the values of the settings that a preset ignores
 * @param seeds the seeds of each cell
 * @param cells the cells in grid order
 * @param alone the number of trailing cells that run once and exclusively
 * @param choice how the cells were selected
 * @param shard the shard to execute; run indexes are relative to it
 */
public record SweepPlan(
        ScenarioTree base,
        List<Axis> axes,
        Seeds seeds,
        List<Cell> cells,
        int alone,
        @Internal CellChoice choice,
        Shard shard) {

    /**
     * The maximum number of runs. A larger sweep is probably a mistake: at one millisecond per run, this many take
     * three CPU hours.
     */
    public static final int MOST_RUNS = 10_000_000;

    /** The maximum number of cells. Each cell is validated and occupies a few kilobytes of memory. */
    public static final int MOST_CELLS = 100_000;

    @Internal
    public SweepPlan {
        // without a preset, an axis named settings is one that Java code applies
        if (cells.stream().anyMatch(cell -> cell.scenario().preset().isPresent())) {
            cells = Redaction.ofCells(cells, axes);
            axes = Redaction.ofAxes(axes);
            choice = Redaction.ofChoice(choice);
        }
        axes = List.copyOf(axes);
        cells = withOneMeaningPerName(cells);
    }

    /** If one protocol has taken the name of a built-in metric, the cells of the others have no value under it. */
    private static List<Cell> withOneMeaningPerName(List<Cell> cells) {
        Map<String, Scenario> byProtocol = new LinkedHashMap<>();
        cells.forEach(cell -> byProtocol.putIfAbsent(cell.scenario().protocol(), cell.scenario()));
        List<String> taken = byProtocol.size() > 1 ? YieldingMetrics.takenIn(byProtocol.values()) : List.of();
        return taken.isEmpty()
                ? List.copyOf(cells)
                : cells.stream()
                        .map(cell -> new Cell(
                                cell.index(),
                                cell.parameters(),
                                YieldingMetrics.yielding(cell.scenario(), taken),
                                cell.scenarioHash()))
                        .toList();
    }

    /** Creates an unsharded plan over a full grid. */
    public SweepPlan(ScenarioTree base, List<Axis> axes, Seeds seeds, List<Cell> cells, int alone) {
        this(base, axes, seeds, cells, alone, CellChoice.GRID, Shard.WHOLE);
    }

    /** Creates an unsharded plan over a full grid in which every cell runs all seeds. */
    public SweepPlan(ScenarioTree base, List<Axis> axes, Seeds seeds, List<Cell> cells) {
        this(base, axes, seeds, cells, 0);
    }

    /** Returns this plan restricted to a shard. */
    public SweepPlan part(Shard which) {
        return new SweepPlan(base, axes, seeds, cells, alone, choice, which);
    }

    /**
     * Returns this plan with the added metrics of a selection in every cell.
     *
     * @throws InvalidInputException if a name is taken, or no cell can compute a metric
     */
    SweepPlan measuring(MetricSelection selection) {
        if (!selection.extendsRuns()) {
            return this;
        }
        for (String column : RunsCsvRow.otherThanMetrics(this)) {
            if (selection.adds(column)) {
                throw new InvalidInputException(
                        "metric=" + column + " must have another name: a column of the runs has this one");
            }
        }
        List<Cell> measured = cells.stream()
                .map(cell -> new Cell(
                        cell.index(), cell.parameters(), selection.applyTo(cell.scenario()), cell.scenarioHash()))
                .toList();
        SweepPlan plan = new SweepPlan(base, axes, seeds, measured, alone, choice, shard);
        plan.metrics().requireComputed(selection.added(), cells.get(0).scenario());
        return plan;
    }

    /** Returns the metrics that the user has added to all cells. */
    @Internal
    public List<StoredMetric> addedMetrics() {
        return cells.isEmpty()
                ? List.of()
                : StoredMetric.of(MetricSelection.of(cells.get(0).scenario()));
    }

    /** Returns the number of runs in the plan's shard. */
    public int runs() {
        return shard.runCount(unshardedConcurrentRuns() + alone);
    }

    /** Returns the number of leading runs that may execute concurrently. */
    int concurrentRuns() {
        return shard.runCount(unshardedConcurrentRuns());
    }

    private int unshardedConcurrentRuns() {
        return (cells.size() - alone) * seeds.count();
    }

    /** Returns whether a run must execute with no other run in parallel. */
    boolean isAlone(int run) {
        return run >= concurrentRuns();
    }

    /** Returns the exclusive end index of the cell that contains a run. */
    int endOfCell(int run) {
        return isAlone(run) ? run + 1 : shard.runCount((shard.unshardedIndex(run) / seeds.count() + 1) * seeds.count());
    }

    /** Returns the cell of the run with the given index. */
    Cell cellOf(int run) {
        int concurrent = unshardedConcurrentRuns();
        int unsharded = shard.unshardedIndex(run);
        return cells.get(
                unsharded < concurrent ? unsharded / seeds.count() : cells.size() - alone + unsharded - concurrent);
    }

    /** Returns the seed of the run with the given index. */
    long seedOf(int run) {
        return seeds.at(isAlone(run) ? 0 : shard.unshardedIndex(run) % seeds.count());
    }

    /** Returns the name of the base scenario, or {@code unnamed}. */
    public String name() {
        return base.toJson().path("name").asString("unnamed");
    }

    /** Returns the {@link #name}, or the protocols of the cells if the name is missing or suggests only one of them. */
    @Internal
    public String title() {
        List<String> protocols = cells.stream()
                .map(cell -> cell.scenario().protocol())
                .distinct()
                .toList();
        String baseProtocol = JsonNodes.text(base.toJson().path("protocol"));
        String all = String.join(", ", protocols);
        if (name().equals("unnamed") || name().equals(baseProtocol)) {
            return all;
        }
        boolean misleads = !baseProtocol.isEmpty() && name().contains(baseProtocol) && !all.equals(baseProtocol);
        return misleads ? all + " (based on " + name() + ")" : name();
    }

    /** Returns the parameters that have more than one value. */
    public List<Axis> varying() {
        return axes.stream().filter(axis -> axis.values().size() > 1).toList();
    }

    /** Returns the parameters that have the same value in all cells. */
    public List<Axis> fixed() {
        return axes.stream().filter(axis -> axis.values().size() == 1).toList();
    }

    /** Returns the names of the protocol-specific metrics that are known before any run. */
    public SortedSet<String> measureNames() {
        SortedSet<String> names = new TreeSet<>();
        metrics().specific().forEach(metric -> names.add(metric.name()));
        return names;
    }

    /** Returns the metrics of all cells that are known before any run. */
    public MetricRegistry metrics() {
        Map<List<Object>, Scenario> kinds = new LinkedHashMap<>();
        for (Cell cell : cells) {
            Scenario scenario = cell.scenario();
            kinds.putIfAbsent(List.of(scenario.protocol(), scenario.clients() > 0, scenario.checks()), scenario);
        }
        MetricRegistry known =
                kinds.values().stream().map(MetricRegistry::of).reduce(MetricRegistry.common(), MetricRegistry::and);
        return choice.experiment() == null ? known : known.withoutBarePercentiles();
    }

    /**
     * Like {@link #metrics()}, but also accepts the requested names if an experiment executes the runs, because its
     * metrics are known only after it runs.
     */
    @Internal
    public MetricRegistry metrics(List<String> requested) {
        MetricRegistry metrics = metrics();
        return choice.experiment() == null
                ? metrics
                : metrics.withReported(requested.stream()
                        .filter(name -> metrics.find(name).isEmpty())
                        .toList());
    }
}
