package dev.lockstep.measure.availability;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.workload.Renewals;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts the expiries of {@link Renewals}. A renewal lasts from when it is due until an attempt succeeds, or until the
 * workload or the run ends. It is one expiry if that is longer than the deadline. Renewals that wait for the cluster are
 * not due before it serves.
 */
@Internal
public final class LeaseMeasure implements Measure {

    /** The number of expiries. */
    public static final String EXPIRIES = "leaseExpiries";

    /** The duration of the longest renewal. */
    public static final String LONGEST = "longestRenewalSeconds";

    private static final long NOT_DUE = -1;

    private final Renewals workload;
    private final Cluster cluster;
    private final long stopNanos;
    private final Availability availability;
    private final WindowBounds bounds;
    private final List<Lease> leases;
    private long expiries;
    private long longestNanos = NOT_DUE;

    /** Creates the measure for one run, in which the renewals stop at {@code loadEnd}. */
    public LeaseMeasure(
            Renewals workload, Cluster cluster, Duration loadEnd, Availability availability, WindowBounds bounds) {
        this.bounds = bounds;
        this.availability = availability;
        this.workload = workload;
        this.cluster = cluster;
        this.stopNanos = loadEnd.toNanos();
        this.leases = IntStream.range(0, cluster.clients())
                .mapToObj(
                        client -> new Lease(Renewals.keyOf(client), workload.firstDueNanos(client, cluster.clients())))
                .toList();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.Invoked.class, ClientEvent.Succeeded.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!cluster.isClient(node)) {
            return;
        }
        Lease lease = leases.get(node - cluster.replicas());
        if (event instanceof ClientEvent.Invoked invoked
                && invoked.operation() instanceof Put put
                && put.key().equals(lease.key)) {
            lease.attemptId = invoked.operationId();
            lease.attemptedNanos = timeNanos;
        } else if (event instanceof ClientEvent.Succeeded success
                && success.operationId() == lease.attemptId
                && timeNanos - lease.attemptedNanos <= workload.attemptNanos()) {
            long tookNanos = elapsedNanos(lease, timeNanos);
            expiries += isExpiry(tookNanos) ? 1 : 0;
            longestNanos = Math.max(longestNanos, tookNanos);
            lease.dueNanos = timeNanos + workload.period().toNanos();
            lease.isAcquired = true;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        long allExpiries = expiries;
        long maxNanos = longestNanos;
        boolean isUndecided = availability.isLastFaultUndecided(endNanos);
        boolean mayGrow = false;
        boolean mayExpire = false;
        for (int client = 0; client < leases.size(); client++) {
            Lease lease = leases.get(client);
            long openNanos = elapsedNanos(lease, endNanos);
            if (openNanos > 0
                    && (isUndecided
                            || availability.waits().isOverdue(client, dueNanos(lease), dueNanos(lease) + openNanos))) {
                mayGrow = true;
                mayExpire |= !isExpiry(openNanos);
            }
            allExpiries += isExpiry(openNanos) ? 1 : 0;
            maxNanos = Math.max(maxNanos, openNanos);
        }
        report.putIf(maxNanos != NOT_DUE, EXPIRIES, LowerBound.when(mayExpire, allExpiries));
        report.putIf(maxNanos != NOT_DUE, LONGEST, LowerBound.when(mayGrow, maxNanos / NANOS_PER_SECOND));
    }

    /** Returns how long the renewal of a lease has been due. A holder cannot retry after the stop, so time ends there. */
    private long elapsedNanos(Lease lease, long nowNanos) {
        return Math.max(NOT_DUE, Math.min(nowNanos, stopNanos) - dueNanos(lease));
    }

    /** A holder that waits for the cluster skips whole periods, so that the renewals stay spread. */
    private long dueNanos(Lease lease) {
        long releaseNanos = Math.min(bounds.releaseNanos(), stopNanos);
        if (lease.isAcquired || !workload.holdersAwaitCluster() || lease.dueNanos >= releaseNanos) {
            return lease.dueNanos;
        }
        return releaseNanos
                + Math.floorMod(lease.dueNanos - releaseNanos, workload.period().toNanos());
    }

    private boolean isExpiry(long renewalNanos) {
        return renewalNanos > workload.deadline().toNanos();
    }

    private static final class Lease {

        final String key;
        long dueNanos;
        boolean isAcquired;
        long attemptId = -1;
        long attemptedNanos;

        Lease(String key, long dueNanos) {
            this.key = key;
            this.dueNanos = dueNanos;
        }
    }
}
