package dev.lockstep.experiment;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.page.Page;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepCollector;
import dev.lockstep.report.SweepLines;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.CommandForm;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of {@link Experiment#run}: tables, reports, the verdict of all checks, and estimates by cell. */
public final class ExperimentResult extends StudyResult<ExperimentResult> {

    private final Grid grid;
    private final SweepOutput output;
    private final SweepCollector collector;
    private final Thresholds thresholds;
    private final SweepResult sweep;
    private final @Nullable ArmComparison comparison;
    private final double wallSeconds;

    ExperimentResult(
            Grid grid,
            SweepOutput output,
            SweepCollector collector,
            Thresholds thresholds,
            SweepResult sweep,
            @Nullable ArmComparison comparison,
            double wallSeconds) {
        this.grid = grid;
        this.output = output;
        this.collector = collector;
        this.thresholds = thresholds;
        this.sweep = sweep;
        this.comparison = comparison;
        this.wallSeconds = wallSeconds;
    }

    // Compiled callers link to these methods with this return type, which the inherited ones lose by erasure.

    @Override
    public ExperimentResult print() {
        return super.print();
    }

    @Override
    public ExperimentResult print(PrintStream out) {
        return super.print(out);
    }

    @Override
    public ExperimentResult printSummary() {
        return super.printSummary();
    }

    @Override
    public ExperimentResult printSummary(PrintStream out) {
        return super.printSummary(out);
    }

    @Override
    public ExperimentResult report(Path file) {
        return super.report(file);
    }

    @Override
    public ExperimentResult report(String file) {
        return super.report(file);
    }

    /**
     * Asserts that every run was checked and met the thresholds, and that no check failed or remained undecided.
     *
     * @throws AssertionError with the cells, seeds and violations, and the command that replays the first failure
     */
    @Override
    public ExperimentResult assertPassed() {
        return super.assertPassed();
    }

    /** Returns the overall verdict of all checks in all runs. It does not include the thresholds. */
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

    @Override
    void printHeading(PrintStream out) {
        output.printHeading(out);
        SweepLines.differences(sweep.plan().cells().stream().map(Cell::scenario).toList())
                .forEach(out::println);
    }

    @Override
    Summary summary() {
        return collector.summary(sweep, wallSeconds, thresholds, Summary.linesOf(this::printReplay));
    }

    @Override
    void printDetails(PrintStream out) {
        collector.print(out, sweep, wallSeconds);
    }

    @Override
    Page page(String command) {
        return collector.page(sweep, thresholds, wallSeconds, command);
    }

    @Override
    int mainSections() {
        return comparison == null ? 2 : 3;
    }

    @Override
    Collection<Integer> runtimeRevisions() {
        return sweep.plan().runtimeRevisions();
    }

    @Override
    Optional<String> whyNotPassed() {
        List<String> reasons = new ArrayList<>();
        if (!sweep.isComplete()
                || sweep.checks().runs().passed()
                        < Math.max(sweep.runs(), sweep.checks().runs().total())) {
            reasons.add(findings());
        }
        if (!thresholds.areKept()) {
            reasons.add(text(new Summary().thresholds(thresholds)::print).strip());
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", reasons));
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

    FitSweep fits() {
        return collector.fits();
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
}
