package dev.lockstep.study.suite;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.bench.BenchCase;
import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Grade;
import dev.lockstep.bench.GradedFigure;
import dev.lockstep.bench.LongRun;
import dev.lockstep.bench.LongRuns;
import dev.lockstep.bench.Recommendation;
import dev.lockstep.bench.ScalingGroup;
import dev.lockstep.bench.Spawning;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.CsvFile;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.HeapUse;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outcome of a benchmark suite. Cases that did not run are omitted. */
@Internal
public record BenchReport(BenchSuite suite, SweepResult result, BenchGrades grades, RunLog log) {

    /** The rows that fit a screen, together with the rest of a summary. */
    private static final int MAX_ROWS = 14;

    /** A metric with bounds, or a case that has none or failed a check. */
    private record Graded(int index, Optional<GradedFigure> figure) {}

    /**
     * Returns the outcome. Its summary has the cases with the worst grades: all that were missed, and as many others as fit.
     *
     * @param measures the metrics that the user has asked for
     * @param spawning the cost of setting up each case's cluster, by case name
     */
    public Outcome outcome(
            List<String> measures, LongRuns longRuns, List<Advice> recommendations, Map<String, Spawning> spawning) {
        Outcome outcome = new Outcome("Benchmark", new Report("Grades", "Recommendations")).gatedByBounds();
        addVerdict(outcome);
        leaks().ifPresent(outcome::undecided);
        rows().forEach(row -> grades.whyUndecided(row).ifPresent(why -> outcome.undecided(why + " in " + name(row))));
        addGrades(outcome);
        if (!measures.isEmpty()) {
            List<String> names = result.plan().metrics().resolve(measures);
            outcome.summary().showing(names);
            outcome.answer("metrics", means(rows(), names));
        }
        outcome.detail(
                        "cases",
                        "Throughput and latency",
                        means(
                                rows(),
                                List.of(
                                        RunFigures.OPERATIONS_PER_SECOND,
                                        RunFigures.LATENCY_P50,
                                        RunFigures.LATENCY_P99,
                                        RunFigures.SUCCEEDED_SHARE)))
                .chart(RunFigures.OPERATIONS_PER_SECOND)
                .chart(RunFigures.LATENCY_P50, RunFigures.LATENCY_P99);
        outcome.detail("scaling", "Scaling", scaling(spawning))
                .chart(RunFigures.OPERATIONS_PER_SECOND)
                .chart("messagesPerOperation");
        outcome.detail(
                "resources",
                "Resources of real cases",
                means(
                        rows().stream()
                                .filter(index -> suite.cases().get(index).runsInRealTime())
                                .toList(),
                        List.of(
                                ResourceValues.REPLICAS_CPU,
                                ResourceValues.REPLICAS_ALLOCATED,
                                ResourceValues.HEAP_PER_REPLICA,
                                ResourceValues.HEAP_TREND,
                                ResourceValues.LONGEST_PAUSE,
                                ResourceValues.THREADS)));
        outcome.detail("longRuns", "Long runs", longRuns(longRuns));
        addRecommendations(outcome, recommendations);
        return outcome.fields(ImmutableMap.of(
                "longRuns",
                longRuns.runs(),
                "recommendations",
                Lists.transform(
                        recommendations,
                        advice -> new ExtendedObject(advice.recommendation(), "command", advice.command()))));
    }

    private void addGrades(Outcome outcome) {
        List<Graded> graded = new ArrayList<>();
        int shown = 0;
        int hidden = 0;
        for (int index : rows().stream()
                .sorted(Comparator.comparing(grades::grade, Comparator.reverseOrder()))
                .toList()) {
            if (grades.hasFailedCheck(index) || grades.figures(index).isEmpty()) {
                graded.add(new Graded(index, Optional.empty()));
            }
            grades.figures(index).forEach(figure -> graded.add(new Graded(index, Optional.of(figure))));
            boolean fits = shown == 0 || graded.size() <= MAX_ROWS || grades.grade(index) == Grade.MISSED;
            shown = fits ? graded.size() : shown;
            hidden += fits ? 0 : 1;
        }
        outcome.answer(
                "grades",
                "Other grades",
                Frame.rowsOf(graded)
                        .label("case", row -> name(row.index))
                        .text(
                                "grade",
                                "grade",
                                row -> grades.grade(row.index).text(),
                                row -> tone(grades.grade(row.index)))
                        .text(
                                "metric",
                                "metric",
                                row -> row.figure.map(GradedFigure::measure).orElse(""))
                        .text(
                                "measured",
                                "measured",
                                row -> row.figure
                                        .map(GradedFigure::text)
                                        .orElse(grades.hasFailedCheck(row.index) ? "a check failed" : "no bounds"))
                        .text("target", "target", row -> bound(row, Grade.TARGET))
                        .text("acceptable", "acceptable", row -> bound(row, Grade.ACCEPTABLE))
                        .text("critical", "critical", row -> bound(row, Grade.CRITICAL))
                        .verdict(row -> verdict(row.index))
                        .note("measured: the worst run. Every run must meet the bounds of a grade and all looser ones.")
                        .note(
                                "target: what the model predicts; acceptable: good enough; critical: required, or the case is MISSED")
                        .build(),
                shown);
        String counts = Stream.of(Grade.values())
                .map(grade -> count(grade) + " " + grade.text())
                .collect(Collectors.joining(", "));
        outcome.summary()
                .answer(
                        hidden == 0
                                ? List.of()
                                : List.of("the details have " + ReportNumbers.counted(hidden, "more case")
                                        + ", none with a worse grade"))
                .answer(Facts.of(new Fact("grades", counts), new Fact("succeeded", succeeded())));
    }

