package dev.lockstep.scenario.checks;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records when the cores, the disk or the NIC of each shared machine were saturated. A group cannot meet a time bound
 * while other groups saturate one of its machines, so a bound that it misses then is undecided instead of failed.
 *
 * <p>High utilization is not enough for cores and disks, because a closed loop or group commit keeps them busy with short
 * queues. Their delay must also be a noticeable fraction of the protocol's timeouts.
 */
final class MachineSaturation {

    /** The resolution of the record. */
    private static final long SLOT_NANOS = 100_000_000;

    /** Larger clusters are sampled less often than once per slot, because a sample reads every replica. */
    private static final int REPLICAS_PER_SLOT = 3_000;

    private static final double SATURATED = 0.9;

    /** A delay is noticeable if it exceeds the shortest timeout divided by this. */
    private static final int DELAYS_PER_TIMEOUT = 10;

    /** Saturation explains a missed bound if it lasts for that bound divided by this. */
    private static final int SATURATIONS_PER_BOUND = 4;

    private final Cluster cluster;
    private final int groupSize;
    private final int cores;
    private final ModeledNetwork network;
    private final long intervalNanos;
    private final Supplier<Long> noticeableNanos;

    /** Empty without shared machines, and on real threads. */
    private List<Machine> machines = List.of();

    /** The congestion windows by replica, because each delays only its own group. Empty without congestion control. */
    private List<Resource> windows = List.of();

    private @Nullable Simulation simulation;
    private long sampledNanos;

    MachineSaturation(Scenario scenario, Cluster cluster, ModeledNetwork network) {
        Machines shared = scenario.machines();
        this.cluster = cluster;
        this.groupSize = cluster.replicas() / scenario.groups();
        this.cores = shared == null ? 0 : shared.cores();
        this.network = network;
        this.intervalNanos = SLOT_NANOS * Math.max(1, cluster.replicas() / REPLICAS_PER_SLOT);
        this.noticeableNanos = Suppliers.memoize(() -> Math.max(
                Collections.min(ProtocolTimeouts.of(scenario.deployment())).toNanos() / DELAYS_PER_TIMEOUT,
                Math.round(2 * new Environment(scenario).unsharedWorkNanos())));
    }

    /** Starts to watch a simulation. Without one, as on real threads, no saturation is detected. */
    void watch(Simulation watched) {
        if (isNeeded()) {
            simulation = watched;
            machines = IntStream.range(0, cluster.machines())
                    .mapToObj(Machine::new)
                    .toList();
            windows = Stream.generate(() -> new Resource(ModeledNetwork.queueName(ModeledNetwork.WINDOW_QUEUE)))
                    .limit(network.congestionControl() == CongestionControl.NONE ? 0 : cluster.replicas())
                    .toList();
        }
    }

    /** Returns whether replicas share machines, and clients wait for them. If so, guarded checks cannot be deferred. */
    boolean isNeeded() {
        return cores > 0 && cluster.clients() > 0;
    }

    /** Wraps the check of one group, so that it is undecided if saturation explains that it missed this bound. */
    Invariant guard(Invariant check, int group, Duration bound) {
        return guard(check, group, bound, violation -> true);
    }

    /** Like {@link #guard(Invariant, int, Duration)}, for only some of the check's violations. */
    Invariant guard(Invariant check, int group, Duration bound, Predicate<InvariantViolation> isAboutBound) {
        return isNeeded() ? new Guarded(check, group, bound.toNanos(), isAboutBound) : check;
    }

    /** Returns a clause that names a resource of a group whose saturation explains a wait, or null if there is none. */
    @Nullable
    String describe(int group, long fromNanos, long untilNanos) {
        return describe(group, fromNanos, untilNanos, untilNanos - fromNanos);
    }

    private @Nullable String describe(int group, long fromNanos, long untilNanos, long boundNanos) {
        for (int replica = group * groupSize; !machines.isEmpty() && replica < (group + 1) * groupSize; replica++) {
            Machine machine = machines.get(cluster.machineOf(replica));
            List<Resource> own = windows.isEmpty() ? List.of() : List.of(windows.get(replica));
            for (Resource resource : Iterables.concat(List.of(machine.cpu, machine.disk), machine.queues, own)) {
                int slots = resource.saturated
                        .get(slotOf(Math.max(0, fromNanos)), slotOf(untilNanos) + 1)
                        .cardinality();
                if (slots > 0 && slots * SLOT_NANOS >= boundNanos / SATURATIONS_PER_BOUND) {
                    return "the " + resource.name + " of machine " + cluster.machineOf(replica) + " was saturated";
                }
            }
        }
        return null;
    }

    private static int slotOf(long timeNanos) {
        return (int) Math.min(Integer.MAX_VALUE - 1, timeNanos / SLOT_NANOS);
    }

