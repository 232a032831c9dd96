package dev.lockstep.validation;

import dev.lockstep.gossip.Delivery;
import dev.lockstep.gossip.swim.Status;
import dev.lockstep.gossip.swim.SwimEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.validation.Samples.Quantity;
import dev.lockstep.validation.Samples.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Simulates a measurement with the presets, and observes the same quantities as the real run. */
final class Prediction {

    /** The member that the etcd client is attached to. Seeds that give it the wrong role are not counted. */
    private static final int ENDPOINT = 0;

    private final Measurement measurement;
    private final Setup setup;

    /** Null for the preset's default disk and client links. */
    private final @Nullable Machine machine;

    Prediction(Measurement measurement, Setup setup, @Nullable Machine machine) {
        this.machine = machine;
        this.measurement = measurement;
        this.setup = setup;
    }

    /** Pools the samples of this many runs, with seeds from 1. */
    Samples simulate(int runs) {
        Scenario scenario = Scenario.fromYaml(scenario());
        Samples samples = new Samples();
        int counted = 0;
        for (long seed = 1; counted < runs; seed++) {
            if (seed > 100L * setup.members() * (counted + 1)) {
                throw new IllegalStateException("the simulated cluster does not keep a leader");
            }
            Trace trace = new Trace();
            RunResult result = Runner.prepare(scenario, seed, List.of(trace)).execute(ProgressListener.NONE);
            if (!result.violations().isEmpty()) {
                throw new IllegalStateException("seed " + seed + " violates " + result.violations());
            }
            if (endpointHasItsRole(trace)) {
                collect(trace, samples);
                counted++;
            }
        }
        return samples;
    }

    String scenario() {
        long timeout = setup.electionTimeoutMillis();
        long settled = 8 * timeout;
        long kill = settled + 2_000;
        return switch (measurement) {
            case ETCD_WRITE -> etcd(settled + 25_000) + load(0, settled, settled + 20_000);
            case ETCD_READ -> etcd(settled + 25_000) + load(1, settled, settled + 20_000);
            case ETCD_FAILOVER ->
                etcd(kill + 18 * timeout + 6_000) + load(0, settled, kill + 16 * timeout) + killOf("leader", kill);
            case ETCD_ELECTION -> etcd(kill + 30 * timeout) + "clients: 0\n" + killOf("leader", kill);
            // The interval between events is no multiple of the gossip interval, and the last event has time to spread.
            case SERF_EVENT ->
                serf(400_000) + "workload: {openLoop: {rate: 0.47, arrivals: CONSTANT, start: 10s, stop: 116s}}\n";
            case SERF_FAILURE ->
                serf(setup.profile().equals("wan") ? 400_000 : 100_000) + "clients: 0\n" + killOf("any", 20_000);
        };
    }

    private String etcd(long durationMillis) {
        return cluster("etcd", durationMillis) + "settings: {heartbeat-interval: " + setup.heartbeatMillis()
                + ", election-timeout: " + setup.electionTimeoutMillis() + ", pre-vote: " + setup.preVote() + "}\n";
    }

    private String serf(long durationMillis) {
        return cluster("memberlist-" + setup.profile(), durationMillis);
    }

    private String cluster(String preset, long durationMillis) {
        return "preset: " + preset + "\nnodes: " + setup.members() + "\nduration: " + durationMillis + "ms\n"
                + environment();
    }

    private String environment() {
        if (machine == null) {
            return "rtt: " + setup.rttMillis() + "ms\n";
        }
        return "network: {topology: {mesh: {delay: " + setup.oneWayDelay().toNanos() + "ns, clientDelay: "
                + machine.requestMicros() / 2 + "us}}}\ndisk: {fsync: " + machine.fsyncMicros() + "us}\n";
    }

