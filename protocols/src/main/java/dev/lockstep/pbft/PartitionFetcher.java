package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkBelow;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.StateMessage.Data;
import dev.lockstep.pbft.StateMessage.Fetch;
import dev.lockstep.pbft.StateMessage.MetaData;
import dev.lockstep.pbft.StateMessage.Refusal;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.statemachine.KeyValuePart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Transforms the local state into that of a target checkpoint by walking the partition tree (thesis §5.3.2). It fetches
 * the digests of the root's children, descends only into partitions that differ, and installs the pages it receives.
 * Each partition is verified against the digest from its parent, so any replica may supply it.
 *
 * <p>Installed pages are retained when the target changes, and are not fetched again if they still match.
 *
 * <p>Additive digests have one weakness: a Byzantine replica can report child digests that have the correct sum but
 * match no real partition, so no replica can supply them. If f + 1 replicas report a different digest for a partition,
 * at least one of them is correct, and the replica that supplied the parent is faulty. That replica is excluded, and
 * the traversal restarts.
 */
final class PartitionFetcher {

    /** The maximum number of fetches in flight. 64 pages saturate 20 Mbit/s at a round-trip time of 100 ms. */
    private static final int MAX_IN_FLIGHT = 64;

    private final Replica replica;
    private final FetchPeerSelector peers;
    private final FetchTimeoutEstimator timeout;
    /** The partitions still to be requested, in depth-first order to keep the queue short. */
    private final ArrayDeque<PendingFetch> waiting = new ArrayDeque<>();

    private final Map<PartId, PendingFetch> inFlight = new LinkedHashMap<>();
    /** The partitions reported as empty. They are cleared only at the end, because the report may be false. */
    private final List<PartId> toEmpty = new ArrayList<>();

    private ServiceState assembled;
    private long rootDigest;
    private int parts;
    private long bytes;
    private int invalidResponses;

    PartitionFetcher(Replica replica, ServiceState own) {
        this.replica = replica;
        assembled = own;
        peers = new FetchPeerSelector(replica.id, replica.quorums.replicas());
        timeout = new FetchTimeoutEstimator(replica.options.statusInterval().toNanos());
    }

    /** Sets the target checkpoint and restarts the traversal. */
    void setTarget(NodeContext context, Held checkpoint) {
        assembled = assembled.at(checkpoint.sequence());
        rootDigest = checkpoint.digest();
        peers.beginCheckpoint();
        restartAtRoot(context);
    }

    /** Returns the number of partitions fetched so far, over all targets. */
    int parts() {
        return parts;
    }

    /** Returns the total size of the messages that carried the fetched partitions. */
    long bytes() {
        return bytes;
    }

    /** Returns the number of responses that failed verification. */
    int invalidResponses() {
        return invalidResponses;
    }

    /** Returns whether no partition remains to be fetched. */
    boolean isComplete() {
        return waiting.isEmpty() && inFlight.isEmpty();
    }

    /** Returns the assembled state of the target checkpoint. */
    ServiceState complete() {
        ServiceState empty = assembled.emptied();
        for (PartId id : toEmpty) {
            StatePart emptyPart = empty.part(id);
            assembled = emptyPart == null ? assembled : assembled.with(emptyPart);
        }
        if (assembled.digest() != rootDigest) {
            throw new IllegalStateException(
                    "replica " + replica.id + " assembled a state that does not match " + assembled.sequence());
        }
        return assembled;
    }

    /** Returns whether f + 1 replicas, and so a correct one, have discarded the target or not yet reached it. */
    boolean isTargetUnavailable() {
        return peers.lacking() >= replica.quorums.weak();
    }

    /** Handles a response for the target checkpoint. */
    void onResponse(NodeContext context, int from, StateMessage response) {
        peers.responded(from);
        PendingFetch fetch = inFlight.get(response.part());
        if (fetch == null || peers.isFaulty(from)) {
            return;
        }
        if (verify(context, fetch, response)) {
            if (fetch.attempts == 1) {
                timeout.addSample(context.monotonicNanos() - fetch.sentNanos);
            }
            parts++;
            bytes += response.sizeBytes();
            inFlight.remove(fetch.id);
            install(from, fetch, response);
        } else if (from == fetch.peer) {
            onFailedFetch(context, fetch, response);
        }
        retryOverdue(context);
        if (!isComplete()) {
            timeout.setTimer(context);
        }
    }

    /** Retries overdue fetches at other replicas, and backs off the timeout. */
    void onTimeout(NodeContext context) {
        retryOverdue(context);
        timeout.backOff();
        if (inFlight.isEmpty() && !waiting.isEmpty()) {
            peers.resetAvoided();
            waiting.forEach(fetch -> fetch.rejectedBy.clear());
            sendQueued(context);
        }
        timeout.setTimer(context);
    }

