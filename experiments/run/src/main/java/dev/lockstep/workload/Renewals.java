package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A workload in which every client holds a lease and renews it by writing its own key, as a Kubernetes controller does
 * in leader election. A lease expires if a renewal has not succeeded within the deadline. Its holder keeps trying, and
 * has the lease again after the next success.
 *
 * @param period the time from a successful renewal until the next is due, and the minimum time between two attempts
 * @param deadline the time that a renewal may take from when it is due, including retries; above {@code period}
 * @param timeout how long a holder waits for one attempt before it retries; null for {@code deadline}
 * @param start when clients start invoking operations. With {@code auto}, the load waits for the cluster. The first
 *     renewals are spread evenly over one period
 * @param stop when clients stop invoking operations, or null to continue until the run ends
 * @param load another workload that the same clients run from {@code start} to {@code stop} at most, or null. It may
 *     have phases, but renewals cannot be a phase
 * @param unset internal: whether {@code start} is {@code auto}
 */
public record Renewals(
        Duration period,
        Duration deadline,
        @Nullable Duration timeout,
        @Automatic Duration start,
        @Nullable Duration stop,
        @Nullable Workload load,
        @Internal UnsetFields unset)
        implements Workload {

    /** Returns the defaults of Kubernetes, a period of 2 s and a deadline of 10 s, once the cluster serves. */
    public static Renewals defaults() {
        return new Renewals(
                Duration.ofSeconds(2),
                Duration.ofSeconds(10),
                null,
                Duration.ofSeconds(1),
                null,
                null,
                UnsetFields.automatic(Workloads.START));
    }

    /** Validates the times, and that the other load lies within them. */
    @Internal
    public Renewals {
        Quantities.requirePositive("period", period);
        Quantities.requireAbove("deadline", deadline, "period", period);
        if (timeout != null) {
            Quantities.requirePositive("timeout", timeout);
        }
        Workload.requireWindow(start, stop);
        if (load instanceof Renewals) {
            throw new IllegalArgumentException("load must not be renewals");
        }
        if (load != null) {
            Quantities.requireAtLeast("load.start", load.start(), "start", start);
            Duration loadStop = load instanceof Script script ? script.last() : load.stop();
            if (stop != null && (loadStop == null || loadStop.compareTo(stop) > 0)) {
                throw new IllegalArgumentException(
                        "load.stop must be set, and not after stop=" + DurationText.format(stop));
            }
        }
    }

    /** Returns a copy that starts at the given time of the run, whether or not the cluster serves by then. */
    public Renewals startingAt(Duration time) {
        return new Renewals(period, deadline, timeout, time, stop, load, UnsetFields.NONE);
    }

    /** Returns a copy that stops renewing at the given time of the run. */
    public Renewals until(Duration time) {
        return new Renewals(period, deadline, timeout, start, time, load, unset);
    }

    /** Returns a copy whose holders wait at most this long for one attempt. */
    public Renewals withTimeout(Duration limit) {
        return new Renewals(period, deadline, limit, start, stop, load, unset);
    }

    /** Returns a copy whose clients also run another workload. */
    public Renewals withLoad(Workload other) {
        return new Renewals(period, deadline, timeout, start, stop, other, unset);
    }

    /** Returns the load that runs in addition to the renewals of a workload, or else the workload itself. */
    @Internal
    public static Workload mainLoad(Workload workload) {
        return workload instanceof Renewals renewals && renewals.load != null ? renewals.load : workload;
    }

    /** Returns the key that a client renews, given its zero-based index. */
    @Internal
    public static String keyOf(int client) {
        return "lease-" + client;
    }

    /** Returns when the first renewal of a client is due, given its zero-based index. */
    @Internal
    public long firstDueNanos(int client, int clients) {
        return start.toNanos() + period.toNanos() / clients * client;
    }

    /** Returns how long a holder waits for one attempt. A later response does not renew the lease. */
    @Internal
    public long attemptNanos() {
        return (timeout == null ? deadline : timeout).toNanos();
    }

    /** Returns whether the other load is open. Renewals alone are a closed loop. */
    @Override
    public boolean isOpen() {
        return load != null && load.isOpen();
    }

    @Internal
    @Override
    public boolean awaitsCluster() {
        return load == null ? unset.contains(Workloads.START) : load.awaitsCluster();
    }

    /** Returns whether the holders wait for the cluster: neither the renewals nor the other load set a start. */
    @Internal
    public boolean holdersAwaitCluster() {
        return unset.contains(Workloads.START) && awaitsCluster();
    }

    @Override
    public boolean isSteady() {
        return load != null && load.isSteady() && load.start().equals(start) && Objects.equals(load.stop(), stop);
    }

    @Override
    public void requireClients(int clients) {
        if (load != null) {
            load.requireClients(clients);
        }
    }

    @Override
    public void requireGroups(int groups) {
        if (load != null) {
            load.requireGroups(groups);
        }
    }

    @Override
    public void requireWithin(Duration runTime) {
        if (load != null) {
            Quantities.requireAbove("duration", runTime, "workload.renewals.load.start", load.start());
            load.requireWithin(runTime);
        }
    }

    @Override
    public List<String> notes(Duration runTime) {
        List<String> notes = new ArrayList<>(load == null ? List.of() : load.notes(runTime));
        Duration end = stop == null || stop.compareTo(runTime) > 0 ? runTime : stop;
        if (end.minus(start).compareTo(deadline) <= 0) {
            notes.add("no lease can expire, because the renewals end within their deadline of "
                    + DurationText.format(deadline));
        }
        return List.copyOf(notes);
    }
}
