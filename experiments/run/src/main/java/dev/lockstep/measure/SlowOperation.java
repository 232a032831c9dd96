package dev.lockstep.measure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the slowest successful operations of a run.
 *
 * @param atSeconds the virtual time of the invocation
 * @param client the node id of the client
 * @param kind the kind of operation
 * @param key the key, or null if the operation has none
 * @param latencyMillis the latency
 * @param phase the protocol phase that took longest, or null if the protocol reports no phases
 * @param phaseMillis the duration of that phase, or null if {@code phase} is null
 * @param faults the faults that were active during the operation
 */
public record SlowOperation(
        double atSeconds,
        int client,
        String kind,
        @Nullable String key,
        double latencyMillis,
        @Nullable String phase,
        @Nullable Double phaseMillis,
        List<String> faults) {

    public SlowOperation {
        faults = List.copyOf(faults);
    }

    /** Returns a copy with the given active faults. */
    public SlowOperation during(List<String> on) {
        return new SlowOperation(atSeconds, client, kind, key, latencyMillis, phase, phaseMillis, on);
    }
}
