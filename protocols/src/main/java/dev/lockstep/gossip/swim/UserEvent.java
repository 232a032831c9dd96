package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.Delivery;
import dev.lockstep.node.Derived;
import dev.lockstep.node.Payloads;
import org.jspecify.annotations.Nullable;

/**
 * A client write that members broadcast.
 *
 * @param item the id of the client's operation
 * @param time the Lamport time of the member that accepted it
 * @param payload the bytes, in the copy that a member on real threads remembers
 */
record UserEvent(
        long item, long time, int payloadBytes, @Derived byte @Nullable [] payload) implements Payloads.Holder {

    /** Approximate size of Serf's encoding without name and payload. */
    private static final int HEADER_BYTES = 32;

    /** The path by which a member received an event. */
    enum Source {
        CLIENT,
        GOSSIP,
        SYNC
    }

    /** A member delivered an event to its application. */
    record Delivered(long item, long lamportTime, Source source) implements Delivery {}

    UserEvent(long item, long time, int payloadBytes) {
        this(item, time, payloadBytes, null);
    }

    UserEvent withOwnPayload() {
        byte[] own = Payloads.allocate(payloadBytes);
        return own == null ? this : new UserEvent(item, time, payloadBytes, own);
    }

    @Override
    public final String toString() {
        return "UserEvent[item=" + item + ", time=" + time + ", payloadBytes=" + payloadBytes + "]";
    }

    int wireBytes() {
        return HEADER_BYTES + payloadBytes;
    }
}
