package dev.lockstep.scenario.engine;

import dev.lockstep.fault.NodeInterceptors;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.network.ProbeNetwork;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.FailureDetection;
import dev.lockstep.protocol.FailureDetection.Notice;
import dev.lockstep.protocol.FailureDetection.Status;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The failure detectors of all machines: see {@link FailureDetection}.
 *
 * <p>In each round, a machine receives one probe from every machine on which it watches a replica. The probe vouches for
 * the replicas that are running there. A fault may name single replicas, so links with different faults get separate
 * probes. A probe's outcome is decided when it is sent, and takes effect in the next round.
 *
 * <p>While probes arrive and nothing changes, a round does not visit the watches, so its cost is per pair of machines.
 */
final class FailureDetector implements Observer {

    private final GroupIds ids;
    private final Cluster cluster;
    private final ProbeNetwork network;
    private final IntPredicate isStalled;
    private final long intervalNanos;
    private final int maxMissed;
    private final List<Machine> machines = new ArrayList<>();

    /** The watches of each replica, linked through {@link Watch#next}. */
    private final @Nullable Watch[] watchesOf;

    private final int[] restarts;
    private final BitSet down = new BitSet();
    private final BitSet paused = new BitSet();
    private final BitSet stalled = new BitSet();

    /** The outcome of each probe between the current pair of machines, by the faults on its link. */
    private final Map<Long, Boolean> outcomes = new TreeMap<>();

    private long probes;

    FailureDetector(FailureDetection settings, GroupIds ids, ProbeNetwork network, IntPredicate isStalled) {
        this.ids = ids;
        this.cluster = ids.all();
        this.network = network;
        this.isStalled = isStalled;
        this.intervalNanos = settings.probeInterval().toNanos();
        this.maxMissed = settings.missedProbes();
        this.watchesOf = new Watch[cluster.replicas()];
        this.restarts = new int[cluster.replicas()];
        for (int machine = 0; machine < cluster.machines(); machine++) {
            machines.add(new Machine(machine));
        }
    }

    /** Returns the detector that the scenario's options request, or null. */
    static @Nullable FailureDetector of(Scenario scenario, ModeledNetwork network, NodeInterceptors interceptors) {
        FailureDetection settings = FailureDetection.of(scenario.options());
        return settings == null
                ? null
                : new FailureDetector(
                        settings,
                        GroupIds.of(scenario.groups(), scenario.cluster()),
                        network.probes(),
                        interceptors::isStalled);
    }

    /** Schedules the first round of each machine. Their phases are spread evenly over the interval. */
    void start(Host host) {
        for (Machine machine : machines) {
            host.schedule(host.nowNanos() + intervalNanos / machines.size() * (machine.id + 1), machine);
        }
    }

    /** Returns the number of probes sent so far. */
    long probes() {
        return probes;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(FailureDetection.Watch.class, NodeLifecycle.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FailureDetection.Watch watch) {
            watch(node, watch.peer());
        } else if (event instanceof NodeLifecycle change && cluster.isReplica(node)) {
            onLifecycle(node, change);
        }
    }

    private void onLifecycle(int replica, NodeLifecycle change) {
        switch (change) {
            case NodeLifecycle.Crashed _ -> {
                down.set(replica);
                paused.clear(replica);
                for (Watch watch = watchesOf[replica]; watch != null; watch = watch.next) {
                    watch.isActive = false;
                }
            }
            case NodeLifecycle.Started started -> {
                restarts[replica] += started.restart() ? 1 : 0;
                down.clear(replica);
            }
            case NodeLifecycle.Paused _, NodeLifecycle.Resumed _ ->
                paused.set(replica, change instanceof NodeLifecycle.Paused);
            case NodeLifecycle.Stalled _ -> stalled.set(replica);
            default -> {}
        }
        machineOf(replica).changes++;
    }

    private void watch(int watcher, int localPeer) {
        if (!cluster.isReplica(watcher) || !ids.one().isReplica(localPeer) || localPeer == ids.within(watcher)) {
            throw new IllegalArgumentException("node " + watcher + " emitted FailureDetection.Watch(peer=" + localPeer
                    + "), but only a replica can watch, and only another of the "
                    + ids.one().replicas() + " replicas of its group");
        }
        int peer = ids.inRun(ids.groupOf(watcher), localPeer);
        Machine machine = machineOf(watcher);
        Pair pair = machine.pairs.computeIfAbsent(cluster.machineOf(peer), id -> new Pair(machine, machines.get(id)));
        Watch watch = watchesOf[watcher];
        while (watch != null && watch.peer != peer) {
            watch = watch.next;
        }
        if (watch == null) {
            watch = new Watch(watcher, peer, watchesOf[watcher]);
            watchesOf[watcher] = watch;
            pair.watches.add(watch);
        }
        watch.begin(restarts[peer]);
        pair.representative = null;
    }

