package dev.lockstep.sweep;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.store.LockstepVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** Stored scenario hashes that differ from the current hash of their cell but are known to denote the same scenario. */
final class KnownHashes {

    private final boolean trustsRows;
    private final boolean mayBeEdited;
    private final Set<List<Object>> verified = ConcurrentHashMap.newKeySet();

    /** The hash of the first trusted row, by its cell and version. */
    private final Map<List<Object>, String> trusted = new ConcurrentHashMap<>();

    /**
     * Creates an empty set.
     *
     * @param trustsRows whether other releases wrote both the plan and its rows, whose runs this release need not reproduce
     */
    KnownHashes(boolean trustsRows) {
        this(trustsRows, false);
    }

    private KnownHashes(boolean trustsRows, boolean mayBeEdited) {
        this.trustsRows = trustsRows;
        this.mayBeEdited = mayBeEdited;
    }

    /** Returns an empty set for a resumed sweep. Unlike a merge, it has its cells from the user's present input. */
    static KnownHashes ofResumedSweep() {
        return new KnownHashes(false, true);
    }

    /** Returns whether a row's other hash is due to an edit, because neither another release nor a moved class path explains it. */
    boolean isEdited(Cell cell, JsonNode row) {
        String version = JsonNodes.text(row.path("lockstepVersion"));
        return mayBeEdited
                && version.equals(LockstepVersion.current())
                && LockstepVersion.namesCommit(version)
                && ReplicaSettings.classPath(cell.scenario()).isEmpty();
    }

    void add(Cell cell, String hash) {
        verified.add(List.of(cell.index(), hash));
    }

    /**
     * Returns whether a row's hash has been verified, or the row is trusted and consistent with
     * its cell and the cell's other rows.
     */
    boolean covers(Cell cell, JsonNode row) {
        String hash = JsonNodes.text(row.path("scenarioHash"));
        if (verified.contains(List.of(cell.index(), hash))) {
            return true;
        }
        return trustsRows
                && row.path("cell").asInt(-1) == cell.index()
                && row.path("parameters").equals(LockstepMapper.json().toTree(cell.parameters()))
                && hash.equals(trusted.computeIfAbsent(
                        List.of(cell.index(), JsonNodes.text(row.path("lockstepVersion"))), first -> hash));
    }
}
