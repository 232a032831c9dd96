package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.Batch.Entry;
import dev.lockstep.pbft.Batch.Inline;
import dev.lockstep.pbft.Batch.Reference;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.Slot.Stage;
import dev.lockstep.pbft.TransferMessage.BatchData;
import dev.lockstep.pbft.TransferMessage.FetchBatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the missing requests of incomplete batches. Large requests arrive separately from their clients (thesis
 * §5.1.5), and batches chosen by a view change may have to be fetched from other replicas (OSDI'99 §4.4). A replica
 * prepares a batch only if it has all of its requests, so several correct replicas store every prepared batch.
 *
 * <p>The bodies of a batch can be far larger than its pre-prepare. A replica therefore fetches only those that it lacks, and gets
 * them in parts of at most {@code maxBytes}. A part has digests for all other requests, so the batch's digest verifies each part.
 */
final class BatchAssembly {

    private final Replica replica;
    private final RequestPool pool;
    /** The incomplete batches of the current view, by sequence number. There are usually few. */
    private final Map<Long, Missing> missing = new LinkedHashMap<>();

    /** The clients whose requests had to be fetched, and that have sent none to this replica since. */
    private final BitSet unheard = new BitSet(0);

    private int fetchCount;

    BatchAssembly(Replica replica, RequestPool pool) {
        this.replica = replica;
        this.pool = pool;
    }

    /** Records the possibly incomplete batch of a pre-prepare. */
    void expect(NodeContext context, Slot slot, Batch batch) {
        record(slot, batch, verify(context, batch));
    }

    private boolean verify(NodeContext context, Batch batch) {
        boolean authentic = true;
        for (int i = 0; i < batch.size(); i++) {
            if (batch.entries().get(i) instanceof Inline inline) {
                Request request = inline.request();
                authentic &= isInPool(request) || replica.authentication.accepts(context, request);
            }
        }
        return authentic;
    }

    private void record(Slot slot, Batch batch, boolean authentic) {
        if (authentic && batch.isComplete()) {
            slot.batch = batch;
            missing.remove(slot.sequence);
        } else {
            missing.put(slot.sequence, new Missing(batch, authentic));
        }
    }

    void heardFrom(int client) {
        if (client >= 0) {
            unheard.clear(client);
        }
    }

    /** Returns whether it is futile to wait for the clients' copies: they were lost during a restart, or a client cannot reach this replica. */
    boolean expectsNoCopies(Batch batch) {
        return replica.isCatchingUp
                || (!unheard.isEmpty()
                        && batch.entries().stream()
                                .anyMatch(entry -> entry instanceof Reference reference
                                        && reference.client() >= 0
                                        && unheard.get(reference.client())));
    }

    /** Returns the batch with all requests inlined if the pool holds them, and otherwise unchanged. */
    Batch inlineIfKnown(Batch batch) {
        return batch.isComplete() ? batch : Objects.requireNonNullElse(new Missing(batch, true).resolve(pool), batch);
    }

    /** Returns the slot's batch with all requests inlined, or null if any request is still missing. */
    @Nullable
    Batch complete(Slot slot) {
        Batch known = slot.batch;
        Missing part = missing.get(slot.sequence);
        if (known == null && part != null) {
            known = part.resolve(pool);
        }
        if (known == null) {
            known = slot.content(slot.digest);
        }
        if (known == null && part == null) {
            missing.put(slot.sequence, new Missing(null, true));
        }
        slot.batch = known;
        return known;
    }

    /**
     * Returns whether the slot's requests are known to be authentic. They are if this replica verified them, if f + 1
     * replicas (so at least one correct replica) sent prepares for them (thesis §5.1.5), or if a view change chose
     * them.
     */
    boolean isAuthentic(Slot slot, Quorums quorums) {
        Missing part = missing.get(slot.sequence);
        boolean found =
                part == null || part.authentic || slot.chosen || slot.prepares.count(slot.digest) >= quorums.weak();
        if (found) {
            missing.remove(slot.sequence);
        }
        return found;
    }

    /** Returns the slots that are still incomplete, for rechecking after a request arrives or a timer fires. */
    List<Slot> candidates() {
        List<Slot> slots = new ArrayList<>();
        for (Long sequence : new ArrayList<>(missing.keySet())) {
            Slot slot = replica.log.known(sequence);
            if (slot == null || slot.stage != Stage.INCOMPLETE) {
                missing.remove(sequence);
            } else {
                slots.add(slot);
            }
        }
        return slots;
    }

    boolean isMissingAny() {
        return !missing.isEmpty();
    }

    /** Requests each incomplete batch from another replica, choosing peers round-robin. */
    void fetchMissing(NodeContext context) {
        for (Slot slot : candidates()) {
            if (complete(slot) == null) {
                int others = replica.quorums.replicas() - 1;
                fetch(context, slot, (replica.id + 1 + fetchCount++ % others) % replica.quorums.replicas());
            }
        }
    }

    /** Requests what this replica lacks of a slot's batch from a peer. */
    void fetch(NodeContext context, Slot slot, int peer) {
        Missing known = missing.get(slot.sequence);
        List<Integer> positions = List.of();
        if (known != null && known.part != null) {
            // the pool holds a request only until the next one of its lane arrives
            Batch part = inlineKnown(known.part);
            missing.put(slot.sequence, new Missing(part, known.authentic));
            positions = IntStream.range(0, part.size())
                    .filter(position -> part.entries().get(position) instanceof Reference)
                    .boxed()
                    .toList();
        }
        Authenticator authenticator = replica.authentication.directForOne(context);
        context.send(peer, new FetchBatch(slot.sequence, slot.digest, positions, replica.id, authenticator));
    }

    /** Replies with the requested parts of a batch, if the log or the repair of gaps has it. */
    void onFetch(NodeContext context, int from, FetchBatch message, @Nullable GapRepair repair) {
        if (!replica.authentication.acceptsDirect(context, from, message)) {
            return;
        }
        Slot slot = replica.log.known(message.sequence());
        Batch content = slot == null ? null : slot.content(message.digest());
        if (content == null && repair != null) {
            content = repair.batchOf(message.sequence(), message.digest());
        }
        if (content != null) {
            for (Batch part :
                    content.parts(message::wants, replica.options.batching().maxBytes())) {
                Authenticator authenticator = replica.authentication.directForOne(context);
                context.send(from, new BatchData(message.sequence(), part, replica.id, authenticator));
            }
        }
    }

    /** Handles a part of a fetched batch. Returns the slot that was waiting for it, or null if there is none. */
    @Nullable
    Slot onData(NodeContext context, int from, BatchData message) {
        Slot slot = replica.log.known(message.sequence());
        Batch batch = message.batch();
        boolean awaited = slot != null
                && slot.stage == Stage.INCOMPLETE
                && slot.digest == batch.digest()
                && replica.authentication.acceptsDirect(context, from, message);
        if (!awaited || slot == null) {
            return null;
        }
        boolean authentic = verify(context, batch);
        Missing known = missing.get(slot.sequence);
        if (known == null || known.part == null || batch.isComplete()) {
            record(slot, batch, authentic);
        } else {
            record(slot, known.part.with(batch), authentic && known.authentic);
        }
        noteUnheard(batch);
        return slot;
    }

    private void noteUnheard(Batch fetched) {
        for (Entry entry : fetched.entries()) {
            if (entry instanceof Inline inline
                    && replica.lanes.contains(
                            inline.request().client(), inline.request().lane())
                    && !isInPool(inline.request())) {
                unheard.set(inline.request().client());
            }
        }
    }

    /** Returns the batch with those requests inlined that the pool holds. */
    private Batch inlineKnown(Batch batch) {
        List<Entry> entries = new ArrayList<>(batch.size());
        for (Entry entry : batch.entries()) {
            Request found = find(pool, entry);
            entries.add(found == null ? entry : new Inline(found));
        }
        return new Batch(entries);
    }

    private static @Nullable Request find(RequestPool pool, Entry entry) {
        return entry instanceof Reference reference
                ? pool.find(reference.client(), reference.lane(), reference.digest())
                : null;
    }

    /** Discards the incomplete batches of the previous view. */
    void beginView() {
        missing.clear();
    }

    private boolean isInPool(Request request) {
        return replica.lanes.contains(request.client(), request.lane())
                && pool.find(request.client(), request.lane(), request.digest()) != null;
    }

    /** The known part of a batch that cannot be accepted yet. */
    private static final class Missing {

        private final @Nullable Batch part;
        private final boolean authentic;

        /** Creates an entry; {@code part} is null if only the digest of the batch is known. */
        Missing(@Nullable Batch part, boolean authentic) {
            this.part = part;
            this.authentic = authentic;
        }

        /** Returns the complete batch if the pool holds every referenced request, or null otherwise. */
        @Nullable
        Batch resolve(RequestPool pool) {
            if (part == null) {
                return null;
            }
            List<Entry> entries = new ArrayList<>(part.size());
            for (Entry entry : part.entries()) {
                Request found = find(pool, entry);
                if (entry instanceof Reference && found == null) {
                    return null;
                }
                entries.add(found == null ? entry : new Inline(found));
            }
            return new Batch(entries);
        }
    }
}
