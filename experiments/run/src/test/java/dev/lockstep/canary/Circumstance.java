package dev.lockstep.canary;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Disturbance} that accompanies a defect of group 0, whose replicas are 0 to 2.
 *
 * @param changes assignments to the scenario, in which {@code CLIENT} is the first client and {@code RATE} the usual load
 */
record Circumstance(@Nullable Disturbance cause, Place place, String changes) {

    static final Circumstance NONE = new Circumstance(null, Place.THROUGHOUT, "");

    private static final String BURST = "workload.openLoop.rate={spike: {base: RATE, peak: 1500, at: 2s, lasts: 1s}}; ";
    private static final String SATURATION = BURST + "costs.receiveMessage=1500us; ";
    private static final String TRANSFER = "administration=[{at: 2s, action: {transferLeadership: {to: 1}}, group: ";
    private static final String DISRUPTIVE = "options.raft.elections={preVote: false, stickiness: false}; ";
    private static final String THROTTLE =
            "options.raft.snapshots={everyEntries: 100, trailingEntries: 20, chunkBytes: 200, bytesPerSecond: ";

    enum Place {
        /** In the first ten seconds, before the defect begins. */
        EARLIER,
        OTHER_GROUP,
        /** For another client, replica or kind, or as a property of the whole scenario. */
        THROUGHOUT;

        private Circumstance of(Disturbance cause, String changes) {
            return new Circumstance(cause, this, changes);
        }
    }

    /** Returns the ways in which a cause occurs in a simulated run. */
    static Stream<Circumstance> of(Disturbance cause) {
        return Stream.of(
                        Place.EARLIER.of(cause, earlier(cause)),
                        Place.OTHER_GROUP.of(cause, inOtherGroup(cause)),
                        Place.THROUGHOUT.of(cause, throughout(cause)))
                .filter(circumstance -> !circumstance.changes.isEmpty());
    }

    private static String earlier(Disturbance cause) {
        return switch (cause) {
            case NO_QUORUM -> "faults=[crash: {node: [0, 1], at: 2s, lasts: 7s}]";
            case FAULT -> "faults=[slow: {node: 0, at: 2s, lasts: 7s, cpuFactor: 100}]";
            case RECOVERY -> "faults=[partition: {groups: [[0], [1], [2]], at: 2s, lasts: 3s}]";
            case BEYOND_FAULT_MODEL -> "faults=[crash: {node: 2, at: 2s, restartAfter: 1s, disk: WIPE}]";
            case BAD_LUCK -> "faults=[crash: {node: 2, at: 2s}]";
            case BACKLOG -> BURST + "options.raft.replication={pipelineEntries: 1, maxBatchEntries: 1}; disk.fsync=3ms";
            case EARLY_FAILURE ->
                "options.raft.giveUpAfter=100ms; faults=[crash: {node: [0, 1, 2], at: 3s, lasts: 1s}]";
            case ADMINISTRATION -> DISRUPTIVE + TRANSFER + "0}]";
            case LOAD_SHEDDING -> BURST + "options.raft.requests.maxUncommitted=8; disk.fsync=5ms";
            case BARE_QUORUM ->
                "network={ordering: DATAGRAM, loss: 0.01}; faults=[crash: {node: 2, at: 2s, lasts: 7s}]";
            case BANDWIDTH_LIMIT -> "faults=[degrade: {from: [0], at: 2s, lasts: 3s, bandwidth: 1kbps}]";
            case THROTTLED_TRANSFER -> THROTTLE + "100000}; faults=[crash: {node: 2, at: 1s, lasts: 6s}]";
            case SHARED_MACHINE -> BURST + "costs.receiveMessage=1ms; machines={count: 3, cores: 1}";
            case SLOW_HOP, OVERLOAD -> SATURATION;
            case FULL_QUEUE -> BURST + "network={ordering: DATAGRAM, bandwidth: {rate: 2Mbps, queue: 8kB}}";
            case UNSUPPORTED_KIND, IMPATIENT_CLIENTS, REAL_THREADS -> "";
        };
    }

    private static String inOtherGroup(Disturbance cause) {
        return switch (cause) {
            case NO_QUORUM -> "faults=[crash: {node: [3, 4], at: 2s}]";
            case FAULT -> "faults=[slow: {node: 3, at: 2s, cpuFactor: 100}]";
            case RECOVERY -> "faults=[pause: {node: 3, at: 2s, lasts: 100ms, every: 2s, times: 34}]";
            case BEYOND_FAULT_MODEL -> "faults=[crash: {node: 5, at: 2s, restartAfter: 1s, disk: WIPE}]";
            case BAD_LUCK -> "faults=[degrade: {from: [3, 4, 5], at: 2s, loss: 0.3}]";
            case BACKLOG -> """
                    options.raft.replication={pipelineEntries: 1, maxBatchEntries: 1}
                    overrides=[{nodes: [3, 4, 5], disk: {fsync: 45ms}}]""";
            case EARLY_FAILURE ->
                "options.raft.giveUpAfter=100ms; faults=[crash: {node: [3, 4, 5], at: 3s, lasts: 1s}]";
            case IMPATIENT_CLIENTS -> "options.raft.giveUpAfter=1s; " + TRANSFER + "1}]";
            case ADMINISTRATION -> DISRUPTIVE + TRANSFER + "1}]";
            case BARE_QUORUM -> "network={ordering: DATAGRAM, loss: 0.01}; faults=[crash: {node: 5, at: 2s}]";
            case BANDWIDTH_LIMIT -> "faults=[degrade: {from: [3, 4, 5], at: 2s, bandwidth: 1kbps}]";
            case THROTTLED_TRANSFER -> THROTTLE + "100}; faults=[crash: {node: 5, at: 1s, lasts: 6s}]";
            // with over 25 ms, the heartbeats alone would overload the leader, and that group would rightly fail
            case SLOW_HOP, OVERLOAD -> "overrides=[{nodes: [3, 4, 5], costs: {receiveMessage: 20ms}}]";
            case UNSUPPORTED_KIND, LOAD_SHEDDING, SHARED_MACHINE, REAL_THREADS, FULL_QUEUE -> "";
        };
    }

    private static String throughout(Disturbance cause) {
        return switch (cause) {
            case FAULT -> "faults=[isolate: {node: CLIENT, at: 2s}]";
            case BAD_LUCK -> "network={ordering: DATAGRAM, loss: 0.01}";
            case UNSUPPORTED_KIND -> "workload.openLoop.operations.writes={put: 3, append: 1}";
            case IMPATIENT_CLIENTS -> "options.raft.giveUpAfter=50ms; network.topology.mesh.delay=6ms";
            default -> "";
        };
    }

    boolean needsTwoGroups() {
        return place == Place.OTHER_GROUP || cause == Disturbance.SHARED_MACHINE;
    }

    /** Returns whether this is the given cause, in the group that has the defect. */
    boolean is(Disturbance other) {
        return cause == other && place != Place.OTHER_GROUP;
    }

    @Override
    public String toString() {
        return cause == null ? "alone" : cause + " " + place;
    }
}
