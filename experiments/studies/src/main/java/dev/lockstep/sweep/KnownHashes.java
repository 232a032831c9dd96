package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The scenario hashes in stored rows that differ from those of their cells, but are known to mean the same scenarios. */
final class KnownHashes {

    private final @Nullable String trustedVersion;
    private final Set<List<Object>> verified = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> trustedByCell = new ConcurrentHashMap<>();

    /**
     * No hash is known yet.
     *
     * @param trustedVersion another release that wrote both the plan and its rows, which this release need not be able to
     *     reproduce; null if there is none
     */
    KnownHashes(@Nullable String trustedVersion) {
        this.trustedVersion = trustedVersion;
    }

    void add(Cell cell, String hash) {
        verified.add(List.of(cell.index(), hash));
    }

    /** Whether the hash of a row was verified, or the row is by the trusted release and agrees with the cell and its other rows. */
    boolean covers(Cell cell, JsonNode row) {
        String hash = row.path("scenarioHash").asText();
        if (verified.contains(List.of(cell.index(), hash))) {
            return true;
        }
        return row.path("lockstepVersion").asText().equals(trustedVersion)
                && row.path("cell").asInt(-1) == cell.index()
                && row.path("parameters").equals(LockstepMapper.json().toTree(cell.parameters()))
                && hash.equals(trustedByCell.computeIfAbsent(cell.index(), first -> hash));
    }
}
