package dev.lockstep.sweep;

import dev.lockstep.control.ControllerSource;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.ProtocolCost;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.ClassHashes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Detects changes to the user's code that no hash shows, by repeating a sample of the stored runs: the function of an added metric, an
 * experiment, a controller that was passed to the Java API, or a file outside the class path that the classes under test read.
 * An edit that affects only other runs is missed.
 */
final class CodeEdits {
    private static final double MAX_COST_DRIFT = 0.01;

    /** With one seed per cell, a run of every cell would repeat the whole sweep. */
    private static final int MAX_SAMPLED_CELLS = 5;

    private CodeEdits() {}

    /**
     * Repeats the first stored run of a few cells, evenly spaced, if they run code of the user's.
     *
     * @throws InvalidInputException if a run now has another fingerprint or verdict
     */
    static void requireSameRuns(Path directory, SweepExecution execution) {
        SweepPlan plan = execution.plan();
        if (execution.isReal() || !runsUsersCode(plan)) {
            return;
        }
        Map<Integer, Stored> stored = firstResults(directory, plan, plan.cells().size(), Stored::of);
        List<Integer> indexes = List.copyOf(stored.keySet());
        int count = Math.min(MAX_SAMPLED_CELLS, indexes.size());
        List<Integer> sample = IntStream.range(0, count)
                .mapToObj(i -> indexes.get(i * (indexes.size() - 1) / Math.max(1, count - 1)))
                .toList();
        execution.sample(sample, run -> {
            RunResult now = run.result();
            if (!new Stored(now.fingerprint(), now.held()).equals(stored.get(run.index()))) {
                throw new InvalidInputException("--resume requires the same system as in " + directory + ", but "
                        + run.cell().text() + " with seed " + now.seed()
                        + " no longer repeats: its code or a file that it reads has changed, or it is"
                        + " nondeterministic. Start the sweep in a new directory");
            }
        });
    }

    private static boolean runsUsersCode(SweepPlan plan) {
        List<Scenario> scenarios = plan.cells().stream().map(Cell::scenario).toList();
        return ClassHashes.of(scenarios) != null
                || scenarios.stream()
                        .flatMap(scenario -> ControllerSource.allIn(scenario.controllers()))
                        .anyMatch(ControllerSource::isInProcess)
                || Optional.ofNullable(plan.choice().experiment())
                        .flatMap(Catalog::named)
                        .filter(entry -> !Catalog.isBuiltIn(entry))
                        .isPresent();
    }

    private record Stored(String fingerprint, boolean held) {

        static Stored of(JsonNode result) {
            return new Stored(
                    JsonNodes.text(result.path("fingerprint")),
                    result.path("violations").isEmpty());
        }
    }

    /**
     * Repeats the first stored run of each cell, in at most {@code maxCells} cells.
     *
     * @throws InvalidInputException if an added metric now has another value
     */
    static void requireSameMetrics(Path directory, SweepExecution execution, int maxCells) {
        List<StoredMetric> metrics = execution.plan().addedMetrics();
        if (metrics.isEmpty()) {
            return;
        }
        Map<Integer, JsonNode> stored =
                firstResults(directory, execution.plan(), maxCells, result -> result.path("measures"));
        execution.sample(stored.keySet(), run -> {
            JsonNode before = Objects.requireNonNull(stored.get(run.index()));
            for (StoredMetric metric : metrics) {
                JsonNode saved = before.path(metric.name());
                Number value = run.result().measures().get(metric.name());
                String was = saved.isMissingNode() ? "absent" : Double.toString(saved.asDouble(0));
                String now = value == null ? "absent" : Double.toString(value.doubleValue());
                if (!was.equals(now) && !isNearlySameCost(metric, saved, value)) {
                    throw new InvalidInputException(
                            "metric=" + metric.name() + " has changed since it was saved in " + directory + ": in "
                                    + run.cell().text() + " with seed "
                                    + run.result().seed() + " it was " + was + ", and is now " + now
                                    + ". Add revised(" + (metric.revision() + 1) + ") to measure the saved runs again");
                }
            }
        });
    }

    /** Another update of the JDK may allocate slightly more or less. */
    private static boolean isNearlySameCost(StoredMetric metric, JsonNode saved, @Nullable Number now) {
        return ProtocolCost.named(metric.name()).isPresent()
                && now != null
                && Math.abs(now.doubleValue() - saved.asDouble(0)) <= MAX_COST_DRIFT * saved.asDouble(0);
    }

    /** Returns a part of the first stored result of each cell, by the index of its run. */
    private static <T> Map<Integer, T> firstResults(
            Path directory, SweepPlan plan, int maxCells, Function<JsonNode, T> part) {
        Map<Integer, T> results = new TreeMap<>();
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
                    results.put(run, part.apply(row.path("result")));
                    run = plan.endOfCell(run);
                }
            }
        } catch (IOException | InvalidInputException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + e.getMessage(), e);
        }
        return results;
    }
}
