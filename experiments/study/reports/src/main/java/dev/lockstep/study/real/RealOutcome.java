package dev.lockstep.study.real;

import dev.lockstep.check.FailedCode;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.report.RunSentences;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Verdicts;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outcome of runs on real threads or processes, for commands and for Java. Its answer is the {@link RealTable}. */
@Internal
public final class RealOutcome {

    private final List<Cell> planned;
    private final List<RealCell> cells;
    private final RunLog log;
    private final Map<String, Comparison> runs = new LinkedHashMap<>();
    private final Comparison first;

    /** Logs the runs, each with the checks that decide its verdict. */
    RealOutcome(List<RealCell> cells, Thresholds thresholds, Function<Comparison, List<CheckResult>> checks) {
        this(cells.stream().map(RealCell::cell).toList(), cells, thresholds, checks);
    }

    private RealOutcome(
            List<Cell> planned,
            List<RealCell> cells,
            Thresholds thresholds,
            Function<Comparison, List<CheckResult>> checks) {
        this.planned = planned;
        this.cells = cells;
        first = cells.get(0).runs().get(0);
        log = new RunLog(planned).evaluating(thresholds);
        for (RealCell cell : cells) {
            for (Comparison run : cell.runs()) {
                runs.put(log.name(cell.cell(), run.real().seed()), run);
                add(cell.cell(), run, worstOfEach(checks.apply(run)));
            }
        }
    }

    private void add(Cell cell, Comparison run, List<CheckResult> checks) {
        RunResult real = run.real().asRunResultWithout(RunNote.Kind.INVALID_TIMINGS);
        List<RunResult> both = List.of(real, run.virtual().result());
        log.addUnchecked(cell, real);
        log.addChecks(
                new RunLog.RunId(cell, real.seed()),
                Judge.ofReal(run.real(), checks),
                checks,
                both.stream().flatMap(one -> one.undecided().stream()).toList(),
                both.stream()
                        .flatMap(one -> one.violations().stream())
                        .findFirst()
                        .orElse(null));
    }

    /** Returns the outcome of one run, on which the thresholds have been evaluated. */
    public static Outcome of(RealCell cell, Thresholds thresholds) {
        return of(
                List.of(cell),
                thresholds,
                List.of(),
                MetricRegistry.ofReal(cell.cell().scenario()));
    }

    /** Returns the outcome of a grid. The requested metrics, if there are any, replace throughput and latency in the table. */
    public static Outcome of(
            List<RealCell> cells, Thresholds thresholds, List<String> requested, MetricRegistry registry) {
        RealOutcome report = new RealOutcome(cells, thresholds, Comparison::checks);
        return report.outcome(report.runs.size() == 1, true, 0, requested, registry);
    }

    /**
     * Returns the outcome of a grid, whose JSON includes its checks.
     *
     * @param cells those that have a run
     * @param interruption the verdict of a grid that was stopped, or null if it is complete
     */
    public static Outcome ofGrid(
            SweepPlan plan,
            List<RealCell> cells,
            @Nullable String interruption,
            Thresholds thresholds,
            List<String> requested,
            MetricRegistry registry) {
        RealOutcome report = new RealOutcome(plan.cells(), cells, thresholds, Comparison::checks);
        Outcome outcome = report.outcome(
                        plan.runs() == 1, interruption == null, plan.seeds().count(), requested, registry)
                .fields(new RunLogReport(report.log).checkFields());
        return interruption == null ? outcome : outcome.interrupted(interruption);
    }

    private Outcome outcome(
            boolean isSingle, boolean isComplete, int seeds, List<String> requested, MetricRegistry registry) {
        RealResult real = first.real();
        Outcome outcome = judged(
                real.scenario() + " on " + real.hostName(),
                isSingle ? RealReport.details(first) : detailsOfEach(),
                isSingle
                        ? RealReport.verdict(first.verdict(), real)
                        : Verdicts.soFar(Verdicts.of(log.checks(), "runs"), isComplete));
        new RealTable(planned, cells, log).addTo(outcome, requested, registry, seeds);
        if (isSingle) {
            RunResult measured = real.asRunResult();
            RunSentences.availability(measured)
                    .filter(text -> !measured.faults().isEmpty())
                    .ifPresent(text -> outcome.summary().answer(new Facts(List.of(new Fact("availability", text)))));
            outcome.summary().answer(RealReport.operations(real));
        }
        return outcome;
    }

    /** Returns the first line of the summary of one run. */
    public static String setUp(Scenario scenario, long seed, boolean hasProcesses) {
        return SetUpText.of(scenario.name(), List.of(scenario), Seeds.range(seed, seed))
                + (hasProcesses ? ", on real processes" : ", on real threads");
    }

    /** Returns an outcome that has everything except its answer. */
    Outcome judged(String title, Report details, Banner ofChecks) {
        List<Scenario> scenarios =
                cells.stream().map(cell -> cell.cell().scenario()).toList();
        RealResult real = first.real();
        details.scenario(
                RealReport.notReproducible(real) + (cells.size() == 1 ? "" : " The scenario of the first cell:"),
                real.cryptography().comparable(scenarios.get(0)));
        Outcome outcome = new Outcome(title, details).revisions(List.of(RuntimeRevision.LATEST));
        RealFindings findings = new RealFindings(runs.entrySet().stream()
                .map(run -> new RealFindings.Run(
                        run.getKey(),
                        run.getValue().real(),
                        run.getValue().virtual().result()))
                .toList());
        findings.addTo(outcome, log.thresholds().readTimings());
        runs.values().forEach(run -> RealReport.unlessStopped(outcome, run.real()));
        ProtocolDifferences.addTo(outcome, log).summary().notes(SweepLines.differences(scenarios));
        cells.forEach(cell -> outcome.summary().notes(cell.notes()));
        return outcome.with(log, ofChecks, findings.undecided());
    }

    private Report detailsOfEach() {
        Report report = new Report(Report.RESULT);
        runs.forEach((name, run) -> {
            Report details = RealReport.details(run);
            report.section(name)
                    .gap()
                    .textOnly(List.of(name + ":"))
                    .prose(run.real().whyInvalid().map(reason -> RealFindings.INVALID + ": " + reason).stream()
                            .toList())
                    .textOnly(details.lines().stream()
                            .flatMap(text -> text.isEmpty()
                                    ? Stream.of("")
                                    : text.lines().map(line -> "  " + line))
                            .toList())
                    .charts(details::blocks);
        });
        return report;
    }

    /**
     * Returns each check once, so that one that failed on both hosts does not count as two runs. An exception in a check on
     * one host must not take the verdict from a violation on the other.
     */
    private static List<CheckResult> worstOfEach(List<CheckResult> checks) {
        Map<String, CheckResult> byName = new LinkedHashMap<>();
        checks.forEach(check -> byName.merge(
                check.name(), check, (one, other) -> one.status().compareTo(other.status()) <= 0 ? one : other));
        if (byName.values().stream()
                        .filter(check -> check.status() == CheckStatus.FAILED)
                        .count()
                > 1) {
            byName.remove(FailedCode.OBSERVER);
        }
        return List.copyOf(byName.values());
    }
}
