package dev.lockstep.runner;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.FileNames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FitCells;
import dev.lockstep.threshold.ThresholdOutcome;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code run} command that repeats one run of a study.
 *
 * @param experiment the experiment of the catalog that executed the runs, or null if they are runs of their scenarios
 * @param directory where to save a scenario
 * @param prefix the start of that file's name
 */
public record RepeatCommand(@Nullable String experiment, Path directory, String prefix) {

    /** Returns the arguments. The scenario is saved, unless an experiment derives the run from it. */
    public Arguments arguments(Cell cell, long seed, Thresholds thresholds) {
        Arguments run = experiment == null
                ? Arguments.run(save(cell), List.of(), seed, false)
                : Arguments.run(experiment, FitCells.standaloneAssignments(cell), seed, true);
        List<String> bounds = thresholds.outcomes().stream()
                .map(ThresholdOutcome::threshold)
                .filter(threshold -> canEvaluate(threshold, cell.scenario()))
                .toList();
        return run.withEach(
                        "--measure",
                        MetricSelection.of(cell.scenario()).constants().values())
                .withEach("--threshold", bounds);
    }

    /** The command lacks the metrics that only a study measures, and those from Java that are not constants. */
    private static boolean canEvaluate(String threshold, Scenario scenario) {
        MetricRegistry metrics = MetricRegistry.of(scenario);
        MetricSelection own = MetricSelection.of(scenario);
        return Thresholds.problems(List.of(threshold), metrics).isEmpty()
                && Thresholds.parse(List.of(threshold), metrics).metrics().stream()
                        .allMatch(name -> !own.adds(name) || own.constants().containsKey(name));
    }

    private Path save(Cell cell) {
        Scenario scenario = cell.scenario();
        Path file = directory.resolve(
                FileNames.of(prefix, scenario.name(), "-" + cell.scenarioHash().substring(0, 8) + ".yaml"));
        AtomicFiles.write(file, scenario.toYaml());
        return file;
    }
}
