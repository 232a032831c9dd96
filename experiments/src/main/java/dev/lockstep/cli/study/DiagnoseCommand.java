package dev.lockstep.cli.study;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.page.Page;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.report.DiagnosisPage;
import dev.lockstep.report.DiagnosisReport;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepLines;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep diagnose}. */
@Command(
        name = "diagnose",
        description = "Find the bottleneck of a scenario: identify candidates, simulate a remedy for each, and"
                + " report the improvement.%n",
        footer = {
            "",
            "Example:",
            "  lockstep diagnose my-raft.yaml --maximize throughput",
            "",
            "Tries configuration changes and what-if scenarios (a CPU, NIC or disk twice as fast) with the",
            "same seeds and random numbers as the original. The default goal is higher throughput for",
            "closed-loop or overloaded workloads, and lower latency.p99 otherwise. The exit code is 1 if a",
            "check fails in the unchanged scenario. A change that fails one is infeasible."
        })
public final class DiagnoseCommand extends Subcommand {

    @Parameters(paramLabel = "SCENARIO", description = "A YAML file or a name from 'lockstep list experiments'.")
    private String scenario = "";

    @ArgGroup(exclusive = true)
    private @Nullable GoalOption goal;

    @Option(
            names = {"--seeds", "--seed"},
            paramLabel = "SEEDS",
            defaultValue = "1..5",
            description = "Seeds per change, at least two. Default: ${DEFAULT-VALUE}.")
    private String seeds = "";

    @Mixin
    private final SetOption changes = new SetOption();

    @Mixin
    private Workers workers = new Workers();

    public DiagnoseCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Scenario changed = changes.changed(scenario);
        int runsAtOnce = workers.count();

        BottleneckAnalysis analysis = observe(changed, runsAtOnce);
        SweepExecution execution = analysis.prepare(runsAtOnce);
        DiagnosisOutput output = new DiagnosisOutput(analysis, execution);
        return new SweepSession(session, execution, output, Thresholds.none(), null).run(changed.name());
    }

    private BottleneckAnalysis observe(Scenario changed, int runsAtOnce) {
        try (ProgressDisplay progress = ProgressDisplay.ofSweep(session)) {
            return BottleneckAnalysis.observe(
                    changed, Seeds.parse(seeds), goal == null ? null : goal.of(changed), runsAtOnce, progress);
        }
    }

    /** Reports the bottleneck of a scenario. */
    private static final class DiagnosisOutput implements SweepOutput {

        private final BottleneckAnalysis analysis;
        private final SweepExecution execution;
        private CheckSummary feasibleChecks = CheckSummary.EMPTY;
        private boolean hasOriginalFailed;
        private int infeasibleRuns;

        DiagnosisOutput(BottleneckAnalysis analysis, SweepExecution execution) {
            this.analysis = analysis;
            this.execution = execution;
        }

        @Override
        public void completed(SweepRun run) {
            analysis.completed(run);
            if (run.result().held()) {
                feasibleChecks = feasibleChecks.plus(run.result().checks());
            } else if (run.cell().index() == 0) {
                hasOriginalFailed = true;
            } else {
                infeasibleRuns++;
            }
        }

        @Override
        public SweepResult counted(SweepResult all) {
            return hasOriginalFailed || all.held()
                    ? all
                    : new SweepResult(
                            all.plan(),
                            all.runs(),
                            all.cells(),
                            0,
                            List.of(),
                            all.fingerprint(),
                            all.cpuSeconds(),
                            all.undecided(),
                            all.undecidedRuns(),
                            all.leftOut(),
                            feasibleChecks);
        }

        @Override
        public void printHeading(PrintStream out) {
            int proposals = execution.plan().cells().size() - 1;
            out.println("diagnose   scenario " + execution.plan().name() + " and " + proposals + " proposals   "
                    + execution.plan().seeds().count() + " seeds = "
                    + execution.plan().runs() + " runs");
        }

        @Override
        public Summary summary(SweepResult result, double wallSeconds) {
            Summary summary = new DiagnosisReport(analysis.diagnosis()).summary();
            return hasOriginalFailed || infeasibleRuns == 0
                    ? summary
                    : summary.verdict(new Verdict(
                            Tone.WARNING,
                            "some changes are infeasible, because a check failed in " + infeasibleRuns
                                    + " of their runs"));
        }

        @Override
        public void print(PrintStream out, SweepResult result, double wallSeconds) {
            new DiagnosisReport(analysis.diagnosis()).print(out);
            SweepLines.cost("diagnose", result, execution.workers(), wallSeconds)
                    .forEach(out::println);
            SweepLines.printChecks(result, out);
        }

        @Override
        public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
            return DiagnosisPage.of(analysis.diagnosis(), result.held(), command);
        }

        @Override
        public Object toJson(SweepResult result, double wallSeconds) {
            Map<String, Object> json = new LinkedHashMap<>(new DiagnosisReport(analysis.diagnosis()).toJson());
            json.put("runs", result.runs());
            json.put("complete", result.isComplete());
            json.put("failed", result.failed());
            json.put("infeasibleRuns", infeasibleRuns);
            SweepLines.putChecks(json, result);
            json.put("wallSeconds", wallSeconds);
            json.put("cpuSeconds", result.cpuSeconds());
            return json;
        }
    }
}
