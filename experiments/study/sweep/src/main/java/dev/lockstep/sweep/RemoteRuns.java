package dev.lockstep.sweep;

import com.google.common.base.Throwables;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.LockstepVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Executes the runs of a sweep in other JVMs. A request contains every input of its runs and a response contains every
 * result, both as text, so a request can be retried on another machine with the same outcome. Short runs of a cell are
 * batched, because the overhead of a request exceeds the cost of one such run.
 */
@Internal
public final class RemoteRuns implements RunExecutor {

    private static final String FAILURE = "failure";
    private static final String REJECTION = "rejection";

    /** The target duration of a request: long enough to amortize its overhead, short enough to stay responsive. */
    private static final double REQUEST_SECONDS = 0.5;

    private static final int MAX_RUNS = 100;

    private final RunPlace place;
    private final SweepPlan plan;
    private final RunCodec codec;
    private volatile double latestSeconds = REQUEST_SECONDS;

    RemoteRuns(RunPlace place, SweepPlan plan) {
        this.place = place;
        this.plan = plan;
        this.codec = new RunCodec(plan);
    }

    @Override
    public SweepRun carryOut(int index, Cell cell, long seed, int worker, ProgressListener progress) {
        return batch(List.of(index)).carryOut(index, cell, seed, worker, progress);
    }

    @Override
    public int batchSize() {
        return (int) Math.clamp(REQUEST_SECONDS / latestSeconds, 1, MAX_RUNS);
    }

    @Override
    public RunExecutor batch(List<Integer> indexes) {
        Map<Integer, String> responses = new TreeMap<>();
        return (index, cell, seed, worker, progress) -> {
            if (!responses.containsKey(index)) {
                List<Integer> expected = indexes.stream()
                        .filter(other -> other >= index && other < plan.endOfCell(index))
                        .toList();
                List<String> lines =
                        place.carryOut(request(expected, cell, worker)).lines().toList();
                for (int i = 0; i < lines.size(); i++) {
                    responses.put(expected.get(i), lines.get(i));
                }
            }
            return read(LockstepMapper.json().readTree(Objects.requireNonNull(responses.remove(index))));
        };
    }

    private SweepRun read(JsonNode response) {
        if (response.has(REJECTION)) {
            throw new InvalidInputException(JsonNodes.text(response.path(REJECTION)));
        }
        JsonNode failure = response.path(FAILURE);
        if (failure.isString()) {
            String trace = failure.stringValue(null);
            throw new IllegalStateException(
                    trace.lines().findFirst().orElse(""), new IllegalStateException("elsewhere: " + trace));
        }
        SweepRun run = codec.read(response);
        latestSeconds = run.result().wallSeconds();
        return run;
    }

    @Override
    public void stop() {
        place.stop();
    }

    private String request(List<Integer> indexes, Cell cell, int worker) {
        Map<String, @Nullable Object> request = new LinkedHashMap<>();
        request.put("lockstepVersion", LockstepVersion.current());
        request.put("runs", indexes);
        request.put("worker", worker);
        request.put("seeds", indexes.stream().map(plan::seedOf).toList());
        request.put("cell", cell.index());
        request.put("parameters", cell.parameters());
        request.put("scenarioHash", cell.scenarioHash());
        request.put("scenario", cell.scenario());
        request.put("metrics", MetricSelection.of(cell.scenario()).constants().values());
        request.put("inspectsMemory", MetricSelection.of(cell.scenario()).needsEveryInspection());
        request.put("experiment", plan.choice().experiment());
        return LockstepMapper.json().write(request);
    }

    /**
     * Executes a request on the calling thread and returns one line per run. If the runs take much longer than
     * expected, only a prefix of them is executed. An exception is returned as the last line instead of being thrown,
     * because a retry would fail in the same way.
     */
    public static String carryOut(String request) {
        StringJoiner lines = new StringJoiner("\n");
        try {
            JsonNode fields = LockstepMapper.json().readTree(request);
            requireVersion(JsonNodes.text(fields.path("lockstepVersion")));
            RunExecutor run = fields.path("experiment").isString()
                    ? new ExperimentRun(experiment(fields.path("experiment").stringValue(null)))
                    : SIMULATED;
            Cell cell = cell(fields);
            double seconds = 0;
            for (int i = 0; i < fields.path("runs").size() && seconds < 2 * REQUEST_SECONDS; i++) {
                SweepRun ended = run.carryOut(
                        fields.path("runs").path(i).intValue(0),
                        cell,
                        fields.path("seeds").path(i).longValue(0),
                        fields.path("worker").intValue(0),
                        ProgressListener.NONE);
                lines.add(RunCodec.write(ended));
                seconds += ended.result().wallSeconds();
            }
        } catch (RuntimeException | StackOverflowError e) {
            Throwable rejection = FailedCode.rejection(e);
            lines.add(LockstepMapper.json()
                    .write(
                            rejection == null
                                    ? Map.of(FAILURE, Throwables.getStackTraceAsString(e))
                                    : Map.of(REJECTION, String.valueOf(rejection.getMessage()))));
        }
        return lines.toString();
    }

    /** Rejects a request from a different release. */
    public static void requireVersion(String expected) {
        if (!expected.equals(LockstepVersion.current())) {
            throw new InvalidInputException("lockstepVersion=" + expected + " must be " + LockstepVersion.current()
                    + ", the version on this worker");
        }
    }

    private static CatalogEntry experiment(String name) {
        return Catalog.named(name)
                .orElseThrow(
                        () -> new InvalidInputException("experiment=" + name + " must be available on this worker"));
    }

    private static Cell cell(JsonNode fields) {
        Map<String, String> parameters = new LinkedHashMap<>();
        fields.path("parameters")
                .properties()
                .forEach(
                        field -> parameters.put(field.getKey(), field.getValue().stringValue(null)));
        MetricSelection metrics = MetricSelection.NONE.withSampledAmong(
                name -> fields.path("inspectsMemory").asBoolean(false));
        for (JsonNode constant : fields.path("metrics")) {
            metrics = MetricConstants.with(metrics, JsonNodes.text(constant));
        }
        return new Cell(
                fields.path("cell").intValue(0),
                parameters,
                metrics.applyTo(ScenarioTree.of(fields.path("scenario")).bind()),
                fields.path("scenarioHash").stringValue(null));
    }
}
