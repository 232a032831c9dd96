package dev.lockstep.gossip.rumor;

import dev.lockstep.node.Derived;
import dev.lockstep.node.Payloads;
import org.jspecify.annotations.Nullable;

/**
 * A rumor.
 *
 * @param id unique within the run: the operation id if a client published the rumor, negative if it was seeded
 * @param sizeBytes the payload size on the wire
 * @param payload the bytes, in the copy that a node on real threads spreads
 */
record Rumor(long id, int sizeBytes, @Derived byte @Nullable [] payload) implements Payloads.Holder {

    private static final int ID_BYTES = 8;

    Rumor(long id, int sizeBytes) {
        this(id, sizeBytes, null);
    }

    /** Returns a rumor that exists at the start of the run. */
    static Rumor seeded(int number, int sizeBytes) {
        return new Rumor(-1L - number, sizeBytes);
    }

    Rumor withOwnPayload() {
        byte[] own = Payloads.allocate(sizeBytes);
        return own == null ? this : new Rumor(id, sizeBytes, own);
    }

    @Override
    public int payloadBytes() {
        return sizeBytes;
    }

    @Override
    public final String toString() {
        return "Rumor[id=" + id + ", sizeBytes=" + sizeBytes + "]";
    }

    int wireBytes() {
        return ID_BYTES + sizeBytes;
    }
}
