package dev.lockstep.cli.study;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.bench.BenchAdvice;
import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.LongRuns;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.study.suite.Advice;
import dev.lockstep.study.suite.BenchReport;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.RunThreshold;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Grades and reports the cases of a benchmark suite. */
final class BenchOutput implements SweepOutput {

    private final BenchSuite suite;
    private final SweepExecution execution;
    private final Map<String, Spawning> spawning;
    private final BiFunction<String, List<String>, Arguments> rerunArguments;
    private final @Nullable Path csv;
    private final List<String> measures;
    private final BenchGrades grades;
    private final BenchAdvice advice;
    private final LongRuns longRuns = new LongRuns();

    /**
     * Creates the output for a sweep over the suite's cases.
     *
     * @param spawning the cluster startup costs, by case name
     * @param rerunArguments builds the arguments that rerun a case with overrides; see {@link SuiteSelection#rerunArguments}
     * @param csv the CSV file for the metrics, or null
     * @param measures the metrics to show for each case
     */
    BenchOutput(
            BenchSuite suite,
            SweepExecution execution,
            Map<String, Spawning> spawning,
            BiFunction<String, List<String>, Arguments> rerunArguments,
            @Nullable Path csv,
            List<String> measures) {
        this.suite = suite;
        this.execution = execution;
        this.spawning = spawning;
        this.rerunArguments = rerunArguments;
        this.csv = csv;
        this.measures = measures;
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
    public Optional<List<RunThreshold>> thresholdsOf(SweepRun run) {
        return Optional.of(grades.latestCritical(run.cell().index()));
    }

    @Override
    public List<String> measures() {
        return measures;
    }

    @Override
    public String setUp(SweepPlan plan) {
        return SetUpText.ofCases(plan);
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        BenchReport report = new BenchReport(suite, result, grades, log);
        Outcome outcome = report.outcome(measures, longRuns, advice(), spawning);
        outcome.details()
                .gap()
                .cost(SweepLines.costFacts("bench", result, execution, wallSeconds))
                .textOnly(Origin.lines());
        if (csv != null) {
            AtomicFiles.write(csv, report.toCsv());
            outcome.summary().commands(List.of("metrics      " + csv));
        }
        return outcome.fields(ImmutableMap.of(
                "origin", Origin.fields(),
                "seeds", result.plan().seeds().listing(),
                "complete", result.isComplete(),
                "fingerprint", result.fingerprint(),
                "wallSeconds", wallSeconds));
    }

    private List<Advice> advice() {
        return advice.recommendations().stream()
                .map(one -> new Advice(
                        one,
                        CommandLines.withProtocols(
                                rerunArguments.apply(one.name(), one.proposal().assignments()))))
                .toList();
    }
}
