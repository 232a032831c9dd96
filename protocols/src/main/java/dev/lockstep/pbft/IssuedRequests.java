package dev.lockstep.pbft;

import dev.lockstep.node.Internal;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks, per lane, the requests issued by clients and recovering replicas, and their results. A batch is counted once,
 * when the first replica executes it. Several invariants share an instance, so an event that is passed in repeatedly is
 * processed only once.
 */
@Internal
public final class IssuedRequests {

    private final Cluster cluster;
    private final @Nullable LaneRecord[][] lanes;
    private final BitSet byzantine = new BitSet();
    private long executedUpTo;
    private @Nullable PbftEvent latest;
    private @Nullable Request neverIssued;
    private @Nullable Request repeated;
    private @Nullable Request contradicted;

    public IssuedRequests(Cluster cluster) {
        this.cluster = cluster;
        lanes = new LaneRecord[cluster.size()][0];
    }

    /** Marks a node as Byzantine. Any request in its name is then considered valid. */
    public void markByzantine(int node) {
        byzantine.set(node);
    }

    /** Marks a previously Byzantine replica as correct. */
    public void markCorrect(int node) {
        byzantine.clear(node);
    }

    /** Processes an event emitted by the given node. */
    @SuppressWarnings("ReferenceEquality")
    public void observe(int node, PbftEvent event) {
        if (event == latest) {
            return;
        }
        latest = event;
        if (event instanceof PbftEvent.Executed executed) {
            if (executed.sequence() > executedUpTo) {
                executedUpTo = executed.sequence();
                for (int i = 0; i < executed.batch().size(); i++) {
                    if (executed.outcome(i) != 0) {
                        executed(executed.batch().request(i), executed.outcome(i));
                    }
                }
            }
        } else if (event instanceof PbftEvent.Asked issued) {
            LaneRecord lane = lane(node, issued.lane());
            if (lane.find(issued.timestamp()) == null) {
                lane.issued.add(new IssuedRequest(issued.timestamp(), issued.digest()));
            }
        }
    }

    /** Returns an executed request that its client never issued, or null. */
    @Nullable
    public Request neverIssued() {
        return neverIssued;
    }

    /** Returns a request that was executed twice or after a later request of its lane, or null. */
    @Nullable
    public Request repeated() {
        return repeated;
    }

    /** Returns a request whose result differs from the one its client had already accepted, or null. */
    @Nullable
    public Request contradicted() {
        return contradicted;
    }

    /** Returns whether a replica has executed this request or a later one of its lane. */
    public boolean isExecuted(int client, int laneNumber, long timestamp) {
        return lane(client, laneNumber).executed >= timestamp;
    }

    /** Returns the highest sequence number executed by any replica. */
    public long executedUpTo() {
        return executedUpTo;
    }

    /**
     * Records the result that a client accepted, and returns whether it is consistent with the execution so far. A
     * result accepted from tentative replies may precede the commit; it is then compared when the request commits.
     */
    public boolean recordReply(int client, int laneNumber, long timestamp, long outcome) {
        IssuedRequest request = lane(client, laneNumber).find(timestamp);
        if (request == null) {
            return false;
        }
        request.acceptedOutcome = outcome;
        return request.outcome == 0 || request.outcome == outcome;
    }

    private void executed(Request request, long outcome) {
        if (request.client() < 0 || request.client() >= cluster.size()) {
            neverIssued = request;
            return;
        }
        LaneRecord lane = lane(request.client(), request.lane());
        if (request.timestamp() <= lane.executed) {
            repeated = request;
            return;
        }
        lane.executed = request.timestamp();
        if (byzantine.get(request.client())) {
            return;
        }
        IssuedRequest first = lane.issued.peek();
        while (first != null && first.timestamp < request.timestamp()) {
            lane.issued.remove();
            first = lane.issued.peek();
        }
        if (first == null || first.timestamp != request.timestamp() || first.digest != request.digest()) {
            neverIssued = request;
        } else {
            first.outcome = outcome;
            if (first.acceptedOutcome != 0 && first.acceptedOutcome != outcome) {
                contradicted = request;
            }
        }
    }

    private LaneRecord lane(int client, int number) {
        @Nullable LaneRecord[] clientLanes = lanes[client];
        if (number >= clientLanes.length) {
            clientLanes = Arrays.copyOf(clientLanes, Math.max(number + 1, 2 * clientLanes.length));
            lanes[client] = clientLanes;
        }
        LaneRecord lane = clientLanes[number];
        if (lane == null) {
            lane = new LaneRecord();
            clientLanes[number] = lane;
        }
        return lane;
    }

    /** The requests of a lane in timestamp order, starting with the last executed one. */
    private static final class LaneRecord {

        private final ArrayDeque<IssuedRequest> issued = new ArrayDeque<>(2);
        private long executed = -1;

        private @Nullable IssuedRequest find(long timestamp) {
            IssuedRequest last = issued.peekLast();
            if (last != null && last.timestamp == timestamp) {
                return last;
            }
            for (IssuedRequest request : issued) {
                if (request.timestamp == timestamp) {
                    return request;
                }
            }
            return null;
        }
    }

    /**
     * An issued request, with the digests of its executed result and of the result its client accepted (0 until known).
     */
    private static final class IssuedRequest {

        private final long timestamp;
        private final long digest;
        private long outcome;
        private long acceptedOutcome;

        IssuedRequest(long timestamp, long digest) {
            this.timestamp = timestamp;
            this.digest = digest;
        }
    }
}