    private static String bound(Graded row, Grade grade) {
        return row.figure.map(figure -> figure.bounds().get(grade)).orElse("");
    }

    private Frame means(List<Integer> cases, List<String> names) {
        return Frame.rowsOf(cases)
                .label("case", this::name)
                .numbers(
                        Frames.metrics(result.metrics().withReported(names), names),
                        (index, metric) -> result.cells().get(index).measures().get(metric.name()))
                .verdict(this::verdict)
                .caveat(index ->
                        new RunLogReport(log).caveat(result.cells().get(index).cell()))
                .build();
    }

    private Frame scaling(Map<String, Spawning> spawning) {
        Map<ScalingGroup.Row, String> groups = new LinkedHashMap<>();
        ScalingGroup.of(suite, result).forEach(group -> group.rows().forEach(row -> groups.put(row, group.name())));
        Function<ScalingGroup.Row, Integer> index =
                row -> Lists.transform(suite.cases(), BenchCase::name).indexOf(row.name());
        Function<ScalingGroup.Row, Optional<Spawning>> spawned = row -> Optional.ofNullable(spawning.get(row.name()));
        return Frame.rowsOf(groups.keySet())
                .label("group", groups::get)
                .label("nodes", ScalingGroup.Row::nodes)
                .number(RunFigures.OPERATIONS_PER_SECOND, "throughput (op/s)", ScalingGroup.Row::operationsPerSecond)
                .number("speedup", "speed-up", ScalingGroup.Row::speedup)
                .number("scalingEfficiency", "efficiency", ScalingGroup.Row::efficiency)
                .text("busiest", "busiest", row -> busiest(result.cells().get(index.apply(row))))
                .number("messagesPerOperation", "messages per operation", ScalingGroup.Row::messagesPerOperation)
                .number("spawnSeconds", "spawn (s)", row -> spawned.apply(row).map(Spawning::seconds))
                .number(
                        "heapBytesPerNode",
                        "heap per node (bytes)",
                        row -> spawned.apply(row).map(Spawning::bytesPerNode))
                .verdict(row -> verdict(index.apply(row)))
                .note("speed-up: throughput relative to the smallest cluster; efficiency: the same ratio per node")
                .note("busiest: the resource with the highest utilization under load, on any replica")
                .note("spawn: CPU time to start all nodes on this machine; heap: after start-up, clients included")
                .build();
    }

    /** Returns the resource with the highest utilization, such as {@code CPU 98 %}. */
    private static String busiest(CellResult cell) {
        return RunFigures.RESOURCES.keySet().stream()
                .filter(metric -> mean(cell, metric) > 0)
                .max(Comparator.comparingDouble(metric -> mean(cell, metric)))
                .map(metric -> RunFigures.RESOURCES.get(metric) + " " + NumberFormats.fixed(100 * mean(cell, metric), 0)
                        + " %")
                .orElse("");
    }

    /** Returns the work that each long run simulated, and the CPU time and heap that it used. */
    private static Frame longRuns(LongRuns longRuns) {
        return Frame.rowsOf(longRuns.runs())
                .label("case", LongRun::name)
                .number("virtualSeconds", "virtual (s)", LongRun::virtualSeconds)
                .number("events", "events", LongRun::events)
                .number("messagesPerSecond", "messages/s", LongRun::messagesPerSecond)
                .number("cpuSeconds", "CPU (s)", LongRun::cpuSeconds)
                .number("microsPerEvent", "us/event", run -> 1e6 * run.cpuSeconds() / run.events())
                .number("microsPerOperation", "us/operation", run -> 1e6 * run.cpuSeconds() / run.operations())
                .number(
                        HeapUse.EARLY,
                        "heap, 2nd tenth (MiB)",
                        run -> run.heap().figures().get(HeapUse.EARLY))
                .number(
                        HeapUse.LATE,
                        "last tenth (MiB)",
                        run -> run.heap().figures().get(HeapUse.LATE))
                .number(
                        HeapUse.GROWTH,
                        "growth (fraction)",
                        run -> run.heap().figures().get(HeapUse.GROWTH))
                .build();
    }

