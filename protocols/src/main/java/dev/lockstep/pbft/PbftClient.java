package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client node (OSDI'99 §4.1). Each lane acts as one client of the paper: it sends a request to the primary, waits for
 * enough matching replies, and retransmits to all replicas after a timeout. Retransmissions back off exponentially, so
 * that lagging replicas do not spend all their time on duplicate requests.
 */
final class PbftClient implements Node {

    private static final String TIMESTAMP = "timestamp";

    /** The number of timestamps reserved by one disk write. The clock advances by this much in a millisecond. */
    private static final long RESERVED = 1_000_000;

    private final int id;
    private final Quorums quorums;
    private final PbftOptions options;
    private final int replyQuorum;
    private final long retryNanos;
    private final long giveUpNanos;
    private final Key key;
    private final ViewEstimate view;
    private final ReplierSelector repliers;
    private final List<OutstandingRequest> lanes = new ArrayList<>();
    private final ArrayDeque<OutstandingRequest> free = new ArrayDeque<>();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /** The pending retry timeouts. All have the same duration, so insertion order is also expiry order. */
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();

    private long lastTimestamp;
    private long reservedUpTo;
    private boolean timerSet;

    PbftClient(PbftOptions options, Cluster cluster, NodeContext context) {
        this.options = options;
        id = context.id();
        quorums = options.quorums(cluster.replicas());
        replyQuorum = options.replyQuorum(quorums);
        retryNanos = options.clients().retryTimeout().toNanos();
        giveUpNanos = options.clients().giveUpAfter().toNanos();
        key = Key.of(context);
        view = new ViewEstimate(quorums);
        repliers = new ReplierSelector(quorums.replicas());
    }

    /**
     * Chooses the initial timestamp, which must exceed all those used before a restart: replicas ignore a lower
     * timestamp, and answer an equal one with the cached reply of another operation. OSDI'99 §4.1 uses the time of day.
     * Because that clock can step backwards, the reservation on disk serves as a lower bound, or the monotonic clock if
     * the disk is empty.
     */
    @Override
    public void start(NodeContext context) {
        Long stored = context.storage().get(TIMESTAMP, Long.class);
        lastTimestamp = Math.max(context.clockNanos(), stored == null ? context.monotonicNanos() : stored + RESERVED);
        reserveTimestamps(context);
    }

    private long nextTimestamp(NodeContext context) {
        if (lastTimestamp == reservedUpTo) {
            reserveTimestamps(context);
        }
        checkBelow(lastTimestamp, reservedUpTo, "a timestamp is reserved on disk before it is used");
        return ++lastTimestamp;
    }

    private void reserveTimestamps(NodeContext context) {
        context.storage().put(TIMESTAMP, lastTimestamp, Long.BYTES);
        context.storage().force();
        reservedUpTo = lastTimestamp + RESERVED;
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof Reply reply) {
            onReply(context, from, reply);
        } else if (message instanceof Invoke invoke) {
            onInvoke(context, invoke);
        }
        checkState();
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        timerSet = false;
        long now = context.monotonicNanos();
        Sent oldest = oldestOutstanding();
        while (oldest != null && now - oldest.atNanos >= retryNanos) {
            sent.remove();
            retry(context, oldest.lane);
            oldest = oldestOutstanding();
        }
        setTimer(context);
        checkState();
    }

    private void checkState() {
        check(free.size() == lanes.size() || (timerSet && !sent.isEmpty()), "an outstanding request has a retry timer");
        check(free.isEmpty() || waiting.isEmpty(), "operations wait only while all lanes are busy");
        checkAtMost(lanes.size(), options.clients().lanes(), "a client has at most clients.lanes requests in flight");
    }

    private void onInvoke(NodeContext context, Invoke invoke) {
        OutstandingRequest lane = free.poll();
        if (lane == null && lanes.size() < options.clients().lanes()) {
            lane = new OutstandingRequest(lanes.size(), quorums.replicas());
            lanes.add(lane);
        }
        if (lane == null) {
            waiting.add(new Waiting(invoke, context.monotonicNanos()));
        } else {
            begin(context, lane, invoke, context.monotonicNanos());
        }
    }

    private void begin(NodeContext context, OutstandingRequest lane, Invoke invoke, long invokedNanos) {
        boolean readOnly =
                options.optimizations().readOnly() && invoke.operation().isReadOnly();
        lane.begin(invoke, invokedNanos, nextTimestamp(context), readOnly);
        sendRequest(context, lane, false);
    }

    /** Sends a lane's request to the primary, or to all replicas if it is large, read-only or a retransmission. */
    private void sendRequest(NodeContext context, OutstandingRequest lane, boolean isRetry) {
        lane.replier = isRetry ? Request.ALL : repliers.choose(lane.timestamp);
        Request request = request(lane, isRetry);
        context.emit(new PbftEvent.Asked(lane.number, lane.timestamp, request.digest()));
        boolean large = request.operation().sizeBytes() > options.batching().inlineBytes();
        if (isRetry || large || lane.readOnly) {
            for (int replica = 0; replica < quorums.replicas(); replica++) {
                context.send(replica, request);
            }
        } else {
            context.send(view.primary(), request);
        }
        sent.add(new Sent(lane, lane.timestamp, context.monotonicNanos()));
        setTimer(context);
    }

    /** Builds a lane's request. Retransmissions are signed, so that either all replicas can verify them or none can. */
    private Request request(OutstandingRequest lane, boolean isRetry) {
        long digest = Request.digest(id, lane.number, lane.timestamp, lane.operation(), lane.readOnly);
        Authenticator authenticator = isRetry || options.authentication() == PbftOptions.Authentication.SIGNATURES
                ? key.sign(digest)
                : key.codes(digest, quorums.replicas());
        return new Request(
                id, lane.number, lane.timestamp, lane.operation(), lane.readOnly, lane.replier, authenticator);
    }

    private void onReply(NodeContext context, int from, Reply reply) {
        Outcome outcome = reply.outcome();
        boolean isValid = reply.replica() == from
                && from >= 0
                && from < quorums.replicas()
                && (outcome == null || OutcomeDigest.of(outcome) == reply.resultDigest());
        if (!isValid) {
            return;
        }
        view.recordView(from, reply.view());
        repliers.replied(from);
        OutstandingRequest lane = reply.lane() >= 0 && reply.lane() < lanes.size() ? lanes.get(reply.lane()) : null;
        if (lane == null || !lane.isBusy() || lane.timestamp != reply.timestamp()) {
            return;
        }
        lane.addReply(reply);
        Outcome result = lane.result(reply, replyQuorum, quorums.quorum());
        if (result != null) {
            context.emit(lane.replyCertificate(reply));
            succeeded(context, lane, result);
        } else if (lane.readOnly && lane.replies == quorums.replicas()) {
            // the replies do not match, so fall back to an ordered request (thesis §5.1.3)
            reissueOrdered(context, lane);
        }
    }

    private void succeeded(NodeContext context, OutstandingRequest lane, Outcome outcome) {
        long operationId = lane.operationId();
        context.emit(new PbftEvent.Answered(operationId, lane.number, lane.timestamp, !lane.readOnly, outcome));
        context.emit(new ClientEvent.Succeeded(operationId, outcome));
        finish(context, lane);
    }

    private void finish(NodeContext context, OutstandingRequest lane) {
        lane.end();
        oldestOutstanding();
        Waiting next = waiting.poll();
        if (next == null) {
            free.push(lane);
        } else {
            begin(context, lane, next.invoke, next.sinceNanos);
        }
    }

    private void retry(NodeContext context, OutstandingRequest lane) {
        if (giveUpNanos > 0 && context.monotonicNanos() - lane.invokedNanos >= giveUpNanos) {
            context.emit(new ClientEvent.Abandoned(lane.operationId(), "no answer in time"));
            finish(context, lane);
        } else if (lane.readOnly) {
            reissueOrdered(context, lane);
        } else if (!lane.onTimeout()) {
            sent.add(new Sent(lane, lane.timestamp, context.monotonicNanos()));
        } else {
            context.emit(new PbftEvent.AskedAll(lane.number, lane.timestamp));
            if (lane.replier != Request.ALL && !lane.hasReply(lane.replier)) {
                repliers.failed(lane.replier);
            }
            lane.clearTentative();
            sendRequest(context, lane, true);
        }
    }

    /** Reissues a failed read-only request as an ordered request with a new timestamp. */
    private void reissueOrdered(NodeContext context, OutstandingRequest lane) {
        lane.beginOrdered(nextTimestamp(context));
        sendRequest(context, lane, false);
    }

    /** Drops completed requests from the head of the queue, and returns the oldest outstanding one, or null. */
    private @Nullable Sent oldestOutstanding() {
        Sent oldest = sent.peek();
        while (oldest != null && (!oldest.lane.isBusy() || oldest.lane.timestamp != oldest.timestamp)) {
            sent.remove();
            oldest = sent.peek();
        }
        return oldest;
    }

    private void setTimer(NodeContext context) {
        Sent oldest = sent.peek();
        if (oldest != null && !timerSet) {
            timerSet = true;
            context.setTimer(PbftTimer.RETRY, Math.max(0, oldest.atNanos + retryNanos - context.monotonicNanos()));
        }
    }

    /** An operation that is waiting for a free lane. */
    private record Waiting(Invoke invoke, long sinceNanos) {}

    /** A request and the start time of its current retry timeout. */
    private record Sent(OutstandingRequest lane, long timestamp, long atNanos) {}
}