    private String load(int readShare, long startMillis, long stopMillis) {
        return "clients: 1\noptions: {requests: {members: [" + ENDPOINT + "]}}\nworkload: {openLoop: {rate: "
                + setup.rate() + ", start: " + startMillis + "ms, stop: " + stopMillis
                + "ms, operations: {readShare: " + readShare + ", valueSize: 5B}}}\n";
    }

    private static String killOf(String role, long atMillis) {
        return "faults: [{kill: {node: " + role + ", at: " + atMillis + "ms}}]\n";
    }

    private boolean endpointHasItsRole(Trace trace) {
        return switch (measurement) {
            case ETCD_WRITE -> trace.leader == ENDPOINT;
            case ETCD_READ, ETCD_FAILOVER -> trace.leader >= 0 && trace.leader != ENDPOINT;
            case ETCD_ELECTION -> trace.leader >= 0;
            case SERF_EVENT, SERF_FAILURE -> true;
        };
    }

    private void collect(Trace trace, Samples samples) {
        require(trace.pending.isEmpty() || measurement == Measurement.SERF_EVENT, "every operation completed");
        switch (measurement) {
            case ETCD_WRITE, ETCD_READ -> samples.addLatencies(trace.requests);
            case ETCD_FAILOVER, ETCD_ELECTION -> {
                require(trace.successorTerm > 0, "a new leader was elected");
                samples.addElection(trace.successorNanos - trace.killNanos, trace.successorTerm - trace.term);
                if (measurement == Measurement.ETCD_FAILOVER) {
                    samples.addWritesAroundKill(trace.requests, trace.killNanos);
                }
            }
            case SERF_EVENT ->
                trace.deliveries.values().forEach(nanos -> {
                    require(nanos.getCount() == setup.members(), "every event reached all members");
                    samples.addEventSpread(nanos.getMax() - nanos.getMin());
                });
            case SERF_FAILURE -> {
                require(trace.detections.size() == setup.members() - 1, "all members detected the failure");
                samples.addNanos(
                        Quantity.FIRST_DETECTION, Collections.min(trace.detections.values()) - trace.killNanos);
                samples.addNanos(Quantity.LAST_DETECTION, Collections.max(trace.detections.values()) - trace.killNanos);
            }
        }
    }

    /** Leaving out an unfinished sample would hide the tail. */
    private static void require(boolean finished, String what) {
        if (!finished) {
            throw new IllegalStateException("a simulation ended before " + what);
        }
    }

    /** What the harness reads from the logs and responses of a real cluster, taken from the events of a run. */
    private static final class Trace implements Observer {

        final Map<Long, Long> pending = new HashMap<>();
        final List<Request> requests = new ArrayList<>();
        final Map<Long, LongSummaryStatistics> deliveries = new LinkedHashMap<>();
        final Map<Integer, Long> detections = new HashMap<>();
        int leader = -1;
        long term;
        int victim = -1;
        long killNanos;
        long successorTerm;
        long successorNanos;

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Invoked invoked) {
                pending.put(invoked.operationId(), timeNanos);
            } else if (event instanceof ClientEvent completed) {
                long startNanos = pending.remove(completed.operationId());
                requests.add(new Request(startNanos, timeNanos, completed instanceof ClientEvent.Succeeded));
            } else if (event instanceof NodeLifecycle.Crashed) {
                victim = node;
                killNanos = timeNanos;
            } else if (event instanceof RaftEvent.LeaderElected elected && victim < 0) {
                leader = node;
                term = elected.term();
            } else if (event instanceof RaftEvent.LeaderElected elected && successorTerm == 0) {
                successorTerm = elected.term();
                successorNanos = timeNanos;
            } else if (event instanceof Delivery delivery) {
                deliveries
                        .computeIfAbsent(delivery.item(), item -> new LongSummaryStatistics())
                        .accept(timeNanos);
            } else if (event instanceof SwimEvent.BeliefChanged belief
                    && belief.member() == victim
                    && belief.now() == Status.DEAD) {
                detections.putIfAbsent(node, timeNanos);
            }
        }
    }
}
