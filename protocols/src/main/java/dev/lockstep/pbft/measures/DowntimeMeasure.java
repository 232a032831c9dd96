package dev.lockstep.pbft.measures;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Measures the time without a working primary. An outage starts when the primary crashes or f + 1 replicas leave its
 * view. It ends when a batch commits in a later view, or in the same view after the primary restarts. An idle group
 * commits nothing, so it also ends when a view has begun, its primary and a quorum are up, and no operation is pending.
 * The time before a silent primary is suspected appears only in client metrics.
 */
public final class DowntimeMeasure implements Measure {

    private static final long NONE = -1;

    private final Quorums quorums;
    private final long[] requestedViews;
    private final BitSet crashed = new BitSet();
    private final BitSet waitingClients = new BitSet();
    private int[] pendingByClient = {};
    private long view;
    private long idleSinceNanos = NONE;
    private long downSinceNanos = NONE;
    private long nanos;
    private long longestNanos;

    public DowntimeMeasure(Quorums quorums) {
        this.quorums = quorums;
        requestedViews = new long[quorums.replicas()];
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                PbftEvent.ViewChangeStarted.class,
                PbftEvent.ViewEntered.class,
                PbftEvent.Committed.class,
                ClientEvent.class,
                NodeLifecycle.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        endIfIdleBefore(timeNanos);
        follow(timeNanos, node, event);
        idleSinceNanos = downSinceNanos != NONE && isIdle() ? timeNanos : NONE;
    }

    /** A client that gives up an operation and invokes the next at the same instant leaves no idle time. */
    private void endIfIdleBefore(long timeNanos) {
        if (idleSinceNanos != NONE && idleSinceNanos < timeNanos) {
            end(idleSinceNanos);
        }
    }

    private boolean isIdle() {
        return waitingClients.isEmpty() && isUp(view) && quorums.replicas() - crashed.cardinality() >= quorums.quorum();
    }

    private void follow(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof PbftEvent.Committed committed) {
            view = Math.max(view, committed.view());
            if (downSinceNanos != NONE && isUp(committed.view())) {
                end(timeNanos);
            }
        } else if (event instanceof ClientEvent) {
            addPending(node, event instanceof ClientEvent.Invoked ? 1 : -1);
        } else if (event instanceof PbftEvent.ViewEntered entered) {
            view = Math.max(view, entered.view());
            begin(timeNanos);
        } else if (event instanceof PbftEvent.ViewChangeStarted change) {
            requestedViews[node] = change.view();
            begin(timeNanos);
        } else if (event instanceof NodeLifecycle.Crashed && quorums.contains(node)) {
            crashed.set(node);
            begin(timeNanos);
        } else if (event instanceof NodeLifecycle.Started && quorums.contains(node)) {
            crashed.clear(node);
        } else if (event instanceof NodeLifecycle.Crashed && waitingClients.get(node)) {
            addPending(node, -pendingByClient[node]);
        }
    }

    private void addPending(int client, int operations) {
        pendingByClient =
                client < pendingByClient.length ? pendingByClient : Arrays.copyOf(pendingByClient, 2 * client + 1);
        pendingByClient[client] = Math.max(0, pendingByClient[client] + operations);
        waitingClients.set(client, pendingByClient[client] > 0);
    }

    /**
     * Returns whether a commit in the given view shows a working primary, rather than a batch that was already in
     * flight.
     */
    private boolean isUp(long committedView) {
        return committedView == view && !crashed.get(quorums.primary(view)) && !isViewAbandoned();
    }

    private boolean isViewAbandoned() {
        int count = 0;
        for (long later : requestedViews) {
            count += later > view ? 1 : 0;
        }
        return count >= quorums.weak();
    }

    private void begin(long timeNanos) {
        if (downSinceNanos == NONE && (crashed.get(quorums.primary(view)) || isViewAbandoned())) {
            downSinceNanos = timeNanos;
        }
    }

    private void end(long timeNanos) {
        nanos += timeNanos - downSinceNanos;
        longestNanos = Math.max(longestNanos, timeNanos - downSinceNanos);
        downSinceNanos = NONE;
    }

    @Override
    public void report(long endNanos, Report report) {
        boolean isOpen = downSinceNanos != NONE && idleSinceNanos == NONE;
        if (downSinceNanos != NONE) {
            end(idleSinceNanos == NONE ? endNanos : idleSinceNanos);
        }
        report.put("leaderlessSeconds", LowerBound.when(isOpen, nanos / NANOS_PER_SECOND));
        report.put("longestLeaderlessSeconds", LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND));
    }
}