    private static void addRecommendations(Outcome outcome, List<Advice> recommendations) {
        if (!recommendations.isEmpty()) {
            outcome.summary()
                    .footer(
                            "advice",
                            "the details have " + ReportNumbers.counted(recommendations.size(), "recommendation"));
            outcome.details().section("Recommendations").gap().textOnly(List.of("recommendations, most urgent first"));
        }
        int number = 1;
        for (Advice advice : recommendations) {
            Recommendation one = advice.recommendation();
            outcome.details()
                    .prose(
                            number++ + ". " + one.name() + " (" + one.grade().text() + "), " + one.limit() + ": "
                                    + (one.proposal().isWhatIf() ? "what if: " : "")
                                    + one.proposal().text(),
                            "   " + one.evidence())
                    .add(new Preformatted("sh", "   " + advice.command()));
        }
    }

    /** Returns CSV with a row for each metric and its bounds, in the unit that the metric's name implies. */
    public String toCsv() {
        StringBuilder csv =
                new StringBuilder("case,category,protocol,grade,measure,value,relation,target,acceptable,critical\n");
        for (int index : rows()) {
            BenchCase one = suite.cases().get(index);
            for (GradedFigure figure : grades.figures(index)) {
                csv.append(CsvFile.line(Arrays.<@Nullable Object>asList(
                                one.name(),
                                one.category(),
                                one.protocol(),
                                grades.grade(index).text(),
                                figure.measure(),
                                figure.value(),
                                figure.relation(),
                                figure.target(),
                                figure.acceptable(),
                                figure.critical())))
                        .append('\n');
            }
        }
        return csv.toString();
    }

    private void addVerdict(Outcome outcome) {
        long missed = count(Grade.MISSED);
        if (missed == 0) {
            outcome.passed("every case " + (result.isComplete() ? "" : "so far ") + "meets its critical bounds");
        } else {
            outcome.failed(missed + " of " + ReportNumbers.counted(rows().size(), "case")
                    + (rows().size() == 1 ? " MISSED its" : " MISSED their") + " critical bounds");
        }
    }

    private Optional<String> leaks() {
        String names = rows().stream().filter(grades::leaks).map(this::name).collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of("MEMORY LEAKS in " + names);
    }

    private String verdict(int index) {
        CellResult cell = result.cells().get(index);
        boolean isUnfinished = !suite.cases().get(index).isAlone()
                && cell.runs() < result.plan().seeds().count();
        return Frame.marks(
                cell.violations() > 0 ? RunValues.FAILED : "",
                cell.undecided() > 0 ? RunValues.UNDECIDED : "",
                isUnfinished ? RunValues.INTERRUPTED : "");
    }

    /** Returns the indexes of the cases that ran. */
    private List<Integer> rows() {
        return IntStream.range(0, suite.cases().size())
                .filter(index -> result.cells().get(index).runs() > 0)
                .boxed()
                .toList();
    }

    private String name(int index) {
        return suite.cases().get(index).name();
    }

    private long count(Grade grade) {
        return rows().stream().filter(index -> grades.grade(index) == grade).count();
    }

    /** As in the metric {@code succeeded}, an operation that is in flight at the end has not failed. */
    private String succeeded() {
        double ended = total("operationsSucceeded") + total("operationsFailed") + total("operationsAbandoned");
        String scope = result.failed() > 0 ? "in the cases without a failed check" : "in all cases";
        return ended == 0
                ? "no operations " + scope
                : String.format(
                        Locale.ROOT,
                        "%.3f %% of %,.0f operations that ended, %s",
                        100 * total("operationsSucceeded") / ended,
                        ended,
                        scope);
    }

    private double total(String measure) {
        return result.cells().stream()
                .mapToDouble(cell -> cell.runs() * mean(cell, measure))
                .sum();
    }

    private static double mean(CellResult cell, String measure) {
        Estimate estimate = cell.measures().get(measure);
        return estimate == null ? 0 : estimate.mean();
    }

    private static Tone tone(Grade grade) {
        return switch (grade) {
            case TARGET -> Tone.GOOD;
            case ACCEPTABLE -> Tone.PLAIN;
            case CRITICAL -> Tone.WARNING;
            case MISSED -> Tone.BAD;
        };
    }
}
