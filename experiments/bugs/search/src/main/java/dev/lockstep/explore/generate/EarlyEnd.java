package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects when the rest of a generated run would only wait for deadlines that have already been met. Those are worst-case bounds, and
 * often several times as long as the fault-injection phase.
 *
 * <p>A run has settled once nothing has disturbed it for a number of timeouts, its clients are served, and its replicas have caught
 * up. The checks have the last word: if one is undecided or fails at that point, the caller must repeat the run to its end.
 */
public final class EarlyEnd implements Observer {

    /** Long enough for several elections. */
    static final int QUIET_TIMEOUTS = 14;

    /** One seed in this many outlasts its deadlines, because some bugs need a long time without faults. */
    private static final int FULL_LENGTH_EVERY = 5;

    private final int groupSize;
    private final long timeoutNanos;

    /** The invocations without a response, by operation id. */
    private final Map<Long, Invocation> pending = new LinkedHashMap<>();

    private final BitSet byzantine = new BitSet();

    /** The replicas that are expected to follow the log. */
    private final BitSet members = new BitSet();

    private final long[] positions;
    private final long[] advancedNanos;
    private int openActions;
    private long disturbedNanos;
    private boolean hasStopped;

    private record Invocation(int client, long timeNanos) {}

    public EarlyEnd(Scenario scenario) {
        this.groupSize = scenario.nodes() / scenario.groups();
        this.timeoutNanos = TimeoutScale.of(scenario.deployment()).longest().toNanos();
        this.positions = new long[scenario.nodes()];
        this.advancedNanos = new long[scenario.nodes()];
    }

    /** Returns whether a generated run may end early. One that must outlast its deadlines still can, if its last request follows them. */
    public static boolean isAllowed(Scenario scenario, long seed) {
        Deployment<?> deployment = scenario.deployment();
        boolean endsWithProbe = deployment.isLinearizable()
                && scenario.checks().liveness() == null
                && scenario.workload() instanceof Phases;
        return !needsWholeRun(scenario)
                && ((endsWithProbe && deployment.capabilities().mayEndEarly()) || maySkipDeadlines(scenario, seed));
    }

    /** Settled replicas and clients say nothing about memory, or about what an application does next. */
    private static boolean needsWholeRun(Scenario scenario) {
        return scenario.checks().checksLeaks() || scenario.checks().checksApplication();
    }

    static boolean maySkipDeadlines(Scenario scenario, long seed) {
        return Math.floorMod(seed, FULL_LENGTH_EVERY) != 1 && maySkipDeadlines(scenario);
    }

    static boolean maySkipDeadlines(Scenario scenario) {
        return !needsWholeRun(scenario)
                && scenario.deployment().capabilities().mayEndEarly()
                && Deployment.ofOneGroup(scenario).reportsPendingConvergence();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                ClientEvent.class,
                ReplicaProgress.class,
                ReplicaProgress.Members.class,
                AdministrationEvent.class,
                NodeLifecycle.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        boolean isReplica = node >= 0 && node < positions.length;
        if (event instanceof ClientEvent.Invoked invoked) {
            pending.put(invoked.operationId(), new Invocation(node, timeNanos));
        } else if (event instanceof ClientEvent.Succeeded success) {
            pending.remove(success.operationId());
        } else if (isReplica && event instanceof ReplicaProgress progress) {
            if (progress.appliedPosition() > positions[node]) {
                members.set(node, members.get(node) || positions[node] == 0);
                advancedNanos[node] = timeNanos;
            }
            positions[node] = progress.appliedPosition();
        } else if (isReplica && event instanceof ReplicaProgress.Members changed) {
            for (int replica = 0; replica < groupSize; replica++) {
                members.set(node - node % groupSize + replica, changed.hasMember(replica));
            }
            disturbedNanos = timeNanos;
        } else if (event instanceof ClientEvent failure) {
            pending.remove(failure.operationId());
            disturbedNanos = timeNanos;
        } else if (event instanceof AdministrationEvent) {
            openActions += event instanceof AdministrationEvent.Requested ? 1 : -1;
            disturbedNanos = timeNanos;
        } else if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
        } else if (event instanceof NodeLifecycle.Crashed) {
            pending.values().removeIf(invocation -> invocation.client == node);
            disturbedNanos = timeNanos;
        }
    }

    /** Returns a listener that stops a run once it has settled. The run must have this observer. */
    public ProgressListener stopping(Run run) {
        Scenario scenario = run.scenario();
        Liveness liveness = scenario.checks().liveness();
        Duration loadStop = loadStop(scenario.workload());
        Optional<Duration> healed = liveness == null ? run.healedAt() : Optional.of(liveness.from());
        if (healed.isEmpty() || (loadStop == null && liveness == null)) {
            return ProgressListener.NONE;
        }
        List<Fault> faults = run.resolvedFaults().faults();
        long plannedNanos = Stream.concat(
                        faults.stream().map(Fault::at),
                        run.administration().stream().map(ScheduledAction::at))
                .reduce(healed.get(), Comparators::max)
                .toNanos();
        long permanent = loadStop != null
                ? 0
                : faults.stream()
                        .filter(fault ->
                                fault.window() == null && FaultType.of(fault).category() != FaultType.Category.ATTACKS)
                        .count();
        return (nowNanos, endNanos, events) -> {
            // while the load continues, recent operations and entries are still in flight
            long dueNanos = loadStop == null ? nowNanos - 2 * timeoutNanos : nowNanos;
            if (nowNanos < endNanos
                    && nowNanos > Math.max(plannedNanos, disturbedNanos) + QUIET_TIMEOUTS * timeoutNanos
                    && (loadStop == null || nowNanos > loadStop.toNanos() + 2 * timeoutNanos)
                    && areClientsServed(dueNanos)
                    && laggingReplicas(dueNanos) <= permanent) {
                run.observedSimulation().stop();
                hasStopped = true;
            }
        };
    }

    public boolean hasStopped() {
        return hasStopped;
    }

    private static @Nullable Duration loadStop(Workload load) {
        if (load instanceof Phases phases) {
            return loadStop(phases.phases().getLast());
        }
        return load instanceof Script script
                ? script.operations().stream().map(ScriptedOperation::at).reduce(Duration.ZERO, Comparators::max)
                : load.stop();
    }

    private boolean areClientsServed(long dueNanos) {
        return openActions == 0
                && pending.values().stream()
                        .allMatch(invocation -> invocation.timeNanos > dueNanos || byzantine.get(invocation.client));
    }

    private int laggingReplicas(long dueNanos) {
        int lagging = 0;
        for (int first = 0; first < positions.length; first += groupSize) {
            int[] correct = IntStream.range(first, first + groupSize)
                    .filter(replica -> members.get(replica) && !byzantine.get(replica))
                    .toArray();
            long front = IntStream.of(correct)
                    .mapToLong(replica -> positions[replica])
                    .max()
                    .orElse(0);
            for (int replica : correct) {
                lagging += positions[replica] < front && advancedNanos[replica] <= dueNanos ? 1 : 0;
            }
        }
        return lagging;
    }
}
