package dev.lockstep.report;

import dev.lockstep.data.ExtendedObject;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a {@link SweepOutput} what every sweep has, on the command line and in Java: a capsule for each failed run, the notes
 * of its runs, and the table of checks on the page.
 */
@Internal
public final class SweepCollector {

    private final SweepPlan plan;
    private final SweepOutput output;
    private final Path capsules;
    private final FitSweep fits;
    private final NoteCounts noteCounts = new NoteCounts();
    private final NoteReport notes = new NoteReport(noteCounts);
    private @Nullable Path firstCapsule;

    /**
     * Creates a collector that writes capsules to the directory {@code capsules}, which it creates at the first
     * failure.
     */
    public SweepCollector(FitSweep fits, SweepOutput output, Path capsules) {
        this.fits = fits;
        this.plan = fits.firstPlan();
        this.output = output;
        this.capsules = capsules;
    }

    /** Adds a run; runs arrive in grid order. */
    public void completed(SweepRun run) {
        output.completed(run);
        noteCounts.add(
                plan.axes().isEmpty() ? "" : run.cell().text(), run.cell().scenario(), run.result());
        saveCapsule(run, "cell-");
    }

    private void saveCapsule(SweepRun run, String prefix) {
        Capsule capsule = run.capsule();
        if (capsule != null) {
            Path file = capsule.write(capsules, prefix + run.cell().index());
            if (firstCapsule == null) {
                firstCapsule = file;
            }
        }
    }

    /** Adds a run, and evaluates it against the thresholds. */
    public void completed(SweepRun run, Thresholds thresholds) {
        completed(run);
        thresholds.addSimulated(
                run.cell().scenario(),
                run.result(),
                Map.of(),
                run.cell().text() + ", seed " + run.result().seed());
    }

    /** Adds a run under an alternative fit. Its checks, thresholds and notes count like those of the best fit. */
    public void completedAlternative(SweepRun run, Thresholds thresholds) {
        Cell cell = fits.cells().reported(run.cell());
        noteCounts.add(cell.text(), cell.scenario(), run.result());
        saveCapsule(run, "fit-");
        thresholds.addSimulated(
                cell.scenario(),
                run.result(),
                Map.of(),
                cell.text() + ", seed " + run.result().seed());
    }

    public FitSweep fits() {
        return fits;
    }

    /** Returns the line that announces the runs under alternative fits, if there are any. */
    public Optional<String> announcement(boolean isCommandLine) {
        String runs = (plan.choice().until() == null ? "" : "up to ") + ReportNumbers.counted(fits.runs(), "more run");
        return fits.runs() == 0 ? Optional.empty() : Optional.of(FitRangeReport.announcement(runs, isCommandLine));
    }

    /** Returns the capsule of the first failed run in grid order. */
    public Optional<Path> firstCapsule() {
        return Optional.ofNullable(firstCapsule);
    }

    /**
     * Returns what the output leads with.
     *
     * @param replay the lines that replay the first failure
     */
    public Summary summary(SweepResult result, double wallSeconds, Thresholds thresholds, List<String> replay) {
        return SweepLines.summary(result)
                .thresholds(thresholds)
                .findings(replay)
                .with(output.summary(result, wallSeconds))
                .with(fitReport(result).summary())
                .results(notes.lines())
                .results(List.of("fingerprint  " + result.fingerprint()));
    }

    /** Prints the result. */
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        notes.lines().forEach(out::println);
        output.print(out, result, wallSeconds);
    }

    /** Returns the result as a JSON-serializable value. */
    public Object toJson(SweepResult result, double wallSeconds) {
        Map<String, Object> fields = notes.fields();
        fields.putAll(fitReport(result).fields());
        return new ExtendedObject(output.toJson(result, wallSeconds), fields);
    }

    /** Returns the result as a page; {@code command} reproduces it. */
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        Page page = output.page(result, thresholds, wallSeconds, command);
        return SweepLines.withChecks(notes.on(fitReport(result).on(page, List.of())), result);
    }

    private FitRangeReport fitReport(SweepResult result) {
        List<String> metrics =
                fits.runs() > 0 && output instanceof GridOutput grid ? grid.shownMetrics(result) : List.of();
        return new FitRangeReport(
                plan.cells(),
                plan.varying(),
                metrics.stream()
                        .flatMap(metric -> result.cells().stream()
                                .filter(cell -> cell.runs() > 0)
                                .map(cell -> fits.range(cell, metric)))
                        .toList());
    }
}
