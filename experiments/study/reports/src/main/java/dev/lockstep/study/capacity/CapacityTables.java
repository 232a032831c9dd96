package dev.lockstep.study.capacity;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.study.FitRangeReport;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.tuning.Goal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a capacity search. They have every cell, also if its search failed or did not end. */
@Internal
public final class CapacityTables {

    public static final Metric CAPACITY = Metric.of(
                    FitRangeReport.CAPACITY, Metric.Unit.PER_SECOND, "The highest offered load that met the bounds.")
            .alsoNamed(Goal.SATURATION)
            .titled("capacity (op/s)");

    static final String AT_LIMIT = "capacity not found: the search reached its upper limit";
    static final String NO_LOAD = "no load meets the bounds";
    static final String PASSES = "passes";
    static final String FAILS = "fails";

    private static final double OPTIMAL_SUCCESS = 0.95;

    /** A cell at one load, or at none if it has no curve. */
    private record Load(Cell cell, Optional<LoadPoint> point) {}

    private record Seed(Cell cell, long seed) {}

    private final SweepPlan plan;
    private final SaturationPlan search;
    private final Map<Integer, CellCapacity> finished = new HashMap<>();
    private final RunLog log;
    private final RunLogReport runs;

    CapacityTables(SweepPlan plan, SaturationPlan search, List<CellCapacity> cells, RunLog log) {
        this.plan = plan;
        this.search = search;
        this.log = log;
        this.runs = new RunLogReport(log);
        cells.forEach(cell -> finished.put(cell.cell().index(), cell));
    }

    /** Returns the columns of {@link #of} before the first run. */
    public static Frame columns(SweepPlan plan, SaturationPlan search, List<String> names) {
        return new CapacityTables(plan, search, List.of(), new RunLog(List.of()))
                .of(names)
                .slice(0, 0);
    }

    Optional<CellCapacity> result(Cell cell) {
        return Optional.ofNullable(finished.get(cell.index()));
    }

    private Optional<Saturation> found(Cell cell) {
        return result(cell).map(CellCapacity::saturation);
    }

    /** Returns the capacity of each cell and seed, or with other metrics than the capacity, their means at each offered load. */
    Frame of(List<String> names) {
        List<Metric> metrics =
                metrics(names.isEmpty() ? withCapacity(MetricRegistry.selectedIn(search.scenario())) : names);
        return (metrics.equals(List.of(CAPACITY)) ? bySeed() : byLoad(metrics)).sharing(plan.cells());
    }

    static List<String> withCapacity(List<String> names) {
        return Lists.asList(CAPACITY.name(), names.toArray(String[]::new));
    }

    private Frame bySeed() {
        List<Seed> seeds = plan.cells().stream()
                .flatMap(cell -> IntStream.range(0, search.seeds().count())
                        .mapToObj(i -> new Seed(cell, search.seeds().at(i))))
                .toList();
        // seeds that end at the same step of the search would otherwise suggest an exact value
        return rows(seeds, Seed::cell)
                .label(Frame.SEED, Seed::seed)
                .number(CAPACITY, row -> capacities(row.cell).get(row.seed))
                .ofRun((row, name) ->
                        name.equals(CAPACITY.name()) ? capacities(row.cell).get(row.seed) : null)
                .note("a seed's capacity can be " + NumberFormats.significant(100 * search.precision(), 2)
                        + " % too low, the precision of the search; intervals do not include that")
                .build();
    }

