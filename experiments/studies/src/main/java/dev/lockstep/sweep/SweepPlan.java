package dev.lockstep.sweep;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Everything that a sweep will run, checked. Run number i belongs to cell {@code i / seeds.count()} and has the seed at
 * place {@code i % seeds.count()}: every cell gets the same seeds, so that differences between cells come from their
 * parameters (common random numbers). The last cells may be such as take long: each is run once, with the first seed, and with
 * no other run at the same time.
 *
 * @param base the scenario that the cells are made of
 * @param axes the parameters
 * @param seeds the seeds
 * @param cells the grid, in order
 * @param alone how many of the last cells are run once and alone
 * @param choice how the cells came about
 * @param shard which of the runs are carried out; they are numbered by themselves
 */
public record SweepPlan(
        ScenarioTree base,
        List<Axis> axes,
        Seeds seeds,
        List<Cell> cells,
        int alone,
        @Internal CellChoice choice,
        Shard shard) {

    /** More runs than this are a mistake more often than a plan: at a millisecond each they take three hours of CPU. */
    public static final int MOST_RUNS = 10_000_000;

    /** Each cell is checked and kept in memory, some kilobytes each. */
    public static final int MOST_CELLS = 100_000;

    /** Copies the lists. */
    @Internal
    public SweepPlan {
        axes = List.copyOf(axes);
        cells = List.copyOf(cells);
    }

    /** A plan of a whole grid. */
    public SweepPlan(ScenarioTree base, List<Axis> axes, Seeds seeds, List<Cell> cells, int alone) {
        this(base, axes, seeds, cells, alone, CellChoice.GRID, Shard.WHOLE);
    }

    /** A plan in which every cell gets all seeds. */
    public SweepPlan(ScenarioTree base, List<Axis> axes, Seeds seeds, List<Cell> cells) {
        this(base, axes, seeds, cells, 0);
    }

    /** A part of the runs of this plan. */
    public SweepPlan part(Shard which) {
        return new SweepPlan(base, axes, seeds, cells, alone, choice, which);
    }

    /** Number of runs. */
    public int runs() {
        return shard.share(runsBesideEachOtherInWhole() + alone);
    }

    /** Number of runs, from the first on, that may take place at the same time. */
    int runsBesideEachOther() {
        return shard.share(runsBesideEachOtherInWhole());
    }

    private int runsBesideEachOtherInWhole() {
        return (cells.size() - alone) * seeds.count();
    }

    /** Whether a run takes place alone. */
    boolean isAlone(int run) {
        return run >= runsBesideEachOther();
    }

    /** The number behind the last run of the cell that a run belongs to. */
    int endOfCell(int run) {
        return isAlone(run) ? run + 1 : (run / seeds.count() + 1) * seeds.count();
    }

    /** The cell of a run, by its number. */
    Cell cellOf(int run) {
        int beside = runsBesideEachOtherInWhole();
        int inWhole = shard.inWhole(run);
        return cells.get(inWhole < beside ? inWhole / seeds.count() : cells.size() - alone + inWhole - beside);
    }

    /** The seed of a run, by its number. */
    long seedOf(int run) {
        return seeds.at(isAlone(run) ? 0 : shard.inWhole(run) % seeds.count());
    }

    /** The name of the base scenario, or {@code unnamed}. */
    public String name() {
        return base.toJson().path("name").asText("unnamed");
    }

    /** The parameters that differ from cell to cell. */
    public List<Axis> varying() {
        return axes.stream().filter(axis -> axis.values().size() > 1).toList();
    }

    /** The parameters that all cells share. */
    public List<Axis> fixed() {
        return axes.stream().filter(axis -> axis.values().size() == 1).toList();
    }

    /** The names of the protocols' own measures, as far as they are known before the runs. */
    public SortedSet<String> measureNames() {
        SortedSet<String> names = new TreeSet<>();
        metrics().specific().forEach(metric -> names.add(metric.name()));
        return names;
    }

    /** The metrics of all cells, as far as they are known before the runs. */
    public MetricRegistry metrics() {
        Map<List<Object>, Scenario> kinds = new LinkedHashMap<>();
        for (Cell cell : cells) {
            Scenario scenario = cell.scenario();
            kinds.putIfAbsent(List.of(scenario.protocol(), scenario.clients() > 0, scenario.checks()), scenario);
        }
        return kinds.values().stream().map(MetricRegistry::of).reduce(MetricRegistry.common(), MetricRegistry::and);
    }

    /** Like {@link #metrics()}. An experiment names its own metrics only when it runs, so these names are accepted for one. */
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
