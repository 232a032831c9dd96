package dev.lockstep.measure;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Availability as clients observe it, for any protocol and host; {@code docs/availability.md} has the definition. A <em>wait</em>
 * is an interval in which a group has an unserved operation and none succeeds. An <em>outage</em> is a wait that is longer
 * than the {@link OutageThreshold}.
 */
@Internal
public final class Availability implements Measure {

    /** Fraction of the time under load in which the worst group had no outage. */
    public static final String FRACTION = "availability";

    /** Total length of the outages of the worst group. */
    public static final String DOWNTIME = "downtimeSeconds";

    /** Length of the longest outage of any group. */
    public static final String LONGEST = "longestDowntimeSeconds";

    /** Number of outages in all groups. */
    public static final String OUTAGES = "outages";

    /** The longest wait that counts as ordinary latency. */
    public static final String THRESHOLD = "outageThresholdSeconds";

    /** The time of something that did not happen in the run. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long NONE = -1;

    /** The threshold is final only at the end. To bound memory, longer lists of waits are filtered by its current value. */
    private static final int MAX_UNFILTERED_WAITS = 16_384;

    private static final int LONGS_PER_WAIT = 5;

    private final Cluster cluster;
    private final long measuredFromNanos;
    private final OutageThreshold threshold;
    private final Group[] groups;

    /** By client: its most recent operation while that is pending, or NONE. */
    private final long[] pendingId;

    /** Finished waits that may be outages, as the components of {@link Outage} and a backlog flag. */
    private long[] waits = new long[16 * LONGS_PER_WAIT];

    private int used;
    private long firstInvokedNanos = NEVER;
    private long lastEventNanos;
    private boolean hasSuccess;

    /**
     * One outage of one group.
     *
     * @param resumedNanos time of the group's next success, or {@link #NEVER}; after {@code untilNanos} if clients went idle
     */
    public record Outage(int group, long fromNanos, long untilNanos, long resumedNanos) {

        /** Its length. */
        public long nanos() {
            return untilNanos - fromNanos;
        }
    }

