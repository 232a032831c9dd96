package dev.lockstep.study.real;

import com.google.common.collect.Lists;
import dev.lockstep.measure.recording.NodeRoles;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.MixedPeriods;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Split;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Summary;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.RunFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The table of real runs: a row for each cell, with what a replica costs and what the clients saw. A single cell is a list. */
final class RealTable {

    private static final List<String> OF_CLIENTS =
            List.of(Metrics.THROUGHPUT.name(), Metrics.LATENCY_P50.name(), Metrics.LATENCY_P99.name());

    /** More would not fit the summary, and are only in the details. */
    private static final int MAX_ROLE_ROWS = 6;

    /** Includes the cells that an interrupted grid did not reach, so that the others keep their names. */
    private final List<Cell> planned;

    private final List<RealCell> cells;
    private final List<RealCell> passed;
    private final RunLog log;

    RealTable(List<Cell> planned, List<RealCell> cells, RunLog log) {
        this.planned = planned;
        this.cells = cells;
        this.passed = cells.stream().filter(cell -> !cell.hasFailed()).toList();
        this.log = log;
    }

    /**
     * Adds the means of each cell, and the table of its runs.
     *
     * @param seeds the number of runs below which a cell was interrupted
     */
    void addTo(Outcome outcome, List<String> requested, MetricRegistry registry, int seeds) {
        RealFrames frames = frames(seeds);
        List<String> measured =
                MetricSelection.of(cells.get(0).cell().scenario()).names();
        List<String> asked =
                Stream.concat(requested.stream(), measured.stream()).toList();
        outcome.sampled(names -> frames.timeline(metrics(names, registry)))
                .tabulated(names -> names.isEmpty() && asked.isEmpty()
                        ? withLegend(frames.withSimulations(metrics(columns(List.of(), registry), registry)))
                        : frames.withSimulations(metrics(names.isEmpty() ? asked : names, registry)));
        List<Metric> shown = metrics(columns(requested, registry), registry);
        NamedTable both = outcome.detail(
                "cells",
                "Real runs and their simulations",
                withLegend(frames.withSimulations(shown)).means());
        if (planned.size() == 1) {
            both.unlisted();
        }
        Summary summary = outcome.summary();
        if (passed.isEmpty()) {
            summary.answer(List.of("a check failed, so the metrics are not valid"));
            return;
        }
        Frame table = withLegend(frames.measured(shown)).means();
        List<String> names = Lists.transform(table.metrics(), Metric::name);
        summary.showing(names);
        if (planned.size() == 1) {
            summary.answer(list(table));
        } else {
            summary.answer(FrameText.table(table));
            outcome.figure("", table).chart(ResourceValues.CPU_PER_REPLICA);
        }
        addRoles(outcome);
        summary.answer(FrameText.legend(table))
                .answer(MixedPeriods.legendOfReal(registry, names))
                .answer(JvmShares.lines(passed));
    }

    /** The mean hides a leader, which can cost many times as much as a follower. */
    private void addRoles(Outcome outcome) {
        Frame roles = ReplicaResources.of(ReplicaResources.runsOf(passed), Split.NONE.by(NodeLabel.ROLE))
                .means();
        int column = roles.labelOf(NodeLabel.ROLE.name());
        List<Frame.Row> up = roles.rows().stream()
                .filter(row -> !row.labels().get(column).equals(NodeRoles.DOWN))
                .toList();
        Frame shown = roles.with(roles.labels(), roles.metrics(), up);
        if (shown.valuesOf(NodeLabel.ROLE.name()).size() < 2) {
            return;
        }
        NamedTable table = outcome.detail("roles", "Replicas by role", shown);
        if (up.size() <= MAX_ROLE_ROWS) {
            table.unlisted();
            outcome.summary().answer(new Facts(Lists.transform(up, row -> roleLine(shown, row))));
        }
    }

    private static Fact roleLine(Frame roles, Frame.Row row) {
        List<String> values = new ArrayList<>();
        for (Metric metric : roles.metrics()) {
            MetricLabel label = MetricLabel.of(metric);
            Estimate mean = row.estimate(roles.columnOf(metric), metric);
            if (mean != null) {
                values.add(
                        label.text().replace(" per replica", " ") + EstimateText.of(mean.mean()) + " " + label.unit());
            }
        }
        return new Fact(String.join(" ", row.labels()), values.isEmpty() ? "not measured" : String.join(", ", values));
    }

