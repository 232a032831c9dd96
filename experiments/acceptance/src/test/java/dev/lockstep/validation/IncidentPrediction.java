package dev.lockstep.validation;

import static dev.lockstep.validation.Incident.CLUSTER;
import static dev.lockstep.validation.Incident.FAULT_MILLIS;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.validation.Samples.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Simulates an incident with a preset. The only other inputs are those of the real trial, and the machine's costs. */
record IncidentPrediction(Incident incident, String preset, Machine machine) {

    static final int RUNS = 100;

    /** The load starts after the clients have connected. */
    private static final long START_MILLIS = 2_000;

    /** Pools the samples of this many runs, with seeds from 1. */
    Samples simulate(int runs) {
        Scenario scenario = Scenario.fromYaml(scenario());
        Samples samples = new Samples();
        for (long seed = 1; seed <= runs; seed++) {
            Trace trace = new Trace();
            RunResult result = Runner.prepare(scenario, seed, List.of(trace)).execute(ProgressListener.NONE);
            if (!result.violations().isEmpty()) {
                throw new IllegalStateException(incident + " with seed " + seed + " violates " + result.violations());
            }
            long stopNanos = (START_MILLIS + incident.loadMillis) * 1_000_000;
            long deadlineNanos = stopNanos + Incident.DRAIN_MILLIS * 1_000_000;
            trace.pending.values().forEach(nanos -> trace.writes.add(new Request(nanos, deadlineNanos, false)));
            samples.addIncident(trace.writes, trace.elections, START_MILLIS * 1_000_000, stopNanos);
        }
        return samples;
    }

    String scenario() {
        return String.join(
                "\n",
                "preset: " + preset,
                "nodes: " + CLUSTER.members(),
                "clients: " + CLUSTER.members(),
                "options: {initialState: {term: 1, leader: 0}}",
                "network: {topology: {mesh: {delay: " + CLUSTER.oneWayDelay().toNanos() + "ns, clientDelay: "
                        + machine.requestMicros() / 2 + "us}}" + bandwidth() + "}",
                "disk: {fsync: " + machine.fsyncMicros() + "us}",
                "workload: {phases: ["
                        + incident.load().stream().map(this::phase).collect(Collectors.joining(", ")) + "]}",
                "faults: [" + faults() + "]",
                "duration: " + time(incident.loadMillis + Incident.DRAIN_MILLIS));
    }

    /** The proxies count no packet headers and drop nothing. */
    private String bandwidth() {
        long bitsPerSecond = 8 * incident.linkBytesPerSecond();
        return bitsPerSecond == 0
                ? ""
                : ", bandwidth: {rate: " + bitsPerSecond / 1_000_000 + "Mbps, queue: 1GB, header: 0}";
    }

    private String phase(Incident.Phase phase) {
        return "{openLoop: {rate: " + phase.rate() + ", start: " + time(phase.startMillis()) + ", stop: "
                + time(phase.stopMillis()) + ", operations: {readShare: 0, valueSize: " + incident.valueBytes()
                + "B}}}";
    }

    private String faults() {
        String at = "at: " + time(FAULT_MILLIS);
        String duration = incident.durationMillis + "ms";
        String window = at + ", lasts: " + duration;
        return switch (incident) {
            case DISK_STALL ->
                "{slow: {node: 0, " + window + ", diskFactor: "
                        + Incident.STALLED_FSYNC_MILLIS * 1e3 / machine.fsyncMicros() + "}}";
            case OVERLOAD -> "";
            case STALE_DISK ->
                "{restoreBackup: {node: 2, " + at + ", takenAt: " + time(0) + ", restartAfter: "
                        + Incident.RESTORE_MILLIS + "ms}}, {kill: {node: 1, at: " + time(Incident.SECOND_CRASH_MILLIS)
                        + ", restartAfter: " + duration + "}}";
            case ISOLATED_MEMBER -> "{isolate: {node: 2, " + window + "}}";
            case PARTIAL_PARTITION -> "{partition: {groups: [[0, 1], [1, 2]], " + window + "}}";
            case ROLLING_RESTART ->
                "{rollingRestart: {" + at + ", downtime: " + duration + ", gap: " + Incident.RESTART_GAP_MILLIS
                        + "ms}}";
        };
    }

    private static String time(long millisSinceStart) {
        return (START_MILLIS + millisSinceStart) + "ms";
    }

    /** What the harness reads from the logs and responses of a real cluster, taken from the events of a run. */
    private static final class Trace implements Observer {

        final Map<Long, Long> pending = new LinkedHashMap<>();
        final List<Request> writes = new ArrayList<>();
        final List<Long> elections = new ArrayList<>();

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Invoked invoked) {
                pending.put(invoked.operationId(), timeNanos);
            } else if (event instanceof ClientEvent completed) {
                long startNanos = pending.remove(completed.operationId());
                writes.add(new Request(startNanos, timeNanos, completed instanceof ClientEvent.Succeeded));
            } else if (event instanceof RaftEvent.LeaderElected) {
                elections.add(timeNanos);
            }
        }
    }
}