    /**
     * A measure for one run.
     *
     * @param groupCount clients are assigned to this many groups round-robin
     * @param regionOf the region of a client, by node id
     * @param measuredFrom time before this is warm-up
     */
    public Availability(Cluster cluster, int groupCount, IntFunction<String> regionOf, Duration measuredFrom) {
        this.cluster = cluster;
        this.measuredFromNanos = measuredFrom.toNanos();
        this.threshold = new OutageThreshold(cluster, groupCount, regionOf);
        this.groups = new Group[groupCount];
        this.pendingId = new long[cluster.clients()];
        Arrays.setAll(groups, Group::new);
        Arrays.fill(pendingId, NONE);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, NodeLifecycle.Crashed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!cluster.isClient(node)) {
            return;
        }
        int client = node - cluster.replicas();
        Group group = groups[client % groups.length];
        if (event instanceof ClientEvent clientEvent) {
            // on real threads, events of different clients can arrive slightly out of order
            lastEventNanos = Math.max(lastEventNanos, timeNanos);
            threshold.observe(lastEventNanos, client, clientEvent);
            follow(lastEventNanos, group, client, clientEvent);
        } else if (event instanceof NodeLifecycle.Crashed) {
            threshold.crashed(client);
            if (pendingId[client] > group.newestSucceededId) {
                lastEventNanos = Math.max(lastEventNanos, timeNanos);
                pendingId[client] = NONE;
                group.clientCrashed(lastEventNanos);
            }
        }
    }

    private void follow(long timeNanos, Group group, int client, ClientEvent event) {
        long id = event.operationId();
        if (event instanceof ClientEvent.Invoked) {
            firstInvokedNanos = Math.min(firstInvokedNanos, timeNanos);
            pendingId[client] = id;
            group.invoked(timeNanos, id);
            return;
        }
        if (pendingId[client] == id) {
            pendingId[client] = NONE;
        }
        if (event instanceof ClientEvent.Succeeded) {
            hasSuccess = true;
            group.succeeded(timeNanos, id);
        } else {
            group.failed(timeNanos, id);
        }
    }

    /** The latency that the threshold allows for. */
    public long ordinaryLatencyNanos() {
        return threshold.nanos() / OutageThreshold.FACTOR;
    }

    /** The outages of all groups in a run that ended at the given time, ordered by their start. */
    public List<Outage> outages(long endNanos) {
        dropOrdinaryWaits();
        List<Outage> all = new ArrayList<>();
        for (int i = 0; i < used; i += LONGS_PER_WAIT) {
            all.add(new Outage((int) waits[i], waits[i + 1], waits[i + 2], waits[i + 3]));
        }
        long plainNanos = threshold.nanos();
        long backlogNanos = threshold.backlogNanos();
        for (Group group : groups) {
            long thresholdNanos = group.hasBacklog() ? backlogNanos : plainNanos;
            group.unfinished(endNanos).stream()
                    .filter(wait -> wait.nanos() > thresholdNanos)
                    .forEach(all::add);
        }
        all.sort(Comparator.comparingLong(Outage::fromNanos));
        return all;
    }

    @Override
    public void report(long endNanos, Report report) {
        List<Outage> outages = outages(endNanos);
        long[] downNanos = new long[groups.length];
        long longestNanos = 0;
        long untilNanos = lastEventNanos;
        DurationSpread spread = new DurationSpread();
        for (Outage outage : outages) {
            downNanos[outage.group] += outage.nanos();
            longestNanos = Math.max(longestNanos, outage.nanos());
            untilNanos = Math.max(untilNanos, outage.untilNanos);
            spread.add(outage.nanos());
        }
        long worstNanos = Arrays.stream(downNanos).max().orElseThrow();
        long loadNanos = untilNanos - measured(firstInvokedNanos);
        if (loadNanos < 0) {
            return; // no operation was invoked
        }
        report.put(FRACTION, hasSuccess ? 1 - worstNanos / (double) Math.max(1, loadNanos) : 0);
        report.put(DOWNTIME, worstNanos / NANOS_PER_SECOND);
        report.put(LONGEST, longestNanos / NANOS_PER_SECOND);
        report.put(OUTAGES, (long) outages.size());
        report.put(THRESHOLD, threshold.nanos() / NANOS_PER_SECOND);
        report.put(DOWNTIME + "P50", spread.percentileSeconds(50));
        report.put(DOWNTIME + "P95", spread.percentileSeconds(95));
    }

    private long measured(long timeNanos) {
        return Math.max(timeNanos, measuredFromNanos);
    }

    private void store(int group, long fromNanos, long untilNanos, long resumedNanos) {
        if (untilNanos - measured(fromNanos) <= OutageThreshold.MIN_NANOS) {
            return;
        }
        if (used == waits.length) {
            makeRoom();
        }
        waits[used++] = group;
        waits[used++] = measured(fromNanos);
        waits[used++] = untilNanos;
        waits[used++] = resumedNanos;
        waits[used++] = groups[group].hasBacklog() ? 1 : 0;
    }

    private void makeRoom() {
        if (used >= MAX_UNFILTERED_WAITS * LONGS_PER_WAIT) {
            dropOrdinaryWaits();
        }
        if (2 * used > waits.length) {
            waits = Arrays.copyOf(waits, 2 * waits.length);
        }
    }

    private void dropOrdinaryWaits() {
        long plainNanos = threshold.nanos();
        long backlogNanos = threshold.backlogNanos();
        int retained = 0;
        for (int i = 0; i < used; i += LONGS_PER_WAIT) {
            if (waits[i + 2] - waits[i + 1] > (waits[i + 4] == 1 ? backlogNanos : plainNanos)) {
                System.arraycopy(waits, i, waits, retained, LONGS_PER_WAIT);
                retained += LONGS_PER_WAIT;
            }
        }
        used = retained;
    }

    /**
     * The current wait of one group. Ids increase in invocation order, and an operation no longer counts once a newer one has
     * succeeded, so a success ends all waiting unless the newest operation is still pending.
     */
    private final class Group {

        private final int index;
        private long waitingSinceNanos = NONE;
        private long newestPendingId = NONE;
        private long newestSucceededId = NONE;
        private long lastFailureNanos;
        private long lastSuccessNanos = NONE;

        /** The operation that ended idle time after the last failure, or NONE. That time is down only if it fails too. */
        private long afterIdleId = NONE;

        private long afterIdleNanos;

        Group(int index) {
            this.index = index;
        }

        void invoked(long timeNanos, long id) {
            if (waitingSinceNanos == NONE) {
                waitingSinceNanos = timeNanos;
            } else if (newestPendingId == NONE && timeNanos - lastFailureNanos > OutageThreshold.MIN_NANOS) {
                afterIdleId = id;
                afterIdleNanos = timeNanos;
            }
            newestPendingId = id;
        }

        void failed(long timeNanos, long id) {
            if (id > newestSucceededId) {
                lastFailureNanos = timeNanos;
                afterIdleId = NONE;
                newestPendingId = id == newestPendingId ? NONE : newestPendingId;
            }
        }

        void clientCrashed(long timeNanos) {
            failed(timeNanos, newestPendingId);
            newestPendingId = newestPendingAtAnyClient();
        }

        void succeeded(long timeNanos, long id) {
            if (afterIdleId != NONE && id >= afterIdleId) {
                store(index, waitingSinceNanos, lastFailureNanos, timeNanos);
                store(index, afterIdleNanos, timeNanos, timeNanos);
            } else if (waitingSinceNanos != NONE) {
                store(index, waitingSinceNanos, timeNanos, timeNanos);
            }
            afterIdleId = NONE;
            lastSuccessNanos = timeNanos;
            newestSucceededId = Math.max(newestSucceededId, id);
            newestPendingId = newestPendingId > id ? newestPendingId : NONE;
            waitingSinceNanos = newestPendingId == NONE ? NONE : timeNanos;
        }

        /** Whether the wait began at a success and operations have piled up. All groups share one sequence of ids. */
        boolean hasBacklog() {
            return waitingSinceNanos == lastSuccessNanos
                    && (newestPendingId - newestSucceededId) / groups.length >= OutageThreshold.BACKLOG;
        }

        List<Outage> unfinished(long endNanos) {
            if (waitingSinceNanos == NONE) {
                return List.of();
            }
            if (afterIdleId != NONE) {
                return List.of(
                        new Outage(index, measured(waitingSinceNanos), lastFailureNanos, NEVER),
                        new Outage(index, measured(afterIdleNanos), endNanos, NEVER));
            }
            long untilNanos = newestPendingAtAnyClient() == NONE ? lastFailureNanos : endNanos;
            return List.of(new Outage(index, measured(waitingSinceNanos), untilNanos, NEVER));
        }

        private long newestPendingAtAnyClient() {
            long newest = NONE;
            for (int client = index; client < pendingId.length; client += groups.length) {
                newest = Math.max(newest, pendingId[client]);
            }
            return newest > newestSucceededId ? newest : NONE;
        }
    }
}
