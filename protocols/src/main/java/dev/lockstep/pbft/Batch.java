package dev.lockstep.pbft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The immutable sequence of requests ordered by one pre-prepare. The batch digest is computed from the request digests,
 * so it is the same whether requests are inlined or referenced.
 */
public final class Batch {

    /** The null request, which fills a gap in the sequence numbers after a view change (OSDI'99 §4.4). */
    public static final Batch NULL = new Batch(List.of());

    private final List<Entry> entries;
    private final long digest;
    private final int sizeBytes;
    private final boolean complete;

    /** Creates a batch from a copy of the given entries. */
    public Batch(List<Entry> entries) {
        this.entries = List.copyOf(entries);
        long hash = ContentHash.hash("pbft-batch");
        int size = 4;
        boolean all = true;
        for (Entry entry : this.entries) {
            hash = Mix.mix(hash, entry.digest());
            size += entry.sizeBytes();
            all &= entry instanceof Inline;
        }
        digest = hash;
        sizeBytes = size;
        complete = all;
    }

    /** One request in a batch, either inlined or referenced by digest. */
    public sealed interface Entry {

        /** Returns the digest of the request. */
        long digest();

        /** Returns the size on the wire. */
        int sizeBytes();
    }

    /** A request included in full. */
    public record Inline(Request request) implements Entry {

        @Override
        public long digest() {
            return request.digest();
        }

        @Override
        public int sizeBytes() {
            return request.sizeBytes();
        }
    }

    /**
     * A reference to a large request that the client multicast to all replicas (separate request transmission, thesis
     * §5.1.5).
     */
    public record Reference(int client, int lane, long digest) implements Entry {

        static Reference to(Request request) {
            return new Reference(request.client(), request.lane(), request.digest());
        }

        @Override
        public int sizeBytes() {
            return 8 + PbftMessage.DIGEST_BYTES;
        }
    }

    /** Returns the entries in execution order. */
    public List<Entry> entries() {
        return entries;
    }

    /** Returns the number of requests. */
    public int size() {
        return entries.size();
    }

    /** Returns whether every request is inlined. */
    public boolean isComplete() {
        return complete;
    }

    /**
     * Returns the request at the given position.
     *
     * @throws IllegalStateException if the batch holds only a reference to the request
     */
    public Request request(int position) {
        if (entries.get(position) instanceof Inline inline) {
            return inline.request();
        }
        throw new IllegalStateException("the body of request " + position + " of " + this + " is missing");
    }

    /** Returns the digest of the batch. */
    public long digest() {
        return digest;
    }

    /** Returns the size on the wire. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Returns what a pre-prepare carries for a request. */
    static Entry entryOf(Request request, int inlineBytes) {
        return request.operation().sizeBytes() > inlineBytes ? Reference.to(request) : new Inline(request);
    }

    /** Returns this batch in wire form, with references for operations larger than {@code inlineBytes}. */
    Batch withReferences(int inlineBytes) {
        List<Entry> sent = new ArrayList<>(entries.size());
        boolean same = true;
        for (Entry entry : entries) {
            Entry wire = entry instanceof Inline inline ? entryOf(inline.request(), inlineBytes) : entry;
            sent.add(wire);
            same &= wire.getClass() == entry.getClass();
        }
        return same ? this : new Batch(sent);
    }

    /** Divides the wanted bodies among copies of this complete batch. Each has at most {@code maxBytes} of them, or a single one. */
    List<Batch> parts(IntPredicate isWanted, int maxBytes) {
        List<Entry> references = entries.stream()
                .<Entry>map(entry -> entry instanceof Inline inline ? Reference.to(inline.request()) : entry)
                .toList();
        List<Batch> parts = new ArrayList<>();
        List<Entry> part = new ArrayList<>(references);
        long bytes = 0;
        for (int position = 0; position < size(); position++) {
            if (isWanted.test(position)) {
                Entry body = entries.get(position);
                if (bytes > 0 && bytes + body.sizeBytes() > maxBytes) {
                    parts.add(new Batch(part));
                    part = new ArrayList<>(references);
                    bytes = 0;
                }
                part.set(position, body);
                bytes += body.sizeBytes();
            }
        }
        parts.add(new Batch(part));
        return parts;
    }

    /** Returns this batch with the bodies that another part of it adds. */
    Batch with(Batch part) {
        List<Entry> merged = new ArrayList<>(entries);
        for (int position = 0; position < Math.min(size(), part.size()); position++) {
            if (merged.get(position) instanceof Reference && part.entries.get(position) instanceof Inline body) {
                merged.set(position, body);
            }
        }
        return new Batch(merged);
    }

    @Override
    public String toString() {
        return "batch of " + entries.size() + " requests";
    }
}
