package dev.lockstep.experiment;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.Split;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.OutcomeText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One or more cells of an experiment. Narrow it down to one cell to read values:
 *
 * <pre>{@code
 * double p99 = result.where("nodes", 5).where("network.loss", 0.01).estimate(Metrics.LATENCY_P99).mean();
 * }</pre>
 *
 * <p>Reading throws an {@link IllegalStateException} if several cells are selected. It throws an {@link AssertionError} if a
 * check failed in the cell, because a mean over the remaining runs would hide the failure.
 */
public final class CellSelection {

    private static final CellFilter<CellResult> FILTER = new CellFilter<>(CellResult::cell);

    private final ExperimentResult result;
    private final List<CellResult> selected;

    CellSelection(ExperimentResult result, List<CellResult> selected) {
        this.result = result;
        this.selected = selected;
    }

    /**
     * Selects the cells in which a parameter has this value, given as in {@link Experiment#vary}.
     *
     * @throws IllegalArgumentException if no cell matches
     */
    public CellSelection where(String parameter, Object value) {
        return new CellSelection(result, FILTER.where(selected, result.grid(), parameter, value));
    }

    /** Selects the cells of an arm. */
    public CellSelection arm(String name) {
        return where(ArmGrid.ARM, name);
    }

    /** Returns one selection per selected cell, in grid order. */
    public List<CellSelection> cells() {
        return selected.stream()
                .map(cell -> new CellSelection(result, List.of(cell)))
                .toList();
    }

    /** Returns the scenario of the cell. {@code Runner.run(cell.scenario(), seed)} repeats one of its runs. */
    public Scenario scenario() {
        return single().cell().scenario();
    }

    /**
     * Returns the mean over seeds with its 95% confidence interval, in the metric's unit.
     *
     * @throws NoSuchElementException unless every run has a value, because the runs without one are often the worst
     */
    public Estimate estimate(Metric metric) {
        CellResult cell = passed(single());
        long measured = cell.coverage().getOrDefault(resolve(metric), 0L);
        String where = measured == 0
                ? " was not measured in "
                : " was measured in only " + NumberFormats.countedOf(measured, cell.runs(), "run") + " of ";
        return findEstimate(metric)
                .orElseThrow(() -> new NoSuchElementException(metric + where + this + absence(metric)));
    }

    /**
     * Returns the mean over seeds, or empty unless every run has a value. {@link #valuesBySeed} has those of the others.
     *
     * @throws IllegalArgumentException if no protocol of the experiment has the metric
     */
    public Optional<Estimate> findEstimate(Metric metric) {
        return Optional.ofNullable(passed(single()).measures().get(resolve(metric)));
    }

    /**
     * Returns the value of each seed that ran, in the metric's unit. As from {@code Metrics.value}, it is empty if the
     * metric was not measured, and infinite if the run shows only a {@link #lowerBoundsBySeed lower bound}.
     *
     * @throws NoSuchElementException if the experiment has more than 20,000 runs and the metric was not passed to
     *     {@link Experiment#measure}. Without that call, the headline metrics are available
     */
    public SortedMap<Long, OptionalDouble> valuesBySeed(Metric metric) {
        SortedMap<Long, OptionalDouble> values = new TreeMap<>();
        bySeed(metric)
                .forEach((seed, value) -> values.put(
                        seed,
                        value.stream()
                                .mapToDouble(one -> one.isLowerBound() ? Double.POSITIVE_INFINITY : one.value())
                                .findAny()));
        return values;
    }

    /** Returns the value that a metric exceeds, for each seed whose run ended before the wait that the metric measures. */
    public SortedMap<Long, Double> lowerBoundsBySeed(Metric metric) {
        SortedMap<Long, Double> bounds = new TreeMap<>();
        bySeed(metric)
                .forEach((seed, value) ->
                        value.filter(Measured::isLowerBound).ifPresent(bound -> bounds.put(seed, bound.value())));
        return bounds;
    }

    /**
     * Returns a metric under each of the equally good fits of the scenario's costs, by label, beginning with {@code best}.
     * That is the only entry without fitted costs, or if no other fit was run.
     *
     * @throws NoSuchElementException if a fit has no value, as when a check failed with it
     */
    public Map<String, Estimate> estimatesByFit(Metric metric) {
        return result.fits().range(single(), resolve(metric)).estimates();
    }

