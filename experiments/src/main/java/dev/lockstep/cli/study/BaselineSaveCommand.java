package dev.lockstep.cli.study;

import dev.lockstep.bench.BaselineRecorder;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.CommandEntryPoint;
import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cost.Costs;
import dev.lockstep.page.Page;
import dev.lockstep.report.FormerOutput;
import dev.lockstep.report.Outcome;
import dev.lockstep.report.Summary;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep baseline save}. */
@Command(
        name = "save",
        description = "Run a benchmark suite without its long-running cases, and save the fingerprint and"
                + " metrics of each run.%n")
public final class BaselineSaveCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            description = "A name in the run database, or a .json file. Replaces an existing baseline.")
    private String name = "";

    @Mixin
    private final SuiteSelection selection = new SuiteSelection();

    @Mixin
    private final RepeatOption repetition = new RepeatOption();

    public BaselineSaveCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        BaselineLocation place = BaselineLocation.of(name, session);
        place.requireWritable();
        int repeat = repetition.count(0);
        BenchSuite suite = selection.suite().withoutAlone();
        SweepExecution execution = selection.execution(suite);

        BenchOutput bench = new BenchOutput(suite, execution, Spawning.measure(suite), selection::rerunArguments, null);
        BaselineSaveOutput output = new BaselineSaveOutput(session, execution, suite, bench, place, repeat);
        SweepTask task = new SweepTask(execution, output);
        Outcome outcome = CommandEntryPoint.run(task, session);
        output.write(task.result(), session.messages());
        return ExitCode.of(outcome, session);
    }

    /** Prints the same output as {@code lockstep bench}, and saves the baseline once all runs have finished. */
    private static final class BaselineSaveOutput implements FormerOutput {

        private final CommandSession session;
        private final SweepExecution execution;
        private final BenchOutput bench;
        private final BaselineRecorder recorder;
        private final BaselineLocation place;
        private final int repeat;

        /**
         * Creates the output.
         *
         * @param repeat the number of JVMs that measure CPU costs, or 0 for none
         */
        BaselineSaveOutput(
                CommandSession session,
                SweepExecution execution,
                BenchSuite suite,
                BenchOutput bench,
                BaselineLocation place,
                int repeat) {
            this.session = session;
            this.execution = execution;
            this.bench = bench;
            this.recorder = new BaselineRecorder(execution.plan(), suite);
            this.place = place;
            this.repeat = repeat;
        }

        @Override
        public void completed(SweepRun run) {
            bench.completed(run);
            recorder.completed(run);
        }

        @Override
        public void printHeading(PrintStream out) {
            bench.printHeading(out);
        }

        @Override
        public Summary summary(SweepResult result, double wallSeconds) {
            return bench.summary(result, wallSeconds);
        }

        @Override
        public void print(PrintStream out, SweepResult result, double wallSeconds) {
            bench.print(out, result, wallSeconds);
        }

        public void write(SweepResult result, PrintStream out) {
            bench.write(result, out);
            if (!result.isComplete()) {
                return;
            }
            Costs costs = null;
            if (repeat > 0) {
                out.flush();
                List<Scenario> scenarios =
                        execution.plan().cells().stream().map(Cell::scenario).toList();
                costs = RepeatOption.measure(scenarios, execution.plan().seeds().at(0), repeat, session);
                out.println(String.format(
                        Locale.ROOT,
                        "costs        measured in %d JVMs; a step of the calibration load takes %.1f ns",
                        repeat,
                        costs.calibrationNanos()));
            }
            place.save(recorder.baseline(costs));
            out.println("baseline     " + place.text());
        }

        @Override
        public boolean isGood() {
            return bench.isGood();
        }

        @Override
        public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
            return bench.page(result, thresholds, wallSeconds, command);
        }

        @Override
        public Object toJson(SweepResult result, double wallSeconds) {
            return bench.toJson(result, wallSeconds);
        }

        @Override
        public CellColumns columns() {
            return bench.columns();
        }

        @Override
        public void saved(Path folder) {
            bench.saved(folder);
        }
    }
}
