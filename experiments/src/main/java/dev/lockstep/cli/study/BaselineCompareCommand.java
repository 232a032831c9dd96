package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.BaselineRerun;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.Costs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.report.BaselinePage;
import dev.lockstep.report.BaselineReport;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepLines;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep baseline compare}. */
@Command(
        name = "compare",
        description =
                "Rerun the scenarios and seeds of a baseline, and report changed runs and regressed" + " metrics.%n",
        footer = {
            "",
            "Simulation is deterministic, so any difference in events is a change in behaviour. A metric",
            "regresses if it worsens by more than the tolerance and its 95%% confidence interval across seeds",
            "is on the worse side. A missing metric, or a change in one without a registered direction, also",
            "counts.",
            "",
            "CPU time per event is noisy. It regresses if the median across JVMs worsens by more than the",
            "tolerance, and both the Mann-Whitney test and the bootstrap find the change significant.",
            "",
            "The exit code is 1 on a regression or a newly failing check."
        })
public final class BaselineCompareCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            description = "The name or .json file of a baseline from 'lockstep baseline save'.")
    private String name = "";

    @Option(
            names = {"--tolerance", "--threshold"},
            paramLabel = "FRACTION",
            defaultValue = "5%",
            description = "Tolerated regression of a metric or of the CPU time per event. Default: 5%%.")
    private String threshold = "";

    @Option(
            names = "--suite",
            paramLabel = "FILE",
            description = "Take the scenarios from this suite, and name the cases that were added, removed or edited.")
    private @Nullable String suite;

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final RepeatOption repetition = new RepeatOption();

    public BaselineCompareCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        double allowed = OptionValues.fraction("--tolerance", threshold);
        Baseline stored = BaselineLocation.of(name, session).read();
        BaselineRerun rerun = suite == null
                ? BaselineRerun.of(stored)
                : BaselineRerun.of(stored, BenchSuite.read(suite).withoutAlone());
        Baseline baseline = rerun.baseline();
        BaselineComparison comparison = new BaselineComparison(baseline, allowed);
        int repeat = repeat(baseline.costs());
        if (repeat > 0 && !rerun.changes().hasSameCases()) {
            throw new InvalidInputException("--repeat must be 0, as the CPU measurements of " + name
                    + " include cases that " + suite + " edits or removes");
        }
        CostCheck costs = new CostCheck(session, baseline.costs(), repeat, allowed);
        SweepExecution execution = rerun.arms().prepare(Seeds.parse(baseline.seeds()), workers.count());

        BaselineOutput output = new BaselineOutput(baseline, rerun.changes(), comparison, execution, costs);
        return new SweepSession(session, execution, output, Thresholds.none(), null).run(name);
    }

    private int repeat(@Nullable Costs before) {
        int count = repetition.count(before == null ? 0 : before.processes().size());
        if (before == null && count > 0) {
            throw new InvalidInputException("--repeat " + count + " must be 0, as " + name
                    + " has no CPU measurements to compare with: save it with --repeat first");
        }
        return count;
    }

    /** Compares the new runs with those of the baseline. */
    private record BaselineOutput(
            Baseline baseline,
            SuiteChanges changes,
            BaselineComparison comparison,
            SweepExecution execution,
            CostCheck costs)
            implements SweepOutput {

        @Override
        public void completed(SweepRun run) {
            comparison.completed(run);
        }

        @Override
        public void printHeading(PrintStream out) {
            int cases = baseline.cases().size();
            int seeds = execution.plan().seeds().count();
            out.println("baseline   " + cases + (cases == 1 ? " case x " : " cases x ") + seeds
                    + (seeds == 1 ? " seed = " : " seeds = ") + execution.plan().runs() + " runs");
        }

        @Override
        public Summary summary(SweepResult result, double wallSeconds) {
            costs.measure(execution.plan(), result);
            return report().lead();
        }

        @Override
        public void print(PrintStream out, SweepResult result, double wallSeconds) {
            SweepLines.printFindings(result, out);
            report().print(out);
        }

        @Override
        public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
            Facts cost = SweepLines.costFacts("baseline", result, execution.workers(), wallSeconds);
            return BaselinePage.of(report(), command, cost);
        }

        private BaselineReport report() {
            return new BaselineReport(
                            comparison.cases(), baseline.realCases(), baseline.lockstepVersion(), costs.comparison())
                    .with(changes)
                    .acrossRevisions(
                            baseline.runtimeRevisions(), execution.plan().runtimeRevisions());
        }

        @Override
        public Object toJson(SweepResult result, double wallSeconds) {
            costs.measure(execution.plan(), result);
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("baselineVersion", baseline.lockstepVersion());
            json.put("baselineRuntimeRevisions", baseline.runtimeRevisions());
            json.put("seeds", baseline.seeds());
            json.put("complete", result.isComplete());
            json.put("regression", !isGood());
            json.put("cases", comparison.cases());
            json.put("suiteChanges", changes);
            json.put("realCases", baseline.realCases());
            SweepLines.putChecks(json, result);
            json.put("costs", costs.comparison());
            return json;
        }

        @Override
        public boolean isGood() {
            return comparison.cases().stream().noneMatch(CaseComparison::isRegression) && !costs.isRegression();
        }
    }

    /** Measures CPU costs after all runs have finished, and compares them with the baseline's. */
    private static final class CostCheck {

        private final CommandSession session;
        private final @Nullable Costs before;
        private final int repeat;
        private final double threshold;

        private @Nullable CostComparison comparison;

        /**
         * Creates a check.
         *
         * @param before the baseline's costs, or null if it has none
         * @param repeat the number of measuring JVMs, or 0 to disable the check
         * @param threshold the tolerated relative increase in the cost per event
         */
        CostCheck(CommandSession session, @Nullable Costs before, int repeat, double threshold) {
            this.session = session;
            this.before = before;
            this.repeat = repeat;
            this.threshold = threshold;
        }

        /** Measures the plan's scenarios with its first seed, if the check is enabled and all runs completed. */
        void measure(SweepPlan plan, SweepResult result) {
            if (before != null && repeat > 0 && result.isComplete()) {
                List<Scenario> scenarios =
                        plan.cells().stream().map(Cell::scenario).toList();
                Costs now = RepeatOption.measure(scenarios, plan.seeds().at(0), repeat, session);
                comparison = CostComparison.of(before, now, threshold);
            }
        }

        /** Returns the comparison, or null if costs were not measured. */
        @Nullable
        CostComparison comparison() {
            return comparison;
        }

        /** Returns whether the cost per event increased by more than the threshold. */
        boolean isRegression() {
            return comparison != null && comparison.isRegression();
        }
    }
}
