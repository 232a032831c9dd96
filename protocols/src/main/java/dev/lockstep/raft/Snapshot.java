package dev.lockstep.raft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.StoredState;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.ReplicatedState;

/**
 * A snapshot, which replaces all log entries up to an index (§7, Figure 12). This record is the sole definition of its
 * contents.
 *
 * @param lastIndex the last included index
 * @param lastTerm the last included term, for the consistency check of the next entry
 * @param configuration the configuration as of {@code lastIndex} (dissertation, chapter 5)
 * @param state the state machine and the client sessions as of {@code lastIndex}
 */
public record Snapshot(long lastIndex, long lastTerm, Configuration configuration, ReplicatedState state)
        implements StoredState {

    private static final long KIND = ContentHash.hash("snapshot");
    private static final int HEADER_BYTES = 16;

    /** Returns the size on the wire and on disk. */
    public long sizeBytes() {
        return HEADER_BYTES + configuration.sizeBytes() + state.sizeBytes();
    }

    @Internal
    @Override
    public long storedBytes() {
        return sizeBytes();
    }

    /** Returns the size in KiB, rounded up. This is the unit of CPU work for writing or reading a snapshot. */
    int kibibytes() {
        return Math.toIntExact((sizeBytes() + 1023) >> 10);
    }

    long contentHash() {
        long hash = Mix.mix(Mix.mix(KIND, lastIndex), lastTerm);
        return Mix.mix(Mix.mix(hash, configuration.contentHash()), state.hash());
    }
}
