package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.Delivery;

/**
 * A client's write, as members broadcast it.
 *
 * @param item the client's operation
 * @param time the Lamport time of the member that accepted it
 */
record UserEvent(long item, long time, int payloadBytes) {

    /** Approximate size of Serf's encoding without name and payload. */
    private static final int HEADER_BYTES = 32;

    /** Where a member got an event from. */
    enum Source {
        CLIENT,
        GOSSIP,
        SYNC
    }

    /** A member passed an event to its application. */
    record Delivered(long item, long lamportTime, Source source) implements Delivery {}

    int wireBytes() {
        return HEADER_BYTES + payloadBytes;
    }
}
