package dev.lockstep.comparison;

import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.settings.ExperimentParameters;
import dev.lockstep.store.StoredScenario;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One side of a {@link StoredComparison}.
 *
 * @param folder the sweep's directory
 * @param sweep the sweep's definition
 * @param sharedRate the default rate that its cells share, or null
 * @param stored its runs
 */
record StoredSide(Path folder, StoredSweep sweep, @Nullable DefaultRate sharedRate, List<StoredRun> stored) {

    /** The parameters that name a cell, but set no field of its scenario. */
    private static final List<String> LABELS = List.of(ArmGrid.ARM, ArmGrid.VARIANT, ScenarioTree.REVISION);

    /** The key by which runs are paired. */
    record Key(Map<String, String> parameters, long seed) {}

    static StoredSide read(Path folder) {
        StoredSweep sweep = StoredSweep.read(folder);
        return new StoredSide(folder, sweep, sweep.sharedRate(folder).orElse(null), sweep.readRuns(folder));
    }

    /** Returns the axis of a parameter, or null if the sweep did not set it. */
    @Nullable
    Axis axis(String path) {
        return sweep.axes().stream()
                .filter(axis -> axis.path().equals(path))
                .findFirst()
                .map(axis -> new Axis(path, List.copyOf(labels(axis).values())))
                .orElse(null);
    }

    /** Earlier releases stored the values of ignored settings. Their runs pair with those that have the current labels. */
    private Map<String, String> labels(Axis axis) {
        boolean hasPreset = sweep.scenario().has(Presets.PRESET)
                || sweep.axes().stream().anyMatch(other -> other.path().equals(Presets.PRESET));
        // Experiment stores an expanded preset, and its settings as JSON
        return hasPreset || axis.path().contains(".") || axis.values().get(0).startsWith("{")
                ? Redaction.labels(axis)
                : Maps.toMap(axis.values(), value -> value);
    }

    /** Returns the runs, keyed by seed and by the values of the given parameters. */
    Map<Key, StoredRun> runs(List<Axis> pairing) {
        Map<Key, StoredRun> runs = new LinkedHashMap<>();
        Map<String, Map<String, String>> labels = new LinkedHashMap<>();
        sweep.axes().forEach(axis -> labels.put(axis.path(), labels(axis)));
        for (StoredRun run : stored) {
            Map<String, String> parameters = new LinkedHashMap<>();
            run.parameters().forEach((path, value) -> {
                if (pairing.stream().anyMatch(axis -> axis.path().equals(path))) {
                    parameters.put(path, labels.getOrDefault(path, Map.of()).getOrDefault(value, value));
                }
            });
            runs.put(new Key(parameters, run.seed()), run);
        }
        return runs;
    }

    /** Returns the scenario of a run, with defaults filled in if its protocol is loaded. */
    JsonNode scenario(StoredRun run) {
        List<String> assignments = run.parameters().entrySet().stream()
                .filter(entry -> !LABELS.contains(entry.getKey()))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .filter(assignment -> !ExperimentParameters.isAssignment(assignment))
                .toList();
        ScenarioTree tree = sweep.base();
        try {
            tree = tree.with(assignments);
            return StoredScenario.of(
                    sharedRate == null ? tree.bind() : tree.bind().sharing(sharedRate));
        } catch (InvalidInputException notLoaded) {
            return tree.toJson();
        }
    }
}
