package dev.lockstep.cli.study;

import dev.lockstep.bench.BenchAdvice;
import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Grade;
import dev.lockstep.bench.LongRuns;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.CommandLines;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.TextWriter;
import dev.lockstep.report.Advice;
import dev.lockstep.report.BenchPage;
import dev.lockstep.report.BenchReport;
import dev.lockstep.report.FormerOutput;
import dev.lockstep.report.Origin;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepLines;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Grades and reports the cases of a benchmark suite. */
final class BenchOutput implements FormerOutput {

    private final BenchSuite suite;
    private final SweepExecution execution;
    private final Map<String, Spawning> spawning;
    private final BiFunction<String, List<String>, List<String>> rerunArguments;
    private final @Nullable Path csv;
    private final BenchGrades grades;
    private final BenchAdvice advice;
    private final LongRuns longRuns = new LongRuns();

    /**
     * Creates the output for a sweep over the suite's cases.
     *
     * @param spawning the cluster startup costs, by case name
     * @param rerunArguments builds the arguments that rerun a case with overrides; see {@link SuiteSelection#rerunArguments}
     * @param csv the CSV file for the metrics, or null
     */
    BenchOutput(
            BenchSuite suite,
            SweepExecution execution,
            Map<String, Spawning> spawning,
            BiFunction<String, List<String>, List<String>> rerunArguments,
            @Nullable Path csv) {
        this.suite = suite;
        this.execution = execution;
        this.spawning = spawning;
        this.rerunArguments = rerunArguments;
        this.csv = csv;
        this.grades = new BenchGrades(suite, spawning);
        this.advice = new BenchAdvice(suite, grades);
    }

    @Override
    public void completed(SweepRun run) {
        grades.completed(run);
        advice.completed(run);
        longRuns.completed(run);
    }

    @Override
    public void printHeading(PrintStream out) {
        int alone = execution.plan().alone();
        int others = suite.cases().size() - alone;
        int seeds = execution.plan().seeds().count();
        String last = alone == 0 ? "" : " and " + alone + " long-running, once each";
        out.println("bench   " + others + (others == 1 ? " case x " : " cases x ") + seeds
                + (seeds == 1 ? " seed" : " seeds") + last + " = "
                + NumberFormats.counted(execution.plan().runs(), "run"));
    }

    @Override
    public Summary summary(SweepResult result, double wallSeconds) {
        return report(result).summary();
    }

    @Override
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        report(result).print(out);
        TextWriter.lines(cost(result, wallSeconds)).forEach(out::println);
        Origin.lines().forEach(out::println);
        SweepLines.printFindings(result, out);
    }

    private Facts cost(SweepResult result, double wallSeconds) {
        return SweepLines.costFacts("bench", result, execution, wallSeconds);
    }

    @Override
    public Object toJson(SweepResult result, double wallSeconds) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("origin", Origin.fields());
        json.put("seeds", result.plan().seeds().text());
        json.put("complete", result.isComplete());
        json.put("fingerprint", result.fingerprint());
        json.put("wallSeconds", wallSeconds);
        json.putAll(report(result).toJson());
        return json;
    }

    private BenchReport report(SweepResult result) {
        List<Advice> advices = advice.recommendations().stream()
                .map(one -> new Advice(
                        one,
                        CommandLines.of(
                                rerunArguments.apply(one.name(), one.proposal().assignments()))))
                .toList();
        return new BenchReport(suite, result, grades, longRuns, advices, spawning);
    }

    public void write(SweepResult result, PrintStream stream) {
        if (csv != null) {
            AtomicFiles.write(csv, report(result).toCsv());
            stream.println("metrics      " + csv);
        }
    }

    @Override
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        return new BenchPage(suite, result, grades, report(result)).page(command, cost(result, wallSeconds));
    }

    @Override
    public boolean isGood() {
        for (int index = 0; index < suite.cases().size(); index++) {
            if (grades.grade(index) == Grade.MISSED) {
                return false;
            }
        }
        return true;
    }
}
