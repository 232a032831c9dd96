package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.tuning.Goal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link Frame} of a capacity search: the capacity of each cell and seed, or with other metrics, their means at each offered
 * load.
 */
@Internal
public final class CapacityFrames {

    static final Metric CAPACITY = Metric.of(
                    FitRangeReport.CAPACITY, Metric.Unit.PER_SECOND, "The highest offered load that met the bounds.")
            .alsoNamed(Goal.SATURATION);

    private static final String OFFERED = "offered";
    private static final String NO_CAPACITY = "no load meets the bounds";

    private final SweepPlan plan;
    private final SaturationPlan search;
    private final Map<Integer, CellCapacity> finished = new HashMap<>();
    private final RunLog log;
    private final List<String> labels;

    CapacityFrames(SweepPlan plan, SaturationPlan search, List<CellCapacity> cells, RunLog log) {
        this.plan = plan;
        this.search = search;
        this.log = log;
        this.labels = Frames.labels(plan.cells());
        cells.forEach(cell -> finished.put(cell.cell().index(), cell));
    }

    /** Returns the table before the first run. */
    public static Frame columns(SweepPlan plan, SaturationPlan search, List<String> names) {
        Frame table = new CapacityFrames(plan, search, List.of(), new RunLog(List.of())).of(names);
        return Frame.of(table.labels(), table.metrics(), List.of()).sharing(plan.cells());
    }

    /** Sets the table of an outcome. A saved search has the capacity and the summary's table of loads. */
    Outcome addTo(Outcome outcome) {
        return outcome.tabulated(this::of)
                .tableNotes(SaturationReport.notes(Lists.transform(plan.cells(), Cell::scenario)))
                .saving(withCapacity(SaturationReport.columns(search).keySet()));
    }

    private static List<String> withCapacity(Collection<String> names) {
        return Stream.concat(Stream.of(CAPACITY.name()), names.stream()).toList();
    }

    private Frame of(List<String> names) {
        MetricRegistry known = plan.metrics().with(List.of(CAPACITY));
        List<String> selected = MetricRegistry.selectedIn(search.scenario());
        List<Metric> metrics = Frames.metrics(known, names.isEmpty() ? withCapacity(selected) : names);
        return (metrics.equals(List.of(CAPACITY)) ? bySeed() : byLoad(metrics)).sharing(plan.cells());
    }

    private Frame bySeed() {
        List<Frame.Row> rows = new ArrayList<>();
        RunLogReport runs = new RunLogReport(log);
        for (Cell cell : plan.cells()) {
            Map<Long, Measured> capacities = capacities(cell);
            for (int i = 0; i < search.seeds().count(); i++) {
                long seed = search.seeds().at(i);
                Function<String, @Nullable Measured> ofSeed =
                        name -> name.equals(CAPACITY.name()) ? capacities.get(seed) : null;
                rows.add(Frames.row(Frames.labelsOf(cell, labels), seed, List.of(CAPACITY), ofSeed, verdict(cell))
                        .withCaveat(runs.caveat(cell)));
            }
        }
        // seeds that end at the same step of the search would otherwise suggest an exact value
        String resolution = "a seed's capacity can be " + NumberFormats.significant(100 * search.precision(), 2)
                + " % too low, the precision of the search; intervals do not include that";
        return Frames.withNotes(Frame.plus(labels, Frame.SEED), List.of(CAPACITY), rows, List.of(resolution));
    }

    private Frame byLoad(List<Metric> metrics) {
        List<Frame.Row> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        RunLogReport runs = new RunLogReport(log);
        boolean hasCurve =
                finished.values().stream().anyMatch(cell -> !cell.curve().isEmpty());
        for (Cell cell : plan.cells()) {
            CellCapacity found = finished.get(cell.index());
            List<LoadPoint> curve = found == null ? List.of() : found.curve();
            for (LoadPoint load : curve) {
                rows.add(row(cell, load, metrics)
                        .withCaveat(Frames.caveats(
                                runs.caveat(cell),
                                load.kept() < load.runs() ? "bounds not met" : "",
                                SaturationReport.shortLength(load).isEmpty() ? "" : "short run")));
            }
            // a row without a load would keep a figure from having a numeric axis
            if (curve.isEmpty() && hasCurve && !metrics.contains(CAPACITY)) {
                notes.add(log.name(cell) + " has no loads: "
                        + (verdict(cell).isEmpty() ? SaturationReport.AT_LIMIT : verdict(cell)));
            } else if (curve.isEmpty()) {
                rows.add(row(cell, null, metrics).withCaveat(runs.caveat(cell)));
            }
        }
        return Frames.withNotes(Frame.plus(labels, OFFERED), metrics, rows, notes);
    }

    private Frame.Row row(Cell cell, @Nullable LoadPoint load, List<Metric> metrics) {
        Collection<Measured> capacities = capacities(cell).values();
        List<@Nullable Record> values = new ArrayList<>();
        for (Metric metric : metrics) {
            if (metric.equals(CAPACITY)) {
                boolean hasAll = capacities.size() == search.seeds().count();
                values.add(hasAll ? MetricSample.of(capacities).estimate(metric.unit()) : null);
            } else {
                values.add(load == null ? null : ofAllRuns(load, metric));
            }
        }
        String offered = load == null ? "" : SaturationReport.rate(load.rate()).replace(",", "");
        return new Frame.Row(Frame.plus(Frames.labelsOf(cell, labels), offered), values, verdict(cell));
    }

    private static @Nullable Estimate ofAllRuns(LoadPoint load, Metric metric) {
        Estimate estimate = load.measures().get(metric.name());
        return estimate != null && estimate.runs() == load.runs() ? estimate : null;
    }

    /** Returns the capacity of each seed that has one. At the limit of the search, it is a lower bound. */
    private Map<Long, Measured> capacities(Cell cell) {
        Map<Long, Measured> bySeed = new LinkedHashMap<>();
        Optional<Saturation> found =
                Optional.ofNullable(finished.get(cell.index())).map(CellCapacity::saturation);
        for (SeedSaturation seed : found.map(Saturation::seeds).orElse(List.of())) {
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

    private String verdict(Cell cell) {
        CellCapacity found = finished.get(cell.index());
        if (found == null) {
            return RunValues.INTERRUPTED;
        } else if (found.saturation() == null) {
            return RunValues.FAILED;
        } else if (!found.sustainsLoad()) {
            return NO_CAPACITY;
        }
        return log.hasUndecided(cell) ? RunValues.UNDECIDED : "";
    }
}
