package dev.lockstep.cli.shared;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Figure;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Split;
import dev.lockstep.results.Frame;
import dev.lockstep.results.ListView;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.query.RecordedRuns;
import dev.lockstep.study.query.RequestRows;
import dev.lockstep.views.chart.DataCharts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The figures of {@code --plot} over time, over requests or by label, whose rows {@link Exports} records like those of its files. */
final class RecordedPlots {
    private final ReportFiles reports;
    private final List<Source> sources = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** Passes a recorder to a run, and returns what adds its rows when it has ended. */
    private interface Attachment {
        Consumer<RunResult> attach(Map<String, String> cell, Scenario scenario, Consumer<RunRecorder> run);
    }

    private record Source(
            PlotRequest plot, Supplier<Frame> table, Function<Frame, List<String>> drawing, Attachment attachment) {}

    RecordedPlots(ReportFiles reports) {
        this.reports = reports;
    }

    boolean isRequested() {
        return !reports.recordedPlots().isEmpty();
    }

    /**
     * Prepares the tables.
     *
     * @param shown the columns of the table of {@code --by}, or null without that option
     * @throws InvalidInputException if a figure cannot be recorded in these scenarios
     */
    void begin(
            List<Scenario> scenarios,
            List<String> parameters,
            Split periods,
            Split parts,
            @Nullable TimelineColumns shown,
            boolean isSimulated) {
        for (PlotRequest plot : reports.recordedPlots()) {
            plot.validating(
                    () -> Figure.requireLines(scenarios.stream().distinct().count()
                            * Math.max(1, plot.metrics().size())));
            plot.validating(() -> sources.add(
                    plot.isOverTime()
                            ? overTime(plot, scenarios, parameters, periods, isSimulated)
                            : plot.isOfRequests() || shown == null
                                    ? ofRequests(plot, scenarios, parameters, parts)
                                    : ofParts(plot, scenarios, parameters, parts, shown, isSimulated)));
        }
    }

    private static Source overTime(
            PlotRequest plot, List<Scenario> scenarios, List<String> parameters, Split periods, boolean isSimulated) {
        Function<Scenario, MetricRegistry> registry = isSimulated ? MetricRegistry::of : MetricRegistry::ofReal;
        MetricRegistry known = scenarios.stream().map(registry).reduce(MetricRegistry.common(), MetricRegistry::and);
        List<String> names = known.resolve(plot.metrics());
        TimelineColumns columns = new TimelineColumns(scenarios, names, isSimulated, periods).only(names);
        PlotRequest.requireOneUnit(columns.all());
        RecordedRuns rows = new RecordedRuns(periods, columns.all());
        rows.addParameters(parameters);
        Function<Frame, List<String>> drawing = table -> plot.save(table, DataCharts.SECONDS, columns.all());
        return recording(plot, rows, periods, columns, drawing);
    }

    private static Source ofParts(
            PlotRequest plot,
            List<Scenario> scenarios,
            List<String> parameters,
            Split parts,
            TimelineColumns shown,
            boolean isSimulated) {
        MetricRegistry known =
                scenarios.stream().map(MetricRegistry::of).reduce(MetricRegistry.common(), MetricRegistry::and);
        plot.metrics().forEach(known::require);
        List<String> names = known.resolve(
                plot.names().filter(name -> known.findWritten(name).isPresent()).toList());
        TimelineColumns columns =
                plot.metrics().isEmpty() ? shown : TimelineColumns.ofParts(scenarios, names, isSimulated, parts);
        RecordedRuns rows = new RecordedRuns(parts, columns.all());
        rows.addParameters(parameters);
        plot.require(wanted -> withColumns(rows.frame(), known, wanted), List.of());
        return recording(plot, rows, parts, columns, table -> plot.save(wanted -> withColumns(table, known, wanted)));
    }

    /** Returns the named columns of a table, or all if there are no names. */
    private static Frame withColumns(Frame table, MetricRegistry known, List<String> names) {
        int[] columns =
                names.stream().map(known::require).mapToInt(table::columnOf).toArray();
        return names.isEmpty()
                ? table
                : table.with(
                        table.labels(),
                        ListView.of(columns.length, i -> table.metrics().get(columns[i])),
                        Lists.transform(
                                table.rows(),
                                row -> new Frame.Row(
                                        row.labels(),
                                        IntStream.of(columns)
                                                .<@Nullable Record>mapToObj(row.values()::get)
                                                .toList(),
                                        row.verdict(),
                                        row.caveat(),
                                        row.ofRun())));
    }

    private static Source recording(
            PlotRequest plot,
            RecordedRuns rows,
            Split split,
            TimelineColumns columns,
            Function<Frame, List<String>> drawing) {
        return new Source(plot, rows::frame, drawing, (cell, scenario, run) -> {
            MetricRecorder recorder = new MetricRecorder(split, columns.of(scenario));
            run.accept(recorder);
            return result -> rows.add(cell, scenario, result, recorder);
        });
    }

    private static Source ofRequests(PlotRequest plot, List<Scenario> scenarios, List<String> parameters, Split parts) {
        RequestRows.Subject subject =
                plot.isOfDeliveries() ? RequestRows.Subject.DELIVERY : RequestRows.Subject.REQUEST;
        scenarios.forEach(subject::requireIn);
        if (!plot.isOfDeliveries() && scenarios.stream().allMatch(scenario -> scenario.clients() == 0)) {
            throw new InvalidInputException("cdf=latency needs requests, but the scenario has no clients");
        }
        RequestRows rows = RequestRows.counted(subject, parts);
        rows.addParameters(parameters);
        Function<Frame, List<String>> drawing =
                table -> plot.save(table, table.metrics(), () -> rows.distribution(table));
        return new Source(plot, rows::frame, drawing, (cell, scenario, run) -> {
            var recorder = rows.newRecorder();
            run.accept(recorder);
            return result -> rows.add(cell, result, recorder);
        });
    }

    /** Passes the recorders to a run that has not begun, and returns what adds its rows. Any thread may call this. */
    Consumer<RunResult> attach(Map<String, String> cell, Scenario scenario, Consumer<RunRecorder> run) {
        List<Consumer<RunResult>> additions = sources.stream()
                .map(source -> source.attachment.attach(cell, scenario, run))
                .toList();
        return result -> {
            for (int i = 0; i < additions.size(); i++) {
                Consumer<RunResult> addition = additions.get(i);
                reports.attempt(sources.get(i).plot.file(), () -> addition.accept(result));
            }
        };
    }

    /** Adds a warning to every figure. */
    void addProblem(String text) {
        problems.add(text);
    }

    /** Draws the runs that have been added. */
    void write() {
        for (Source source : sources) {
            reports.draw(
                    source.plot,
                    () -> source.drawing.apply(reports.edited(reports.withVerdicts(source.table.get(), problems))));
        }
    }
}
