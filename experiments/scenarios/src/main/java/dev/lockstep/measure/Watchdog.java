package dev.lockstep.measure;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The check {@code progress}: while an operation is in flight, an event that counts as progress
 * ({@link ProtocolEvent#isProgress()}) occurs at least once per timeout. Operations of Byzantine clients do not count, nor does
 * time in which faults keep every client from reaching a quorum.
 *
 * <p>A run may end before the timeout expires, and replicas may make progress without serving any client. So the check is
 * undecided if no operation succeeded, or if the run ends in a stall.
 */
public final class Watchdog implements Invariant {

    /** Its name as a check. */
    @Internal
    public static final String NAME = "progress";

    /** A stall at the end of a run lasts at least this long, and this many mean intervals between successes. */
    private static final long MIN_STALL_NANOS = 1_000_000_000;

    private static final int MIN_STALL_INTERVALS = 10;
    private static final long NEVER = Long.MAX_VALUE;

    private final Cluster cluster;
    private final long timeoutNanos;
    private final long[] inFlight;
    private final BitSet byzantine = new BitSet();
    private long totalInFlight;
    private long waitingSinceNanos;

    private final int quorum;
    private final Reach reach;
    private boolean isReachable = true;
    private long reachChangedNanos;

    private long invoked;
    private long succeeded;
    private long firstInvokedNanos = NEVER;
    private long lastSuccessNanos;

    /** The span since the last success in which clients wanted a response. */
    private long unservedFromNanos = NEVER;

    private long unservedUntilNanos;

    /** A check for a protocol that needs no quorum, or does not state its size. */
    public Watchdog(Cluster cluster, Duration patience) {
        this(cluster, patience, 0);
    }

    /**
     * A check for one run.
     *
     * @param quorum the number of replicas required for progress; 0 if unknown
     */
    public Watchdog(Cluster cluster, Duration patience, int quorum) {
        this(cluster, patience, quorum, IntUnaryOperator.identity());
    }

    /**
     * A check for one of several groups.
     *
     * @param localId maps a node that a fault names to its id in the group, or to -1 if it belongs to another group
     */
    @Internal
    public Watchdog(Cluster group, Duration timeout, int quorum, IntUnaryOperator localId) {
        this.cluster = group;
        this.timeoutNanos = timeout.toNanos();
        this.inFlight = new long[group.clients()];
        this.quorum = quorum;
        this.reach = new Reach(group, localId);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        check(timeNanos);
        // tested by class: a failing test for an interface is a linear search
        if (event instanceof FaultEvent.Began || event instanceof FaultEvent.Ended) {
            followFault(timeNanos, (FaultEvent) event);
        }
        if (timeNanos != waitingSinceNanos && event.isProgress()) {
            waitingSinceNanos = timeNanos;
        }
        if (cluster.isClient(node) && !byzantine.get(node)) {
            followClient(timeNanos, node, event);
        }
    }

    @Override
    public void finish(long endNanos) {
        if (totalInFlight > 0) {
            unservedUntilNanos = endNanos;
        }
        check(endNanos);
    }

    @Override
    public Examined examined() {
        return Examined.of(invoked, "operations");
    }

    @Override
    public List<Undecided> undecided() {
        if (invoked == 0 || (succeeded > 0 && !endsInStall())) {
            return List.of();
        }
        String since = DurationText.formatNanos(isReachable ? unservedFromNanos : reachChangedNanos);
        return List.of(new Undecided(NAME, "the time from " + since + " on", totalInFlight, whyUnserved()));
    }

    private boolean endsInStall() {
        long meanIntervalNanos = (lastSuccessNanos - firstInvokedNanos) / succeeded;
        long stallNanos = Math.max(MIN_STALL_NANOS, MIN_STALL_INTERVALS * meanIntervalNanos);
        return unservedUntilNanos - unservedFromNanos > Math.min(stallNanos, timeoutNanos);
    }

    private String whyUnserved() {
        if (isReachable) {
            return succeeded == 0 ? "no operation succeeded" : "operations stopped succeeding before the run ended";
        }
        int connected = reach.most();
        return "no progress was possible: "
                + (connected >= quorum
                        ? "no client could reach a quorum"
                        : "at most " + connected + " of " + cluster.replicas()
                                + " replicas were up and heard each other, and it takes " + quorum);
    }

    private void followClient(long timeNanos, int node, ProtocolEvent event) {
        int client = node - cluster.replicas();
        if (event instanceof ClientEvent.Invoked) {
            if (totalInFlight == 0) {
                waitingSinceNanos = timeNanos;
            }
            invoked++;
            firstInvokedNanos = Math.min(firstInvokedNanos, timeNanos);
            unservedFromNanos = Math.min(unservedFromNanos, timeNanos);
            change(client, 1);
        } else if (event instanceof ClientEvent.Succeeded) {
            change(client, -1);
            succeeded++;
            lastSuccessNanos = timeNanos;
            unservedFromNanos = totalInFlight > 0 ? timeNanos : NEVER;
        } else if (event instanceof ClientEvent) {
            change(client, -1);
            unservedUntilNanos = timeNanos;
        } else if (event instanceof NodeLifecycle.Crashed) {
            change(client, -inFlight[client]);
        } else if (event instanceof NodeLifecycle.Compromised) {
            change(client, -inFlight[client]);
            byzantine.set(node);
        }
    }

    private void followFault(long timeNanos, FaultEvent event) {
        boolean needsQuorum = quorum > 1 || cluster.replicas() == 1;
        if (!needsQuorum || cluster.clients() == 0) {
            return;
        }
        if (event instanceof FaultEvent.Began) {
            reach.begin(event.fault());
        } else {
            reach.end(event.fault());
        }
        if (isReachable != reach.servesAClient(quorum)) {
            isReachable = !isReachable;
            reachChangedNanos = timeNanos;
        }
    }

    private void check(long timeNanos) {
        long sinceNanos = Math.max(waitingSinceNanos, reachChangedNanos);
        if (totalInFlight > 0 && isReachable && timeNanos - sinceNanos > timeoutNanos) {
            throw violation("no progress since " + DurationText.formatNanos(sinceNanos) + ", with "
                            + totalInFlight + " operations under way; the watchdog allows "
                            + DurationText.formatNanos(timeoutNanos))
                    .rule("stalled")
                    .nodes(waitingClients());
        }
    }

    private int[] waitingClients() {
        return IntStream.range(0, inFlight.length)
                .filter(client -> inFlight[client] > 0)
                .map(client -> cluster.replicas() + client)
                .toArray();
    }

    private void change(int client, long difference) {
        inFlight[client] += difference;
        totalInFlight += difference;
    }
}
