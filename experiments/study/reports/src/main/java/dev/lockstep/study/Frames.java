package dev.lockstep.study;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes the {@link Frame} of runs, with a row for each, and has what the tables of the other studies share. */
@Internal
public final class Frames {

    private static final String CELL = "cell";

    private Frames() {}

    /** Returns the table of a grid before its first run. */
    public static Frame columns(SweepPlan plan, MetricRegistry known, List<String> names) {
        return Frame.of(Frame.plus(labels(plan.cells()), Frame.SEED), metrics(known, names), List.of())
                .sharing(plan.cells());
    }

    /** Returns the table of a sweep. */
    public static Frame of(SweepResult sweep, RunValues values, RunLog log, List<Metric> metrics) {
        SweepPlan plan = sweep.plan();
        metrics.forEach(
                metric -> values.requireKept(metric.name(), values.runs().size()));
        // runs are added in order, so an interruption can cut only the last cell short
        int unfinished = sweep.cells().stream()
                .filter(cell -> !sweep.isComplete() && cell.runs() > 0)
                .reduce((earlier, later) -> later)
                .filter(last -> last.runs() < plan.seeds().count())
                .map(last -> last.cell().index())
                .orElse(-1);
        List<String> labels = labels(plan.cells());
        RunLogReport runs = new RunLogReport(log);
        Map<Integer, String> caveats = new HashMap<>();
        plan.cells().forEach(cell -> caveats.put(cell.index(), runs.caveat(cell, metrics)));
        List<Frame.Row> rows = Lists.transform(values.runs(), run -> {
            int cell = run.cell().index();
            String verdict = run.verdict.isEmpty() && cell == unfinished ? RunValues.INTERRUPTED : run.verdict;
            return row(labelsOf(run.cell(), labels), run.seed, metrics, run::get, verdict)
                    .withCaveat(caveats.getOrDefault(cell, ""));
        });
        List<String> problems = plan.shard().equals(Shard.WHOLE)
                ? List.of()
                : List.of("only one shard of the sweep ran: merge the shards for all seeds and cells");
        return new Frame(
                        "", Frame.plus(labels, Frame.SEED), metrics, rows, problems, partial(sweep, metrics), List.of())
                .sharing(plan.cells());
    }

    /** Says why a cell whose runs passed has no mean. */
    private static List<String> partial(SweepResult sweep, List<Metric> metrics) {
        String names = metrics.stream()
                .map(Metric::name)
                .filter(name -> sweep.cells().stream()
                        .anyMatch(cell ->
                                cell.coverage().getOrDefault(name, Long.MAX_VALUE) < cell.runs() - cell.violations()))
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? List.of()
                : List.of("a cell has no mean if only some of its seeds have a value: " + names);
    }

    /** Returns the table of the runs of one scenario that a log has kept. Without names, it has the headline metrics. */
    public static Frame of(RunLog log, List<String> names) {
        RunValues values = log.values();
        List<Scenario> scenarios = values.runs().stream()
                .map(run -> run.cell().scenario())
                .distinct()
                .toList();
        if (scenarios.size() > 1) {
            throw new InvalidInputException(
                    "an experiment that derives other runs from its scenario has no table: sweep that scenario");
        }
        MetricRegistry known = (scenarios.isEmpty() ? MetricRegistry.common() : MetricRegistry.of(scenarios.get(0)))
                .withReported(values.names());
        List<Metric> metrics = metrics(known, names.isEmpty() ? known.headlines() : names);
        String caveat = scenarios.isEmpty()
                ? ""
                : new RunLogReport(log).caveat(values.runs().get(0).cell());
        return Frame.of(
                List.of(Frame.SEED),
                metrics,
                Lists.transform(
                        values.runs(),
                        run -> row(List.of(), run.seed, metrics, run::get, run.verdict)
                                .withCaveat(caveat)));
    }

    /** Returns the metrics with these names or aliases, each once. */
    public static List<Metric> metrics(MetricRegistry known, List<String> names) {
        return names.stream().map(known::require).distinct().toList();
    }

    /** Returns the parameters that vary. If they do not tell all cells apart, as with hidden secrets, so does their index. */
    public static List<String> labels(List<Cell> cells) {
        List<String> varied = cells.stream()
                .flatMap(cell -> cell.parameters().keySet().stream())
                .distinct()
                .filter(name -> cells.stream()
                        .anyMatch(cell -> !Objects.equals(
                                cell.parameters().get(name),
                                cells.get(0).parameters().get(name))))
                .toList();
        long distinct =
                cells.stream().map(cell -> labelsOf(cell, varied)).distinct().count();
        return distinct == cells.size() ? varied : Frame.plus(varied, CELL);
    }

    public static List<String> labelsOf(Cell cell, List<String> labels) {
        return labels.stream()
                .map(name ->
                        cell.parameters().getOrDefault(name, name.equals(CELL) ? String.valueOf(cell.index()) : ""))
                .toList();
    }

    /** Returns the row of one seed. */
    public static Frame.Row row(
            List<String> labels,
            long seed,
            List<Metric> metrics,
            Function<String, @Nullable Measured> ofRun,
            String verdict) {
        List<@Nullable Record> values = new ArrayList<>();
        metrics.forEach(metric -> values.add(ofRun.apply(metric.name())));
        return new Frame.Row(Frame.plus(labels, String.valueOf(seed)), values, verdict, ofRun);
    }

    public static Frame withNotes(List<String> labels, List<Metric> metrics, List<Frame.Row> rows, List<String> notes) {
        return new Frame("", labels, metrics, rows, List.of(), notes, List.of());
    }

    /** Starts a table whose items belong to cells of a grid, with the parameters that vary as its first labels. */
    public static <T> FrameBuilder<T> byCell(List<Cell> grid, Collection<T> items, Function<T, Cell> cell) {
        List<String> labels = labels(grid);
        return Frame.rowsOf(items).labels(labels, item -> labelsOf(cell.apply(item), labels));
    }
}