    private void sample(long nowNanos, long minElapsedNanos) {
        Simulation host = simulation;
        if (nowNanos - sampledNanos >= minElapsedNanos && host != null) {
            machines.forEach(machine -> machine.sample(host, nowNanos));
            sampledNanos = nowNanos;
        }
    }

    /** One resource of a machine. The kernel counts work when it is accepted, which can be long before it is done. */
    private final class Resource {
        private final String name;
        private final BitSet saturated = new BitSet(0);
        private long acceptedNanos;
        private long backlogNanos;

        Resource(String name) {
            this.name = name;
        }

        /** Updates the backlog by Lindley's recursion, and returns whether the resource was nearly always busy. */
        boolean wasBusy(long totalNanos, long nowNanos) {
            long elapsedNanos = nowNanos - sampledNanos;
            long workNanos = backlogNanos + totalNanos - acceptedNanos;
            acceptedNanos = totalNanos;
            backlogNanos = Math.max(0, workNanos - elapsedNanos);
            return workNanos >= SATURATED * elapsedNanos;
        }

        void markIfBusy(long totalNanos, long nowNanos) {
            if (wasBusy(totalNanos, nowNanos)) {
                markSaturated(nowNanos);
            }
        }

        void markSaturated(long nowNanos) {
            saturated.set(slotOf(sampledNanos), slotOf(nowNanos));
        }
    }

    private final class Machine {
        private final int[] replicas;
        private final Resource cpu = new Resource("CPU");
        private final Resource disk = new Resource("disk");
        private final List<Resource> queues = new ArrayList<>();
        private long inboxNanos;
        private int departures;

        Machine(int id) {
            replicas =
                    cluster.replicasOn(id).stream().mapToInt(Integer::intValue).toArray();
        }

        void sample(Simulation host, long nowNanos) {
            if (replicas.length < 2) {
                return;
            }
            long cpuTotal = 0;
            long diskTotal = 0;
            long waited = -inboxNanos;
            int departed = -departures;
            for (int replica : replicas) {
                cpuTotal += host.cpuNanos(replica);
                diskTotal += host.diskNanos(replica);
                waited += host.inboxNanos(replica);
                departed += host.hooks().inboxDepartures(replica);
            }
            inboxNanos += waited;
            departures += departed;
            // the mean wait in the inboxes, by Little's law
            if (cpu.wasBusy(cpuTotal / cores, nowNanos)
                    && replicas.length > cores
                    && waited / Math.max(1, departed) > noticeableNanos.get()) {
                cpu.markSaturated(nowNanos);
            }
            long earlierBacklogNanos = disk.backlogNanos;
            if (disk.wasBusy(diskTotal, nowNanos)
                    && Math.max(earlierBacklogNanos, disk.backlogNanos) > noticeableNanos.get()) {
                disk.markSaturated(nowNanos);
            }
            sampleNetwork(nowNanos);
        }

        /** A busy NIC drops messages, however short its queue is. */
        private void sampleNetwork(long nowNanos) {
            double[] work = network.queueWorkNanos(replicas[0], true);
            for (int queue = 0; queue < work.length; queue++) {
                if (queue == queues.size()) {
                    queues.add(new Resource(ModeledNetwork.queueName(queue)));
                }
                if (queue != ModeledNetwork.WINDOW_QUEUE) {
                    queues.get(queue).markIfBusy((long) work[queue], nowNanos);
                }
            }
            if (!windows.isEmpty()) {
                for (int replica : replicas) {
                    windows.get(replica).markIfBusy(network.windowLimitedNanos(replica), nowNanos);
                }
            }
        }
    }

    private final class Guarded extends InterceptingCheck {
        private final int group;
        private final long boundNanos;
        private final Predicate<InvariantViolation> isAboutBound;

        /** The time of the previous event. A check notices a missed bound only at the next one. */
        private long previousNanos;

        Guarded(Invariant check, int group, long boundNanos, Predicate<InvariantViolation> isAboutBound) {
            super(check);
            this.group = group;
            this.boundNanos = boundNanos;
            this.isAboutBound = isAboutBound;
        }

        /** Returns false, because sampling reads the queues of the simulation. */
        @Override
        public boolean isDeferrable() {
            return false;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            sample(timeNanos, intervalNanos);
            super.observe(timeNanos, node, event);
            previousNanos = timeNanos;
        }

        @Override
        public void finish(long endNanos) {
            sample(endNanos, SLOT_NANOS);
            super.finish(endNanos);
        }

        @Override
        Undecided intercept(InvariantViolation violation, long nowNanos) {
            sample(nowNanos, SLOT_NANOS);
            String cause = isAboutBound.test(violation)
                    ? describe(group, previousNanos - boundNanos, nowNanos, boundNanos)
                    : null;
            if (cause == null) {
                throw violation;
            }
            return new Undecided(
                    name(),
                    "the period since " + DurationText.formatNanos(Math.max(0, previousNanos - boundNanos)),
                    0,
                    violation.detail() + ", but " + cause);
        }
    }
}