    private Machine machineOf(int replica) {
        return machines.get(cluster.machineOf(replica));
    }

    private boolean probe(Watch watch, long nowNanos) {
        probes++;
        return network.send(watch.peer, watch.watcher, nowNanos) - nowNanos <= intervalNanos;
    }

    /** The detector of one machine. */
    private final class Machine implements HostAction {

        private final int id;
        private final Map<Integer, Pair> pairs = new TreeMap<>();

        /** The number of lifecycle events of this machine's replicas. */
        private long changes;

        Machine(int id) {
            this.id = id;
        }

        @Override
        public void run(Host host) {
            List<Watch> changed = new ArrayList<>(0);
            if (!pairs.isEmpty()) {
                host.changeNetwork(() -> {
                    long nowNanos = host.nowNanos();
                    pairs.values().forEach(pair -> pair.round(nowNanos, changed));
                });
            }
            for (Watch watch : changed) {
                host.input(watch.watcher, new Notice(ids.within(watch.peer), watch.status));
            }
            host.schedule(host.nowNanos() + intervalNanos, this);
        }

        @Override
        public String describe() {
            return "failure detector of machine " + id;
        }
    }

    /** The watches that the replicas of one machine have on those of another. */
    private final class Pair {

        private final Machine watching;
        private final Machine watched;
        private final List<Watch> watches = new ArrayList<>(2);

        /** A watch that stands for all, if the last round found them all healthy; otherwise null. */
        private @Nullable Watch representative;

        private long seenChanges;

        Pair(Machine watching, Machine watched) {
            this.watching = watching;
            this.watched = watched;
        }

        void round(long nowNanos, List<Watch> changed) {
            outcomes.clear();
            long changes = watching.changes + watched.changes;
            if (representative != null && changes == seenChanges && !network.hasFaults()) {
                if (probe(representative, nowNanos)) {
                    return;
                }
                outcomes.put(0L, false);
            }
            seenChanges = changes;
            boolean areHealthy = true;
            Watch last = null;
            for (Watch watch : watches) {
                if (watch.isActive) {
                    if (watch.update(maxMissed)) {
                        changed.add(watch);
                    }
                    watch.isProbeArriving = isRunning(watch) && isDelivered(watch, nowNanos);
                    watch.probedRestarts = restarts[watch.peer];
                    areHealthy &= watch.isHealthy();
                    last = watch;
                }
            }
            representative = areHealthy ? last : null;
        }

        private boolean isRunning(Watch watch) {
            return !down.get(watch.peer) && !paused.get(watch.peer) && !stalls(watch.peer) && !stalls(watch.watcher);
        }

        /** The end of a stall has no event, so a replica that has stalled is polled. */
        private boolean stalls(int replica) {
            return stalled.get(replica) && isStalled.test(replica);
        }

        private boolean isDelivered(Watch watch, long nowNanos) {
            return outcomes.computeIfAbsent(
                    network.faultsOn(watch.peer, watch.watcher), faults -> probe(watch, nowNanos));
        }
    }

    /** What one replica has been told about a peer, and the probe in flight. */
    private static final class Watch {

        private final int watcher;
        private final int peer;
        private final @Nullable Watch next;
        private boolean isActive;
        private Status status = Status.REACHABLE;
        private int missed;
        private int knownRestarts;
        private boolean isProbeArriving;
        private int probedRestarts;

        Watch(int watcher, int peer, @Nullable Watch next) {
            this.watcher = watcher;
            this.peer = peer;
            this.next = next;
        }

        void begin(int restarts) {
            isActive = true;
            status = Status.REACHABLE;
            missed = 0;
            knownRestarts = restarts;
            isProbeArriving = true;
            probedRestarts = restarts;
        }

        /** Takes the outcome of the previous round's probe, and returns whether a notice is due. */
        boolean update(int maxMissed) {
            boolean wasUnreachable = status == Status.UNREACHABLE;
            if (!isProbeArriving) {
                if (wasUnreachable || ++missed < maxMissed) {
                    return false;
                }
                status = Status.UNREACHABLE;
                return true;
            }
            missed = 0;
            status = probedRestarts == knownRestarts ? Status.REACHABLE : Status.RESTARTED;
            knownRestarts = probedRestarts;
            return wasUnreachable || status == Status.RESTARTED;
        }

        /** Returns whether further probes change nothing as long as they arrive. */
        boolean isHealthy() {
            return missed == 0 && isProbeArriving && probedRestarts == knownRestarts;
        }
    }
}
