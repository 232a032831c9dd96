package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.util.List;

/** Runs the cases of a suite or a baseline, with the command's thresholds, {@code --out} and {@code --export}. */
final class CaseRuns {

    private final SweepExecution execution;
    private final ExperimentOptions inputs;
    private final CommandSession session;
    private final Thresholds thresholds;
    private final Exports exports;

    /**
     * Validates the options, and claims the output directory.
     *
     * @throws InvalidInputException if one cannot apply to these cases
     */
    CaseRuns(SweepExecution execution, List<String> bounds, ExperimentOptions inputs, CommandSession session) {
        this.execution = execution;
        this.inputs = inputs;
        this.session = session;
        if (execution.plan().choice().experiment() != null) {
            throw new InvalidInputException(
                    "--set must not have a parameter of the experiment, because a baseline stores only scenarios");
        }
        if (!execution.isSimulatedLocally()) {
            inputs.rejectExportsWith("a suite that has real cases; select others with --case");
            // the command that repeats the worst run would simulate it
            if (!bounds.isEmpty()) {
                throw new InvalidInputException(
                        "--threshold cannot be combined with real cases: give their thresholds in the suite, or to bench with --targets");
            }
        }
        if (execution.plan().alone() > 0) {
            inputs.rejectExportsWith("long-running cases, whose heap it would enlarge; skip them with --quick");
        }
        this.thresholds = Thresholds.parse(bounds, execution.plan().metrics());
        this.exports = SweepExport.claim(execution.plan(), false, inputs, session);
    }

    /** Runs the cases, records them under a name, and returns the exit code. */
    int run(SweepOutput output, String name) {
        return run(execution, output, name);
    }

    /** Like {@link #run(SweepOutput, String)}, for the same cases with other seeds. */
    int run(SweepExecution cases, SweepOutput output, String name) {
        SweepPlan plan = cases.plan();
        SweepTask task =
                new SweepTask(cases, output).named(name).evaluating(thresholds).savingTo(inputs.out(), false);
        List<String> measures =
                MetricConstants.select(inputs.measures(), plan::metrics).names();
        return ExitCode.of(SweepExport.run(task, plan, exports, measures, cases.workers(), session), session);
    }
}
