package dev.lockstep.gossip.rumor;

import dev.lockstep.node.ContentHash;
import java.util.Arrays;

/** An immutable list of rumors sent in one message. */
final class RumorBatch {

    static final RumorBatch EMPTY = new RumorBatch(new Rumor[0]);

    private final Rumor[] rumors;

    /** Takes ownership of the array. */
    private RumorBatch(Rumor[] rumors) {
        this.rumors = rumors;
    }

    /** Returns a batch of the first {@code count} rumors. */
    static RumorBatch of(Rumor[] rumors, int count) {
        return count == 0 ? EMPTY : new RumorBatch(Arrays.copyOf(rumors, count));
    }

    static RumorBatch of(Rumor... rumors) {
        return of(rumors, rumors.length);
    }

    static RumorBatch only(Rumor rumor) {
        return new RumorBatch(new Rumor[] {rumor});
    }

    boolean contains(long id) {
        for (Rumor rumor : rumors) {
            if (rumor.id() == id) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this batch equals the first {@code count} rumors. */
    boolean consistsOf(Rumor[] others, int count) {
        return Arrays.equals(rumors, 0, rumors.length, others, 0, count);
    }

    int size() {
        return rumors.length;
    }

    boolean isEmpty() {
        return rumors.length == 0;
    }

    Rumor get(int position) {
        return rumors[position];
    }

    int wireBytes() {
        int bytes = 0;
        for (Rumor rumor : rumors) {
            bytes += rumor.wireBytes();
        }
        return bytes;
    }

    void addTo(ContentHash hash) {
        hash.add(rumors.length);
        for (Rumor rumor : rumors) {
            hash.add(rumor.id()).add(rumor.sizeBytes());
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RumorBatch batch && Arrays.equals(rumors, batch.rumors);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(rumors);
    }

    @Override
    public String toString() {
        return Arrays.toString(rumors);
    }
}