    private Frame byLoad(List<Metric> metrics) {
        List<Load> loads = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Cell cell : plan.cells()) {
            List<Load> curve = loads(cell);
            loads.addAll(curve);
            // a row without a load would keep a figure from having a numeric axis
            if (curve.isEmpty() && !loads().isEmpty() && !metrics.contains(CAPACITY)) {
                notes.add(log.name(cell) + " has no loads: " + (verdict(cell).isEmpty() ? AT_LIMIT : verdict(cell)));
            } else if (curve.isEmpty()) {
                loads.add(new Load(cell, Optional.empty()));
            }
        }
        return atLoads(loads, metrics)
                .caveat(load -> Frame.marks(
                        runs.caveat(load.cell),
                        load.point.filter(point -> point.kept() < point.runs()).isPresent() ? "bounds not met" : "",
                        shortLength(load.point).isEmpty() ? "" : "short run"))
                .notes(notes)
                .build();
    }

    /** Returns the rates that all seeds have passed and failed, because the search knows nothing between them. */
    Frame capacities() {
        FrameBuilder<Cell> table = rows(plan.cells(), cell -> cell)
                .number(PASSES, "passes (op/s)", this::passing)
                .number(
                        FAILS,
                        "fails (op/s)",
                        cell -> found(cell).map(Saturation::failingRate).map(CapacityTables::rounded));
        if (!selected().isEmpty()) {
            table.number("at", "at (op/s)", cell -> atCapacity(cell).map(point -> rounded(point.rate())))
                    .numbers(selected(), (cell, metric) -> mean(atCapacity(cell), metric.name()))
                    .text("shortRun", "short run", cell -> shortLength(atCapacity(cell)))
                    .note("at: the load of the metrics, near the median seed's capacity");
        }
        return table.text(
                        "limitedBy",
                        "limited by",
                        cell -> found(cell).map(CapacityTables::limits).orElse(""))
                .build();
    }

    /** Returns the {@link #loadMetrics} at each load, except a latency that only repeats the steady one. */
    Frame curves() {
        List<String> shown = new ArrayList<>(loadMetrics());
        shown.removeIf(name -> repeatsSteady(name, loadMetrics()));
        return atLoads(loads(), metrics(shown))
                .text(
                        "boundsMet",
                        "bounds met",
                        load -> load.point
                                .map(point -> point.kept() + " of " + point.runs())
                                .orElse(""))
                .text("shortRun", "short run", load -> shortLength(load.point))
                .build();
    }

    private boolean repeatsSteady(String name, List<String> all) {
        String steady = name.replaceFirst("^latency", "steadyLatency");
        return !steady.equals(name)
                && all.contains(steady)
                && loads().stream().allMatch(load -> mean(load.point, name).equals(mean(load.point, steady)));
    }

    /** Returns other metrics at each load. */
    Frame curves(String... names) {
        return atLoads(loads(), metrics(List.of(names))).build();
    }

    /** Returns the highest throughputs of each curve. */
    Frame throughputs() {
        return rows(plan.cells().stream().filter(cell -> !loads(cell).isEmpty()).toList(), cell -> cell)
                .number("saturation", "saturation", cell -> found(cell).map(Saturation::rate))
                .number(
                        "maximum",
                        "maximum",
                        cell -> mean(highest(cell, point -> true), RunFigures.OPERATIONS_PER_SECOND))
                .number(
                        "maximumAt",
                        "load of maximum",
                        cell -> highest(cell, point -> true).map(point -> rounded(point.rate())))
                .number("optimal", "optimal", cell -> mean(optimal(cell), RunFigures.OPERATIONS_PER_SECOND))
                .number("optimalAt", "load of optimal", cell -> optimal(cell).map(point -> rounded(point.rate())))
                .number(
                        "sustainable",
                        "sustainable",
                        cell -> mean(optimal(cell), RunFigures.OPERATIONS_PER_SECOND_HELD))
                .note("saturation: the mean of the seeds' passing rates, so slightly below the capacity")
                .note("optimal: the highest throughput with 95 % success; sustainable: that of 80 % of its seconds")
                .build();
    }

    /** Returns how the search of each seed ended. */
    Frame seeds() {
        return seeds(plan.cells().stream()
                        .flatMap(cell -> found(cell).stream()
                                .flatMap(one -> one.seeds().stream())
                                .map(seed -> Map.entry(cell, seed)))
                        .toList())
                .build();
    }

    FrameBuilder<Map.Entry<Cell, SeedSaturation>> seeds(List<Map.Entry<Cell, SeedSaturation>> seeds) {
        return rows(seeds, Map.Entry::getKey)
                .label(Frame.SEED, row -> row.getValue().seed())
                .number(
                        PASSES,
                        "passes (op/s)",
                        row -> Optional.ofNullable(row.getValue().keptRate())
                                .map(rate -> rounded(Math.min(rate, search.mostRate()))))
                .number(
                        FAILS,
                        "fails (op/s)",
                        row -> Optional.ofNullable(row.getValue().brokenRate()).map(CapacityTables::rounded))
                .number("runs", "runs", row -> row.getValue().probes())
                .text(
                        "crossed",
                        "crossed",
                        row -> String.join(", ", row.getValue().crossed()));
    }

    private <T> FrameBuilder<T> rows(List<T> items, Function<T, Cell> cell) {
        return Frames.byCell(plan.cells(), items, cell)
                .verdict(item -> verdict(cell.apply(item)))
                .caveat(item -> runs.caveat(cell.apply(item)));
    }

    private FrameBuilder<Load> atLoads(List<Load> loads, List<Metric> metrics) {
        return rows(loads, Load::cell)
                .label(
                        Frame.OFFERED,
                        load -> load.point
                                .map(point -> rate(point.rate()).replace(",", ""))
                                .orElse(""))
                .numbers(
                        metrics,
                        (load, metric) ->
                                metric.equals(CAPACITY) ? capacity(load.cell) : mean(load.point, metric.name()));
    }

    private List<Load> loads() {
        return plan.cells().stream().flatMap(cell -> loads(cell).stream()).toList();
    }

    private List<Load> loads(Cell cell) {
        return result(cell).stream()
                .flatMap(one -> one.curve().stream())
                .map(point -> new Load(cell, Optional.of(point)))
                .toList();
    }

    /** Returns throughput, latency, and what the user bounds or measures. */
    List<String> loadMetrics() {
        List<String> own = search.bounds().stream()
                .filter(bound -> !bound.equals(SaturationPlan.MOST_SUCCEED))
                .toList();
        return Stream.of(
                        List.of(RunFigures.OPERATIONS_PER_SECOND, RunFigures.STEADY_P50, RunFigures.STEADY_P99),
                        Thresholds.parse(own, MetricRegistry.of(search.scenario()))
                                .metrics(),
                        MetricRegistry.selectedIn(search.scenario()))
                .<String>flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    List<Metric> selected() {
        return metrics(MetricRegistry.selectedIn(search.scenario()));
    }

    private List<Metric> metrics(List<String> names) {
        return Frames.metrics(
                plan.metrics().with(List.of(CAPACITY)).with(search.thresholds().percentiles()), names);
    }

    private Optional<Measured> passing(Cell cell) {
        return found(cell)
                .filter(one -> one.sustainedRate().isPresent())
                .map(one ->
                        Measured.of(rounded(one.sustainedRate().orElseThrow())).withLowerBound(one.seedsAtLimit() > 0));
    }

    private @Nullable Estimate capacity(Cell cell) {
        Collection<Measured> ofSeeds = capacities(cell).values();
        return ofSeeds.size() == search.seeds().count()
                ? MetricSample.of(ofSeeds).estimate(CAPACITY.unit())
                : null;
    }

    /** Returns the capacity of each seed that has one. At the limit of the search, it is a lower bound. */
    private Map<Long, Measured> capacities(Cell cell) {
        Map<Long, Measured> bySeed = new LinkedHashMap<>();
        for (SeedSaturation seed : found(cell).map(Saturation::seeds).orElse(List.of())) {
            Double rate = seed.keptRate();
            if (rate != null) {
                boolean isAtLimit = seed.brokenRate() == null;
                bySeed.put(
                        seed.seed(),
                        Measured.of(isAtLimit ? Math.min(rate, search.mostRate()) : rate)
                                .withLowerBound(isAtLimit));
            }
        }
        return bySeed;
    }

    private Optional<LoadPoint> atCapacity(Cell cell) {
        return result(cell).flatMap(CellCapacity::atCapacity);
    }

    /** Returns the load with the highest throughput among those at which nearly all operations succeed. */
    private Optional<LoadPoint> optimal(Cell cell) {
        return highest(
                cell,
                point -> orZero(point, RunFigures.SUCCEEDED_SHARE) >= OPTIMAL_SUCCESS
                        && (point.kept() > 0
                                || orZero(point, RunFigures.OPERATIONS_PER_SECOND) >= OPTIMAL_SUCCESS * point.rate()));
    }

    private Optional<LoadPoint> highest(Cell cell, Predicate<LoadPoint> isGood) {
        return loads(cell).stream()
                .flatMap(load -> load.point.stream())
                .filter(isGood)
                .max(Comparator.comparingDouble(point -> orZero(point, RunFigures.OPERATIONS_PER_SECOND)));
    }

    private static Optional<Estimate> mean(Optional<LoadPoint> load, String metric) {
        return load.flatMap(
                point -> Optional.ofNullable(point.measures().get(metric)).filter(mean -> mean.runs() == point.runs()));
    }

    static double orZero(LoadPoint point, String metric) {
        return mean(Optional.of(point), metric).map(Estimate::mean).orElse(0.0);
    }

    static String shortLength(Optional<LoadPoint> load) {
        return mean(load, LoadPoint.SHORT_RUN_SECONDS)
                .map(seconds -> NumberFormats.significant(seconds.mean(), 2) + " s")
                .orElse("");
    }

    /** Names the bounds that the failing rates crossed. */
    static String limits(Saturation found) {
        return found.seeds().stream()
                .flatMap(seed -> seed.brokenRate() == null
                        ? Stream.of("the upper limit of the search")
                        : seed.crossed().stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    String verdict(Cell cell) {
        CellCapacity found = finished.get(cell.index());
        if (found == null) {
            return RunValues.INTERRUPTED;
        } else if (found.saturation() == null) {
            return RunValues.FAILED;
        } else if (!found.sustainsLoad()) {
            return NO_LOAD;
        }
        return log.hasUndecided(cell) ? RunValues.UNDECIDED : "";
    }

    static String rate(double perSecond) {
        return NumberFormats.significant(perSecond, perSecond < 100 ? 4 : 3);
    }

    private static OptionalDouble rounded(OptionalDouble rate) {
        return rate.stream().map(CapacityTables::rounded).findFirst();
    }

    /** A rate has the same digits as a value and as a label. */
    private static double rounded(double perSecond) {
        return Double.parseDouble(rate(perSecond).replace(",", ""));
    }
}
