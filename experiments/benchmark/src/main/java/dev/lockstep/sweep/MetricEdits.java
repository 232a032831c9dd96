package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.StoredMetric;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Detects that the function of an added metric has changed since runs were stored. An edit that affects only other seeds is missed. */
final class MetricEdits {

    private MetricEdits() {}

    /**
     * Repeats the first stored run of each cell, in at most {@code maxCells} cells.
     *
     * @throws InvalidInputException if an added metric now has another value
     */
    static void requireNone(Path directory, SweepExecution execution, int maxCells) {
        List<StoredMetric> metrics = execution.plan().addedMetrics();
        if (metrics.isEmpty()) {
            return;
        }
        Map<Integer, JsonNode> stored = firstResults(directory, execution.plan(), maxCells);
        execution.sample(stored.keySet(), run -> {
            JsonNode before = Objects.requireNonNull(stored.get(run.index()));
            for (StoredMetric metric : metrics) {
                JsonNode saved = before.path(metric.name());
                Number value = run.result().measures().get(metric.name());
                String was = saved.isMissingNode() ? "absent" : Double.toString(saved.asDouble());
                String now = value == null ? "absent" : Double.toString(value.doubleValue());
                if (!was.equals(now)) {
                    throw new InvalidInputException(
                            "metric=" + metric.name() + " has changed since it was saved in " + directory + ": in "
                                    + run.cell().text() + " with seed "
                                    + run.result().seed() + " it was " + was + ", and is now " + now
                                    + ". Add revised(" + (metric.revision() + 1) + ") to measure the saved runs again");
                }
            }
        });
    }

    /** Returns the stored metrics by the index of their run. */
    private static Map<Integer, JsonNode> firstResults(Path directory, SweepPlan plan, int maxCells) {
        Map<Integer, JsonNode> results = new TreeMap<>();
        Path file = directory.resolve(SweepFolder.RUNS_JSONL);
        int rows = LineFiles.count(file, plan.runs());
        if (rows == 0) {
            return results;
        }
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            int run = 0;
            for (int line = 0; line < rows && run < plan.runs() && results.size() < maxCells; line++) {
                JsonNode row = LockstepMapper.json().readTree(String.valueOf(lines.readLine()));
                if (row.path("cell").asInt(-1) == plan.cellOf(run).index()) {
                    results.put(run, row.at("/result/measures"));
                    run = plan.endOfCell(run);
                }
            }
        } catch (IOException | InvalidInputException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + e.getMessage(), e);
        }
        return results;
    }
}
