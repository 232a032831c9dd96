package dev.lockstep.recording;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * What it takes to repeat a stored run, in addition to its scenario and seed.
 *
 * @param isOfExperiment whether the scenario is the input of an experiment, which derived the run from it
 * @param runtimeRevision the revision that applied, also if the scenario sets none
 * @param plugIns the absolute paths that were given with {@code --with}
 * @param measures the constants of the metrics that the user added
 * @param files the size and modification time of each file that the scenario names, by absolute path
 */
@Internal
public record RunOrigin(
        boolean isOfExperiment,
        int runtimeRevision,
        List<String> plugIns,
        List<String> measures,
        Map<String, String> files) {

    static RunOrigin of(Scenario scenario, boolean isOfExperiment, List<String> plugIns) {
        Map<String, String> files = new TreeMap<>();
        addFiles(LockstepMapper.json().toTree(scenario), files);
        return new RunOrigin(
                isOfExperiment,
                RuntimeRevision.LATEST,
                plugIns,
                List.copyOf(MetricSelection.of(scenario).constants().values()),
                files);
    }

    /** Returns the files that were modified or deleted since the run. */
    public List<String> changedFiles() {
        return files.entrySet().stream()
                .filter(file -> !stamp(new File(file.getKey())).equals(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void addFiles(JsonNode node, Map<String, String> files) {
        if (node.isString()) {
            File file = new File(node.stringValue(null));
            if (file.isAbsolute() && file.isFile()) {
                files.put(node.stringValue(null), stamp(file));
            }
        }
        node.forEach(child -> addFiles(child, files));
    }

    private static String stamp(File file) {
        return file.length() + "@" + file.lastModified();
    }
}