    /**
     * Returns the difference from the first arm or from the control cell, paired by seed.
     *
     * @throws IllegalStateException if the experiment has neither arms nor a control, or this cell is the reference
     * @throws NoSuchElementException if the metric was not compared, as when a run of either cell has no value
     */
    public Difference difference(Metric metric) {
        ArmComparison comparison = result.comparison();
        Cell cell = passed(single()).cell();
        String arm = armOf(cell);
        if (arm.equals(comparison.first())) {
            throw new IllegalStateException(
                    this + " is the reference: select another cell for its difference from this one");
        }
        result.sweep().cells().stream()
                .filter(other -> armOf(other.cell()).equals(comparison.first())
                        && sharedParameters(other.cell()).equals(sharedParameters(cell)))
                .forEach(this::passed);
        String name = resolve(metric);
        return comparison.differences().stream()
                .filter(difference -> difference.measure().equals(name)
                        && difference.arm().equals(arm)
                        && difference.cell().equals(sharedParameters(cell)))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException(metric + " was not compared in " + this
                        + ": it must be passed to measure(), and have a value in every run of both cells"));
    }

    /** Returns a query that repeats the runs of the selected cells, for timelines, exports and further metrics. */
    public Query query() {
        return new Query(
                selected.stream().flatMap(this::sources).toList(), Split.NONE, result.workers(), result.trafficCache());
    }

    /** Returns the parameters of the selected cells, such as {@code nodes=5, network.loss=0.01}. */
    @Override
    public String toString() {
        return FILTER.text(selected);
    }

    /** Returns the name of a cell's arm. In a comparison with a control, each cell is its own arm. */
    private String armOf(Cell cell) {
        String arm = cell.parameters().get(ArmGrid.ARM);
        return arm != null ? arm : ControlComparison.name(result.sweep().plan(), cell);
    }

    /** Returns the parameters that a cell has in common with its reference. */
    private static Map<String, String> sharedParameters(Cell cell) {
        Map<String, String> shared = new LinkedHashMap<>(cell.parameters());
        return shared.remove(ArmGrid.ARM) != null ? shared : Map.of();
    }

    private SortedMap<Long, Optional<Measured>> bySeed(Metric metric) {
        CellResult cell = passed(single());
        String name = resolve(metric);
        if (!result.values().keeps(name, result.values().runs().size())) {
            throw new NoSuchElementException(name + " must be passed to measure() for the value of each seed, in an"
                    + " experiment of more than " + NumberFormats.integer(RunValues.MAX_RUNS_WITH_ALL_METRICS)
                    + " runs");
        }
        SortedMap<Long, Optional<Measured>> values = new TreeMap<>();
        result.values().runs(cell).forEach(run -> values.put(run.seed, Optional.ofNullable(run.get(name))));
        return values;
    }

    /** Returns what a query needs to repeat the runs of a cell. */
    private Stream<Query.Source> sources(CellResult cell) {
        return result.values().runs(cell).stream()
                .map(run -> new Query.Source(
                        cell.cell().parameters(), cell.cell().scenario(), run.seed, run.fingerprint()));
    }

    private static String absence(Metric metric) {
        return metric.absence().isEmpty() ? "" : ": it is absent when " + metric.absence();
    }

    private String resolve(Metric metric) {
        if (metric.recipe() != null
                && result.sweep()
                        .metrics()
                        .find(metric.name())
                        .filter(known -> known.unit() == metric.unit()
                                && known.definition().equals(metric.definition()))
                        .isEmpty()) {
            throw new IllegalArgumentException(
                    "metric=" + metric + " must be passed to measure before the experiment runs");
        }
        Metric known = result.sweep().metrics().require(metric.name());
        if (YieldingMetrics.yields(metric) && !YieldingMetrics.yields(known)) {
            throw new IllegalArgumentException(
                    "metric=" + metric + " must be your own metric of this name, which replaces the built-in one");
        }
        return known.name();
    }

    private CellResult single() {
        return FILTER.single(selected);
    }

    private CellResult passed(CellResult cell) {
        if (cell.violations() > 0) {
            throw new AssertionError(
                    cell.cell().text() + " has no valid metrics: " + OutcomeText.explanation(result.outcome()));
        }
        return cell;
    }
}