    /** Requeues overdue fetches, and sends as many queued fetches as the window allows. */
    private void retryOverdue(NodeContext context) {
        long overdueNanos = context.monotonicNanos() - timeout.nanos();
        peers.avoidSilentSince(overdueNanos);
        Iterator<PendingFetch> oldestFirst = inFlight.values().iterator();
        while (oldestFirst.hasNext()) {
            PendingFetch fetch = oldestFirst.next();
            if (fetch.sentNanos <= overdueNanos || peers.isAvoided(fetch.peer)) {
                oldestFirst.remove();
                waiting.push(fetch);
            } else if (!peers.isAnyAvoided()) {
                break;
            }
        }
        sendQueued(context);
        if (!inFlight.isEmpty()) {
            checkBelow(
                    overdueNanos,
                    inFlight.values().iterator().next().sentNanos,
                    "no fetch is awaited beyond its timeout");
        }
    }

    private void restartAtRoot(NodeContext context) {
        waiting.clear();
        inFlight.clear();
        toEmpty.clear();
        waiting.push(new PendingFetch(PartId.ROOT, rootDigest, FetchPeerSelector.NO_PEER));
        sendQueued(context);
        timeout.setTimer(context);
    }

    private boolean verify(NodeContext context, PendingFetch fetch, StateMessage response) {
        if (response instanceof MetaData malformed && malformed.digests().length != KeyValuePart.CHILDREN) {
            return false;
        }
        if (response instanceof MetaData metaData) {
            context.charge(CpuWork.DIGEST, 1);
            return StatePart.digest(fetch.id, response.sequence(), metaData.digests()) == fetch.digest
                    && hasValidChildren(metaData);
        } else if (response instanceof Data data) {
            context.charge(CpuWork.DIGEST, 1);
            return data.content().digest(response.sequence()) == fetch.digest;
        }
        return false;
    }

    /** Returns whether every non-empty child in the metadata is a valid position in the tree. */
    private boolean hasValidChildren(MetaData metaData) {
        long[] digests = metaData.digests();
        for (int slot = 0; slot < digests.length; slot++) {
            if (digests[slot] != 0 && assembled.part(metaData.part().child(slot)) == null) {
                return false;
            }
        }
        return true;
    }

    private void install(int from, PendingFetch fetch, StateMessage response) {
        if (response instanceof MetaData metaData) {
            long[] digests = metaData.digests();
            for (int slot = digests.length - 1; slot >= 0; slot--) {
                enqueueIfDifferent(fetch.id.child(slot), digests[slot], from);
            }
        } else if (response instanceof Data data) {
            assembled = assembled.with(data.content());
        }
    }

    private void enqueueIfDifferent(PartId id, long digest, int digestSource) {
        StatePart own = assembled.part(id);
        if (own == null || own.digest(assembled.sequence()) == digest) {
            return;
        }
        if (digest == 0) {
            toEmpty.add(id);
        } else {
            waiting.push(new PendingFetch(id, digest, digestSource));
        }
    }

    /** Requeues a fetch that its peer rejected or answered incorrectly. */
    private void onFailedFetch(NodeContext context, PendingFetch fetch, StateMessage response) {
        requeue(fetch);
        if (!(response instanceof Refusal refusal)) {
            invalidResponses++;
            peers.avoid(fetch.peer);
        } else if (refusal.reason() == Refusal.Reason.NO_CHECKPOINT) {
            peers.lacks(fetch.peer);
        } else {
            fetch.rejectedBy.set(fetch.peer);
            if (fetch.digestSource != FetchPeerSelector.NO_PEER
                    && fetch.rejectedBy.cardinality() >= replica.quorums.weak()) {
                invalidResponses++;
                peers.exclude(fetch.digestSource);
                restartAtRoot(context);
            }
        }
    }

    private void requeue(PendingFetch fetch) {
        inFlight.remove(fetch.id);
        waiting.push(fetch);
    }

    private void sendQueued(NodeContext context) {
        Iterator<PendingFetch> left = waiting.iterator();
        while (left.hasNext() && inFlight.size() < MAX_IN_FLIGHT) {
            PendingFetch fetch = left.next();
            int peer = peers.next(fetch.rejectedBy, context.monotonicNanos());
            if (peer == FetchPeerSelector.NO_PEER && fetch.rejectedBy.isEmpty()) {
                return;
            } else if (peer != FetchPeerSelector.NO_PEER) {
                left.remove();
                sendFetch(context, fetch, peer);
            }
        }
    }

    private void sendFetch(NodeContext context, PendingFetch fetch, int peer) {
        checkBelow(inFlight.size(), MAX_IN_FLIGHT, "the parts in flight are bounded");
        fetch.peer = peer;
        fetch.attempts++;
        fetch.sentNanos = context.monotonicNanos();
        inFlight.put(fetch.id, fetch);
        Authenticator authenticator = replica.authentication.directForOne(context);
        context.send(peer, new Fetch(assembled.sequence(), fetch.id, fetch.digest, replica.id, authenticator));
    }

    /** A partition that has yet to be fetched. */
    private static final class PendingFetch {

        private final PartId id;
        private final long digest;
        /** The replica that supplied this partition's digest in the parent's metadata. */
        private final int digestSource;
        /** The replicas that reported a different digest for this partition. */
        private final BitSet rejectedBy = new BitSet();

        private int peer = FetchPeerSelector.NO_PEER;
        private long sentNanos;
        private int attempts;

        PendingFetch(PartId id, long digest, int digestSource) {
            this.id = id;
            this.digest = digest;
            this.digestSource = digestSource;
        }
    }
}