    /** Returns the row of the only cell, with the reason for each value that it lacks. */
    private Facts list(Frame table) {
        RealCell cell = cells.get(0);
        List<Fact> facts = new ArrayList<>(FrameText.table(table).firstRow().items());
        for (Metric metric : table.metrics()) {
            int column = table.columnOf(metric);
            Optional<String> ofGrowth =
                    metric.name().equals(ResourceValues.HEAP_GROWTH_PER_REPLICA) ? growth(cell) : Optional.empty();
            (cell.isDistorted(metric) ? Optional.of(RealFrames.DISTORTED) : ofGrowth)
                    .ifPresent(text -> facts.set(column, new Fact(FrameText.title(table, metric), text)));
        }
        return new Facts(facts, true);
    }

    private List<Metric> metrics(List<String> names, MetricRegistry registry) {
        MetricRegistry known = registry.withReported(cells.stream()
                .flatMap(cell -> cell.runs().stream())
                .flatMap(run -> RunFigures.of(run.real().asRunResult()).keySet().stream())
                .distinct()
                .toList());
        return Frames.metrics(known, names);
    }

    private RealFrames frames(int seeds) {
        RunLogReport notes = new RunLogReport(log);
        List<RealFrames.Run> runs = new ArrayList<>();
        for (RealCell cell : cells) {
            for (Comparison run : cell.runs()) {
                String verdict = RunValues.verdict(
                        run.verdict(),
                        run.real().whyInvalid().isPresent(),
                        log.thresholds().ofUnwatched(run.real().asRunResult()));
                runs.add(new RealFrames.Run(
                        cell.cell(),
                        run,
                        verdict.isEmpty() && cell.runs().size() < seeds ? RunValues.INTERRUPTED : verdict,
                        metrics -> notes.caveat(cell.cell(), metrics)));
            }
        }
        return new RealFrames(planned, runs);
    }

    /** Costs are per operation, and per second for a cell in which none succeeded. */
    private List<String> columns(List<String> requested, MetricRegistry registry) {
        List<String> names = new ArrayList<>();
        if (anyRun(passed, real -> real.operations().succeeded() > 0)) {
            names.addAll(List.of(ResourceValues.CPU_PER_REPLICA, ResourceValues.ALLOCATED_PER_REPLICA));
        }
        if (anyRun(passed, real -> real.operations().succeeded() == 0)) {
            names.addAll(List.of(ResourceValues.CORES_PER_REPLICA, ResourceValues.ALLOCATION_RATE_PER_REPLICA));
        }
        names.add(ResourceValues.HEAP_PER_REPLICA);
        if (planned.size() == 1) {
            if (!anyRun(passed, RealResult::ranOnProcesses)) {
                names.addAll(List.of(ResourceValues.LARGEST_REPLICA_HEAP, ResourceValues.HEAP_GROWTH_PER_REPLICA));
            }
            names.addAll(List.of(ResourceValues.PAUSED, ResourceValues.LONGEST_PAUSE));
        }
        if (!requested.isEmpty()) {
            names.addAll(requested);
        } else if (!registry.onlyAcceptsItems()
                && anyRun(passed, real -> real.operations().invoked() > 0)) {
            names.addAll(OF_CLIENTS);
        } else {
            registry.leading().stream()
                    .filter(name -> passed.stream()
                            .anyMatch(cell -> cell.real(registry.require(name)).isPresent()))
                    .limit(OF_CLIENTS.size())
                    .forEach(names::add);
        }
        names.addAll(registry.resolve(
                MetricSelection.of(cells.get(0).cell().scenario()).names()));
        return names.stream().distinct().toList();
    }

    /** A log that is compacted makes the slope noisy, so a single run shows its error. */
    private static Optional<String> growth(RealCell cell) {
        RealResult real = cell.runs().get(0).real();
        Number slope = real.measures().get(ResourceValues.HEAP_GROWTH_PER_REPLICA);
        Number error = real.measures().get(ResourceValues.HEAP_GROWTH_ERROR);
        if (slope != null && error != null && cell.runs().size() == 1) {
            return Optional.of(String.format(Locale.ROOT, "%+,.1f ± %,.1f", slope.doubleValue(), error.doubleValue()));
        }
        return new LeakText(real).isShort() ? Optional.of(LeakText.TOO_SHORT) : Optional.empty();
    }

    private Frame withLegend(Frame table) {
        String heap = anyRun(passed, RealResult::ranOnProcesses)
                ? "the peak live heap of a server's JVM"
                : "what a replica retains at the end";
        return table.explained(List.of(), List.of("costs are means over the replicas; the heap is " + heap));
    }

    private static boolean anyRun(List<RealCell> rows, Predicate<RealResult> condition) {
        return rows.stream().flatMap(cell -> cell.runs().stream()).anyMatch(run -> condition.test(run.real()));
    }
}
