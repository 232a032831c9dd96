package dev.lockstep.experiment;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.node.ContentHash;
import dev.lockstep.page.PageFile;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.Origin;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepCollector;
import dev.lockstep.report.SweepLines;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CommandForm;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of {@link Experiment#run}: tables, reports, the verdict of all checks, and estimates by cell. */
public final class ExperimentResult {

    private final Grid grid;
    private final SweepOutput output;
    private final SweepCollector collector;
    private final SweepResult sweep;
    private final @Nullable ArmComparison comparison;
    private final double wallSeconds;
    private final String caller = caller();

    private ExperimentResult(
            Grid grid,
            SweepOutput output,
            SweepCollector collector,
            SweepResult sweep,
            @Nullable ArmComparison comparison,
            double wallSeconds) {
        this.grid = grid;
        this.output = output;
        this.collector = collector;
        this.sweep = sweep;
        this.comparison = comparison;
        this.wallSeconds = wallSeconds;
    }

    static ExperimentResult run(
            Grid grid,
            SweepExecution execution,
            SweepOutput output,
            Supplier<Optional<ArmComparison>> differences,
            @Nullable Path directory) {
        SweepPlan plan = execution.plan();
        execution.reportingCost(System.err::println, false);
        Path capsules = directory == null ? capsuleDirectory(plan) : SweepFolder.capsules(directory.toAbsolutePath());
        SweepCollector collector = new SweepCollector(plan, output, capsules);
        long startNanos = System.nanoTime();
        SweepResult sweep = directory == null
                ? execution.run(collector::completed)
                : runSaving(execution, output, collector, directory);
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        // also for a caller that neither prints nor asserts
        CheckStatus status = sweep.checks().status();
        if (status == CheckStatus.FAILED || status == CheckStatus.UNDECIDED) {
            System.err.println("lockstep: " + CheckText.verdict(sweep.checks(), "runs") + " of " + plan.name()
                    + collector
                            .firstCapsule()
                            .map(capsule -> ", see " + capsule)
                            .orElse(""));
        }
        return new ExperimentResult(
                grid, output, collector, sweep, differences.get().orElse(null), wallSeconds);
    }

    private static SweepResult runSaving(
            SweepExecution execution, SweepOutput output, SweepCollector collector, Path directory) {
        try (SweepFolder files = SweepFolder.create(directory, execution.plan())) {
            SweepResult result = execution.run(run -> {
                collector.completed(run);
                files.completed(run);
            });
            files.finish(result, output.columns());
            return result;
        }
    }

    /** Named after the grid, so that experiments on scenarios of the same name do not overwrite each other's capsules. */
    private static Path capsuleDirectory(SweepPlan plan) {
        ContentHash grid = ContentHash.of("experiment");
        plan.cells().forEach(cell -> grid.add(cell.scenarioHash()));
        return Capsule.defaultDirectory().resolve(String.format(Locale.ROOT, "experiment-%08x", (int) grid.value()));
    }

    private static String caller() {
        List<Class<?>> own = List.of(Experiment.class, ExperimentResult.class);
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> !own.contains(frame.getDeclaringClass()))
                        .findFirst())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .orElse("the experiment");
    }

    /**
     * Prints what {@link #printSummary()} does, then the remaining tables and the outcome of each check, and the verdict again as the last line.
     */
    public ExperimentResult print() {
        return print(ConsoleText.standardOutput());
    }

    /** Like {@link #print()}, to this stream. */
    public ExperimentResult print(PrintStream out) {
        printHeading(out);
        summary().printBefore(details -> collector.print(details, sweep, wallSeconds), out);
        out.flush();
        return this;
    }

    /** Prints the verdict and the main results. After a failure, also prints its violation and the replay command. */
    public ExperimentResult printSummary() {
        return printSummary(ConsoleText.standardOutput());
    }

    /** Like {@link #printSummary()}, to this stream. */
    public ExperimentResult printSummary(PrintStream out) {
        printHeading(out);
        summary().print(out);
        out.flush();
        return this;
    }

    private Summary summary() {
        return collector.summary(sweep, wallSeconds, Thresholds.none(), Summary.linesOf(this::printReplay));
    }

    private void printHeading(PrintStream out) {
        output.printHeading(out);
        SweepLines.differences(sweep.plan().cells().stream().map(Cell::scenario).toList())
                .forEach(out::println);
    }

    /**
     * Writes a self-contained HTML page with charts, or Markdown.
     *
     * @throws IllegalArgumentException if the name ends in neither {@code .html} nor {@code .md}, or the file cannot be written
     */
    public ExperimentResult report(Path file) {
        PageFile.write(
                Origin.on(
                        collector.page(sweep, Thresholds.none(), wallSeconds, "# run the Java method " + caller),
                        sweep.plan().runtimeRevisions()),
                file);
        return this;
    }

    /** Like {@link #report(Path)}. */
    public ExperimentResult report(String file) {
        return report(Path.of(file));
    }

    /**
     * Asserts that every run was checked, and that no check failed or remained undecided.
     *
     * @throws AssertionError with the cells, seeds and violations, and the command that replays the first failure
     */
    public ExperimentResult assertPassed() {
        CheckSummary.Counts runs = sweep.checks().runs();
        if (runs.passed() < sweep.plan().runs()) {
            throw new AssertionError(findings());
        }
        return this;
    }

    /** Returns the overall verdict of all checks in all runs. */
    public CheckStatus status() {
        return sweep.checks().status();
    }

    /** Selects the cells in which a parameter has this value. */
    public CellSelection where(String parameter, Object value) {
        return all().where(parameter, value);
    }

    /** Selects the cells of an arm. */
    public CellSelection arm(String name) {
        return all().arm(name);
    }

    /** Returns every cell, in grid order. */
    public List<CellSelection> cells() {
        return all().cells();
    }

    /** Returns {@link CellSelection#estimate} for an experiment that has only one cell. */
    public Estimate estimate(Metric metric) {
        return all().estimate(metric);
    }

    /**
     * Returns all differences from the first arm or the control cell, with findings and caveats.
     *
     * @throws IllegalStateException if the experiment has neither arms nor a control
     */
    public ArmComparison comparison() {
        if (comparison == null) {
            throw new IllegalStateException("nothing was compared: call compareWith or control before run");
        }
        return comparison;
    }

    /**
     * Returns the underlying result, with its fingerprint and failed runs. Its estimates exclude failed runs without
     * throwing.
     */
    public SweepResult sweep() {
        return sweep;
    }

    /** Returns the output of {@link #print()}. */
    @Override
    public String toString() {
        return text(this::print);
    }

    /** Returns the verdict, the runs that did not pass, and the command that replays the first failure. */
    String findings() {
        return CheckText.verdict(sweep.checks(), "runs") + "\n"
                + text(out -> {
                    SweepLines.printFindings(sweep, out);
                    printReplay(out);
                });
    }

    Grid grid() {
        return grid;
    }

    private CellSelection all() {
        return new CellSelection(this, sweep.cells());
    }

    private void printReplay(PrintStream out) {
        collector.firstCapsule().ifPresent(capsule -> {
            Class<?> protocol = Protocols.named(
                            sweep.failures().get(0).cell().scenario().protocol())
                    .getClass();
            SweepLines.replay(capsule, arguments -> CommandForm.forProtocol(protocol, arguments))
                    .forEach(out::println);
        });
    }

    private static String text(Consumer<PrintStream> printer) {
        return String.join(System.lineSeparator(), Summary.linesOf(printer)).stripTrailing();
    }
}
