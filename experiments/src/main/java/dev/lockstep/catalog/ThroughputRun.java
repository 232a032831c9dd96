package dev.lockstep.catalog;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.Topology;
import dev.lockstep.raft.Persistence;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.WriteMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of {@link RaftThroughput}. The factories check that the scenario meets the assumptions of {@link LeaderLoad}.
 *
 * @param scenario the scenario to run
 * @param setup the inputs of the closed form
 */
record ThroughputRun(Scenario scenario, LeaderLoad.Setup setup) {

    /** The keys {@code k0} to {@code k9} have equal length. */
    private static final int KEYS_OF_EQUAL_LENGTH = 10;

    private static final int KEY_BYTES = 2;

    private static final double OPERATIONS_OF_EACH_CLIENT = 100;

    /**
     * Returns one run for each point of the grid.
     *
     * @throws InvalidInputException if a run violates an assumption of the closed form
     */
    static List<ThroughputRun> of(Scenario base, ThroughputGrid grid) {
        List<ThroughputRun> runs = new ArrayList<>();
        for (ByteSize value : grid.values()) {
            for (int servers : grid.servers()) {
                for (int clients : grid.clients()) {
                    runs.add(of(base, value, servers, clients));
                }
            }
        }
        return runs;
    }

    static ThroughputRun of(Scenario base, ByteSize value, int servers, int clients) {
        if (!(base.workload() instanceof ClosedLoop loop)) {
            throw new InvalidInputException(
                    "workload must be a closedLoop: the model derives throughput from the clients' latency");
        }
        require(loop.outstanding() == 1, "workload.closedLoop.outstanding", loop.outstanding(), "be 1: vary clients");
        require(
                loop.thinkTime().equals(DurationDistribution.ZERO),
                "workload.closedLoop.thinkTime",
                loop.thinkTime(),
                "be 0s");
        OperationMix mix = loop.operations();
        require(
                mix.readShare() == 0,
                "operations.readShare",
                mix.readShare(),
                "be 0: only writes pass through the log");
        require(mix.writes().equals(WriteMix.defaults()), "operations.writes", mix.writes(), "be puts only");
        int keys = mix.keys().count();
        require(keys <= KEYS_OF_EQUAL_LENGTH, "operations.keys.count", keys, "be at most 10: names of equal length");
        Scenario scenario = base.edit()
                .nodes(servers)
                .clients(clients)
                .workload(loop.withOperations(mix.withValueBytes(value.bytes())))
                .build();
        LeaderLoad.Setup setup = setup(scenario, (int) value.bytes());
        requireSpacedMessages(setup);
        requireQueueCapacity(setup, clients);
        return new ThroughputRun(
                scenario.edit().duration(duration(scenario, setup)).build(), setup);
    }

    /**
     * Returns the scenario's duration, extended until each client completes 100 operations. Clients tend to
     * synchronize, so a measurement window can be off by one operation per client.
     */
    private static Duration duration(Scenario scenario, LeaderLoad.Setup setup) {
        double perSecond = LeaderLoad.of(setup).boundPerSecond(scenario.clients());
        Duration needed = scenario.workload()
                .start()
                .plusSeconds(1 + (long) Math.ceil(OPERATIONS_OF_EACH_CLIENT * scenario.clients() / perSecond));
        return needed.compareTo(scenario.duration()) > 0 ? needed : scenario.duration();
    }

    /** Returns the table row for the result of this run. */
    ThroughputRow row(RunResult result) {
        long startNanos = scenario.workload().start().toNanos();
        Simulation idle = Runner.prepare(scenario, result.seed()).simulation();
        idle.runUntil(startNanos);
        double idleCpuSeconds = idle.cpuNanos(ThroughputRow.LEADER) / NANOS_PER_SECOND;
        return ThroughputRow.of(setup, scenario.clients(), startNanos / NANOS_PER_SECOND, idleCpuSeconds, result);
    }

    private static LeaderLoad.Setup setup(Scenario scenario, int valueBytes) {
        if (!(scenario.options() instanceof RaftOptions options)) {
            throw new InvalidInputException("protocol=" + scenario.protocol() + " must be raft");
        }
        int batch = options.replication().maxBatchEntries();
        require(batch == 1, "options.replication.maxBatchEntries", batch, "be 1: one entry in each AppendEntries");
        require(
                options.persistence() == Persistence.BACKGROUND,
                "options.persistence",
                options.persistence(),
                "be BACKGROUND, or the CPU waits for the disk");
        DurationDistribution fsync = scenario.disk().fsync();
        require(fsync.equals(DurationDistribution.ZERO), "disk.fsync", fsync, "be 0s: syncs are shared");
        if (!(scenario.network().topology() instanceof Topology.Mesh mesh)) {
            throw new InvalidInputException("network.topology must be a mesh");
        }
        if (mesh.clientDelay() != null || mesh.localDelay() != null || scenario.overrides() != null) {
            throw new InvalidInputException(
                    "localDelay, clientDelay and overrides must not be set: the model treats all nodes alike");
        }
        Bandwidth nic = scenario.network().bandwidth();
        if (nic == null) {
            throw new InvalidInputException("network.bandwidth=null must be set: the NIC is part of the model");
        } else if (nic.upload() != null || nic.download() != null || nic.turn() != null) {
            throw new InvalidInputException(
                    "network.bandwidth.upload, download and turn must not be set: the model has only the rate");
        }
        return new LeaderLoad.Setup(
                scenario.nodes(),
                scenario.costs(),
                nic,
                mesh.delay().nanos().mean(),
                scenario.disk().writeByteNanos(),
                options.replication().pipelineEntries(),
                KEY_BYTES,
                valueBytes);
    }

    /** Checks that a follower finishes handling a message before the NIC delivers the next one. */
    private static void requireSpacedMessages(LeaderLoad.Setup setup) {
        double spacing = (setup.servers() - 1) * setup.onWireNanos(setup.append());
        double handling = LeaderLoad.of(setup).followerCpuNanos();
        require(
                spacing >= handling,
                "network.bandwidth.rate",
                setup.nic().rate(),
                "be lower for values of " + setup.valueBytes() + " bytes and " + setup.servers()
                        + " servers: messages reach a follower every " + Math.round(spacing) + " ns and take "
                        + Math.round(handling) + " ns to handle, so acknowledgements would be coalesced");
    }

    private static void requireQueueCapacity(LeaderLoad.Setup setup, int clients) {
        long requiredBytes = (long) clients
                * (setup.servers() - 1)
                * setup.nic().wireBytes(setup.append().sizeBytes());
        require(
                setup.nic().queue().bytes() >= requiredBytes,
                "network.bandwidth.queue",
                setup.nic().queue(),
                "hold the messages of " + clients + " clients, " + requiredBytes + " bytes");
    }

    private static void require(boolean holds, String field, Object value, String allowed) {
        if (!holds) {
            throw new InvalidInputException(field + "=" + value + " must " + allowed);
        }
    }
}
