package dev.lockstep.experiment;

import dev.lockstep.calibration.fit.CostFitter;
import dev.lockstep.calibration.fit.FitResult;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.data.InputFiles;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.study.calibration.FitReport;
import dev.lockstep.views.OutcomeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Delays and costs that were fitted to the benchmark results of a real cluster, as by {@code lockstep calibrate
 * --measurements}. To use them, {@link #write} the cost file and name it as a scenario's {@code costs}.
 */
public final class CostFit {

    private final FitResult result;

    private CostFit(Scenario system, Measurements measurements) {
        try (ConsoleProgress progress = new ConsoleProgress("calibrate").ticking()) {
            result = CostFitter.fit(system, measurements, progress, Thread.currentThread()::isInterrupted);
        }
    }

    /**
     * Fits the costs. The same input gives the same fit. After ten seconds, it reports its progress on standard error.
     *
     * @param system the protocol or preset, its options and its network; the size, workload and faults are ignored
     * @param measurements tables of results, or the output of benchmark tools
     * @throws IllegalArgumentException if a file is invalid, there are too few points, or the system cannot simulate one
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     * @throws RuntimeException if a check fails in a simulation
     */
    public static CostFit of(Scenario system, Path... measurements) {
        return new CostFit(system, Measurements.read(List.of(measurements), null));
    }

    /** Like {@link #of(Scenario, Path...)}, with the cluster size of the results that do not state one. */
    public static CostFit of(Scenario system, int members, Path... measurements) {
        return new CostFit(system, Measurements.read(List.of(measurements), members));
    }

    /** Returns whether the model misses the throughput of a fitted point by more than a factor of 1.3. */
    public boolean isPoor() {
        return result.isPoor();
    }

    /** Returns the median factor, at least 1, by which a fit to the other points misses the throughput of a point. */
    public double leaveOneOutError() {
        return Objects.requireNonNull(result.model().leaveOneOutError());
    }

    /** Returns the assumptions about the input, and the reasons to doubt a point or the model. */
    public List<String> warnings() {
        return result.warnings();
    }

    /**
     * Writes the cost file. A scenario can refer to it if its name ends in {@code .yaml}. An existing file with other content is first
     * copied to a directory {@code earlier-N} next to it.
     */
    public void write(Path file) {
        InputFiles.requireKeptByModel(file);
        EarlierResults.replace(file, result.costFile(), System.err::println);
    }

    /** Returns the report that the command prints. */
    @Override
    public String toString() {
        return StudyResult.text(stream -> OutcomeText.print(FitReport.of(result), stream));
    }
}
