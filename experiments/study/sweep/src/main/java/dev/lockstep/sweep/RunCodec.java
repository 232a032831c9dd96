package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.measure.LatencyOverTime;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.migration.MissingCollections;
import dev.lockstep.store.migration.StoredVerdicts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the runs of a sweep to and from JSON in two forms. The short form, used in {@code runs.jsonl}, does not
 * depend on when or where the run executed. The full form preserves the entire result.
 */
final class RunCodec {

    private static final String RESULT = "result";
    private static final String WALL_SECONDS = "wallSeconds";
    private static final String CPU_SECONDS = "cpuSeconds";
    private static final String LATENCY_OVER_TIME = "latencyOverTime";
    private static final String CLUSTER_OVER_TIME = "clusterOverTime";
    private static final LatencyOverTime UNKNOWN = new LatencyOverTime(1, List.of());

    private final SweepPlan plan;
    private final String storedDescription;

    private final KnownHashes known;

    RunCodec(SweepPlan plan) {
        this(plan, "", new KnownHashes(false));
    }

    RunCodec(SweepPlan plan, String storedDescription, KnownHashes known) {
        this.known = known;
        this.plan = plan;
        this.storedDescription = storedDescription;
    }

    /** Returns the short form of a run. */
    ObjectNode row(SweepRun run, String version) {
        LockstepMapper json = LockstepMapper.json();
        Map<String, @Nullable Object> provenance = new LinkedHashMap<>();
        provenance.put("lockstepVersion", version);
        provenance.put("scenario", plan.name());
        provenance.put("cell", run.cell().index());
        provenance.put("parameters", run.cell().parameters());
        provenance.put("seed", run.result().seed());
        provenance.put("scenarioHash", run.cell().scenarioHash());
        provenance.put("faults", run.faults());
        List<String> notes = run.cell().scenario().notes();
        if (!notes.isEmpty()) {
            provenance.put("notes", notes);
        }
        ObjectNode object = (ObjectNode) json.toTree(provenance);
        return object.set(RESULT, shortForm(run.result()));
    }

    private static ObjectNode shortForm(RunResult whole) {
        ObjectNode result = (ObjectNode) LockstepMapper.json().toTree(whole);
        // These are nondeterministic, so they go to timing.csv.
        result.remove(List.of(WALL_SECONDS, CPU_SECONDS));
        // Each is about as large as all other fields together, and is only charted for single runs.
        result.remove(List.of(LATENCY_OVER_TIME, CLUSTER_OVER_TIME));
        return result;
    }

    /** Returns the full form of a run. */
    static String write(SweepRun run) {
        Map<String, @Nullable Object> full = new LinkedHashMap<>();
        full.put("run", run.index());
        full.put("scenarioHash", run.cell().scenarioHash());
        full.put("worker", run.worker());
        full.put("faults", run.faults());
        full.put("capsule", run.capsule());
        full.put(RESULT, run.result());
        return LockstepMapper.json().write(full);
    }

    /**
     * Parses the full form of a run.
     *
     * @throws InvalidInputException if the text is truncated or the run is not in the plan
     */
    SweepRun read(String text) {
        return read(LockstepMapper.json().readTree(text));
    }

    /** Like {@link #read(String)}, for JSON that has already been parsed. */
    SweepRun read(JsonNode full) {
        int index = full.path("run").asInt(-1);
        if (index < 0 || index >= plan.runs()) {
            throw new InvalidInputException("run=" + index + " must be a run of this sweep");
        }
        JsonNode capsule = full.path("capsule");
        return run(
                index,
                full,
                (ObjectNode) full.get(RESULT),
                capsule.isObject() ? Capsule.read("run=" + index, capsule) : null,
                full.path("worker").asInt(0));
    }

    /**
     * Reads the short form of a run.
     *
     * @param index the expected index of the run
     * @param capsule the run's reproduction file, or null
     * @param timing the wall-clock seconds, CPU seconds and worker, in that order
     * @throws InvalidInputException if the object is incomplete or describes a different run
     */
    SweepRun read(int index, JsonNode object, @Nullable Capsule capsule, double[] timing) {

        if (!(object.get(RESULT) instanceof ObjectNode result)) {
            throw new InvalidInputException("run " + index + " has no result");
        }
        result.put(WALL_SECONDS, timing[0]);
        result.put(CPU_SECONDS, timing[1]);
        result.set(LATENCY_OVER_TIME, LockstepMapper.json().toTree(UNKNOWN));
        return run(index, object, result, capsule, (int) timing[2]);
    }

    private SweepRun run(int index, JsonNode object, ObjectNode result, @Nullable Capsule capsule, int worker) {
        Cell cell = plan.cellOf(index);
        MissingCollections.addTo(result, RunResult.class);
        StoredVerdicts.typeResult(result, Expectations.of(cell.scenario().checks()));
        Class<?> actions = Protocols.named(cell.scenario().protocol()).actions();
        RunResult ended = LockstepMapper.json().bind(result, RunResult.class, AdministrativeAction.class, actions);
        if (ended.seed() != plan.seedOf(index) || !isSameScenario(index, ended, object)) {
            throw new InvalidInputException("run " + index + " must be " + cell.text() + " with seed "
                    + plan.seedOf(index) + ", but was recorded with another scenario or seed" + otherRelease(object));
        }
        FaultPlan faults = LockstepMapper.json().bind(object.get("faults"), FaultPlan.class);
        return new SweepRun(index, cell, ended, faults, ended.held() ? null : capsule, worker);
    }

    private static String otherRelease(JsonNode row) {
        String version = JsonNodes.text(row.path("lockstepVersion"));
        return version.isEmpty() || version.equals(LockstepVersion.current())
                ? ""
                : ", or lockstep " + version + " simulated it differently: use one release for all runs of a sweep";
    }

    /**
     * Returns whether a stored row belongs to the scenario of its cell. The hash covers the description and every
     * field, so it can change even if the behavior does not. Unless the stored description explains a mismatch, one run
     * of the cell is repeated and must reproduce the stored fingerprint and verdict. After an edit,
     * every run must reproduce its whole result.
     */
    private boolean isSameScenario(int index, RunResult stored, JsonNode row) {
        Cell cell = plan.cellOf(index);
        String hash = JsonNodes.text(row.path("scenarioHash"));
        if (hash.equals(cell.scenarioHash()) || known.covers(cell, row)) {
            return true;
        }
        Cell asStored = Cell.of(
                cell.index(),
                cell.parameters(),
                cell.scenario().toBuilder().description(storedDescription).build());
        if (!hash.equals(asStored.scenarioHash())) {
            RunResult again = repeat(index, stored);
            if (known.isEdited(cell, row)) {
                // an edit, such as a shorter deadline, may show with only some seeds
                LockstepMapper json = LockstepMapper.json();
                return json.readTree(json.write(shortForm(again))).equals(json.readTree(json.write(shortForm(stored))));
            } else if (!again.fingerprint().equals(stored.fingerprint()) || again.held() != stored.held()) {
                return false;
            }
        }
        known.add(cell, hash);
        return true;
    }

    private RunResult repeat(int index, RunResult stored) {
        return RunExecutor.of(plan)
                .carryOut(index, plan.cellOf(index), stored.seed(), 0, ProgressListener.NONE)
                .result();
    }
}
