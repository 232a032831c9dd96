package dev.lockstep.explore.generate;

import java.util.List;

/**
 * Options, faults or scenario fields that exploration never generates, with the reason. {@link #ALL} is the complete
 * list; a test fails if an entry is missing or stale. Excluded numbers may still occur in runs at the {@link OptionEdges}.
 *
 * @param protocols the built-in protocols whose options are excluded; empty for faults and scenario fields
 * @param items paths such as {@code options.reads.mode}, which include everything below them, or paths with one value,
 *     such as {@code options.reads.mode=LOCAL_STALE}
 */
record Exclusion(List<String> protocols, List<String> items, String reason) {

    private static final List<String> ANY = List.of();
    private static final List<String> RAFT = List.of("raft");
    private static final List<String> PBFT = List.of("pbft");

    private static final List<String> EPIDEMICS = List.of("rumor", "anti-entropy", "gossip");

    static final List<Exclusion> ALL = List.of(
            of(RAFT, "reads may be stale by design", "options.reads.mode=LOCAL_STALE"),
            of(RAFT, "loses committed entries by design", "options.membership.ownTermFirst=false"),
            of(
                    RAFT,
                    "too slow for the liveness bound",
                    "options.snapshots.chunkBytes=1",
                    "options.snapshots.bytesPerSecond=1"),
            of(
                    RAFT,
                    "generates none of the retries that sessions must deduplicate",
                    "options.requests.atMostOnce=true"),
            of(
                    RAFT,
                    "kept as the scenario sets them; explore a scenario with an etcd preset to cover them",
                    "options.guards",
                    "options.replication.exitOnLostLog=true",
                    "options.replication.separateConnections=true",
                    "options.replication.workerThreads=true"),
            of(RAFT, "changes only timing, as a pause does", "options.snapshots.blocking=true"),
            of(List.of("swim"), "changes only the size of messages", "options.extensions.memberBytes"),
            of(
                    List.of("swim"),
                    "rejects every write, which only a run at the edges may do",
                    "options.extensions.userEvents.maxBytes=1"),
            of(PBFT, "every crash would count against f", "options.persistence=MEMORY"),
            of(PBFT, "one Byzantine replica could forge a result", "options.clients.replyQuorum=1"),
            of(EPIDEMICS, "the user chooses the graph, and generated options keep it", "options.peers.graph"),
            of(
                    List.of("broadcast", "gossipsub"),
                    "the user chooses the graph, and generated options keep it",
                    "options.graph"),
            of(List.of("gossipsub"), "a lower limit only rejects writes", "options.maxMessageBytes"),
            of(EPIDEMICS, "requires a topology with regions", "options.peers.selection=SPATIAL"),
            of(
                    ANY,
                    "multiply the cost of a run, so they are kept as the scenario sets them; explore raft-machines",
                    "groups",
                    "machines"),
            of(
                    ANY,
                    "kept as the scenario sets them: a limit that suits one protocol and load would kill others at once",
                    "memory",
                    "overrides.memory"),
            of(ANY, "names the user's own class, so it is kept as the scenario sets it", "network.model"),
            of(
                    List.of("raft", "pbft", "swim", "rumor", "anti-entropy", "gossip", "broadcast", "gossipsub"),
                    "only the variant that reads a parameter knows its range",
                    "options.extra"),
            of(
                    ANY,
                    "changes only timing, which the common rate and degrade faults vary",
                    "network.bandwidth.upload",
                    "network.bandwidth.download",
                    "network.bandwidth.turn",
                    "overrides.bandwidth"),
            of(ANY, "limits what is generated", "faultModel"),
            of(ANY, "without it, retries can overload a correct cluster for ever", "flowControl"),
            of(ANY, "only records where a file comes from", "runtimeRevision"),
            of(ANY, "follows from the keys that are generated", "routing"),
            of(ANY, "changes only timing, which slow faults and overrides vary", "costs", "disk", "process"),
            of(ANY, "changes only the order of simultaneous events, as shuffleTies does", "logicalProcesses"),
            of(ANY, "kept as the scenario sets them; explore a scenario with controllers to cover them", "controllers"),
            of(ANY, "never ends, so liveness would be undecided; pause faults are generated", "pauses"),
            of(ANY, "expands to crashes, which are generated", "churn"),
            of(
                    ANY,
                    "no protocol declares which options may differ between replicas; short runs change live options on all",
                    "overrides.options",
                    "overrides.from",
                    "overrides.live"),
            of(
                    ANY,
                    "generated only for SWIM, which has both transports",
                    "faults.partition.transport",
                    "faults.isolate.transport",
                    "faults.oneWay.transport",
                    "faults.degrade.transport"),
            of(
                    ANY,
                    "the type of a message implies its transport",
                    "faults.dropMessages.transport",
                    "faults.delayMessages.transport"),
            of(ANY, "generated only for nodes that have threads", "faults.slowThreads"),
            of(
                    ANY,
                    "generated only for protocols that use sockets or notice closed connections",
                    "faults.kill",
                    "faults.resetConnection"),
            of(ANY, "only the protocol knows the names of its cells", "faults.corruptDisk.cell"),
            of(
                    ANY,
                    "a trigger injects crashes, pauses, disk stalls and link faults; others are placed by time",
                    "faults.trigger.inject",
                    "faults.trigger.healthTimeout"),
            of(
                    ANY,
                    "another notation for what is generated",
                    "faults.overload.nodes",
                    "faults.restoreBackup.takenAt",
                    "preload.size",
                    "workload.operations.preloaded"),
            of(ANY, "generated as the first phase of a load", "workload.openLoop", "workload.closedLoop"),
            of(ANY, "only a pattern of puts, which other loads generate", "workload.renewals"),
            of(ANY, "lists given operations instead of generating them", "workload.trace", "workload.script"),
            of(
                    ANY,
                    "fixed delays do not scale with the timeouts; degrade faults delay single links",
                    "network.topology.regions",
                    "network.topology.mesh.clientDelay",
                    "network.topology.mesh.localDelay"),
            of(
                    ANY,
                    "other values lose messages for good, so liveness would be undecided",
                    "network.bandwidth.queue",
                    "network.retransmission.attempts"),
            of(
                    ANY,
                    "only reshapes a distribution that is varied otherwise",
                    "network.bandwidth.header",
                    "network.burstLoss.lossInGood",
                    "network.burstLoss.lossInBad",
                    "network.retransmission.longest",
                    "workload.rate.stairs",
                    "workload.gaps",
                    "workload.operations.keys.hotSpot",
                    "workload.operations.valueSize.exponential",
                    "workload.operations.valueSize.logNormal",
                    "workload.operations.valueSize.mixture"));

    /** Returns the exclusions that apply to a protocol. */
    static List<Exclusion> of(String protocol) {
        return ALL.stream()
                .filter(exclusion -> exclusion.protocols.isEmpty() || exclusion.protocols.contains(protocol))
                .toList();
    }

    private static Exclusion of(List<String> protocols, String reason, String... items) {
        return new Exclusion(protocols, List.of(items), reason);
    }

    /** Returns whether this exclusion applies to a path or value. */
    boolean covers(String item) {
        return items.stream().anyMatch(own -> includes(own, item));
    }

    static boolean includes(String path, String item) {
        return item.equals(path) || item.startsWith(path + ".") || item.startsWith(path + "=");
    }
}
