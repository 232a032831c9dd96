package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.Rounded;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Topology;
import dev.lockstep.raft.ClientMessage;
import dev.lockstep.raft.GuardOptions;
import dev.lockstep.raft.InitialState;
import dev.lockstep.raft.RaftMessage;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a benchmark and parameters into a scenario, with the protocol, options and network of a base scenario. */
public final class BenchmarkScenarios {

    /** More clients share this many connections, as is usual with etcd's benchmark. */
    private static final int MAX_CONNECTIONS = 100;

    private static final int MIN_CONNECTIONS = 30;
    private static final int MAX_CLIENTS = 20_000;
    private static final int READ_KEYS = 1_000;

    private final Scenario base;
    private final @Nullable RaftOptions raft;

    /**
     * Ignores the size, workload, faults and administration of the scenario.
     *
     * @throws InvalidInputException unless it is one cluster of equal machines
     */
    public BenchmarkScenarios(Scenario scenario) {
        if (scenario.groups() > 1
                || scenario.machines() != null
                || scenario.process() != null
                || scenario.overrides() != null) {
            throw new InvalidInputException(
                    "groups, machines, process and overrides must not be set: a fit assumes one cluster of equal machines");
        }
        base = scenario.edit()
                .faults(new FaultPlan(List.of()))
                .randomFaults(null)
                .churn(null)
                .administration(List.of())
                .randomAdministration(null)
                .controllers(null)
                .logicalProcesses(null)
                .preload(null)
                .window(null)
                .toScenario();
        raft = scenario.options() instanceof RaftOptions options ? options : null;
    }

    /** Returns whether a benchmark's target can be simulated. Otherwise the protocol's clients choose the member. */
    boolean attachesClients() {
        return raft != null && raft.requests().forwarding();
    }

    /** The delays between regions are given, and only Raft's kinds of request are known. */
    List<Parameter> fitted() {
        return Stream.of(Parameter.values())
                .filter(parameter -> switch (parameter) {
                    case CLIENT_DELAY, MEMBER_DELAY -> base.network().topology() instanceof Topology.Mesh;
                    case WRITE_HANDLING, READ_HANDLING -> raft != null;
                    case PROPOSAL_HANDLING -> attachesClients();
                    default -> true;
                })
                .toList();
    }

    /** Returns false if the parameter certainly has no effect on the benchmark, which saves a simulation. */
    boolean mayAffect(Parameter parameter, Benchmark benchmark) {
        boolean isLocal = benchmark.operation() == Operation.SERIALIZABLE;
        return raft == null
                || switch (parameter) {
                    case FSYNC, DISK_BYTE, WRITE_HANDLING ->
                        benchmark.writes() || raft.reads().mode() == ReadMode.LOG;
                    case READ_HANDLING -> benchmark.reads();
                    case PROPOSAL_HANDLING -> benchmark.writes() && benchmark.target() != Target.LEADER;
                    case MEMBER_DELAY -> benchmark.members() > 1 && !isLocal;
                    default -> true;
                };
    }

    /** Returns why the benchmark cannot be simulated, if so. */
    Optional<String> obstacle(Benchmark benchmark) {
        try {
            requireSupported(benchmark);
            Scenario scenario = scenario(benchmark, Duration.ofSeconds(1));
            if (benchmark.reads()
                    && scenario.deployment().isLinearizable() == (benchmark.operation() == Operation.SERIALIZABLE)) {
                return Optional.of(
                        "its reads are " + (scenario.deployment().isLinearizable() ? "" : "not ") + "linearizable");
            }
            return OperationKinds.warning(Protocols.named(base.protocol()), scenario.options(), scenario.workload());
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void requireSupported(Benchmark benchmark) {
        if (benchmark.clients() > MAX_CLIENTS) {
            throw new IllegalArgumentException("clients=" + benchmark.clients() + " must be at most " + MAX_CLIENTS);
        }
        boolean isSpread =
                benchmark.operation() == Operation.SERIALIZABLE && benchmark.clients() > 1 && benchmark.members() > 1;
        if (!attachesClients()
                && (benchmark.target() == Target.FOLLOWER || (isSpread && benchmark.target() == Target.LEADER))) {
            throw new IllegalArgumentException("its clients choose their member, unlike those of the etcd presets");
        }
        if (benchmark.reads()
                && benchmark.hasLargeValues()
                && !Protocols.named(base.protocol()).supportsPreload()) {
            throw new IllegalArgumentException("it does not support preloading, so reads would return no values");
        }
    }

    /** Returns the scenario of a benchmark whose load lasts the given time, with the costs of the base. */
    public Scenario scenario(Benchmark benchmark, Duration load) {
        OperationMix mix = benchmark.writes() ? OperationMix.defaults() : Workloads.uniformKeys(READ_KEYS);
        int connections = connections(benchmark.clients());
        ClosedLoop workload = Workloads.closedLoop(benchmark.clients() / connections)
                .withOperations(mix.withReadShare(benchmark.readFraction())
                        .withValueBytes(Math.max(1, benchmark.valueBytes()))
                        .withPreloaded(benchmark.reads()));
        return base.edit()
                .nodes(benchmark.members())
                .clients(connections)
                .options(raft == null ? base.options() : options(raft, benchmark))
                .workload(workload)
                .duration(workload.start().plus(load))
                .build();
    }

    Scenario scenario(Benchmark benchmark, Duration load, Parameters parameters) {
        return scenario(benchmark, load)
                .edit()
                .costs(costs(parameters))
                .disk(disk(parameters))
                .network(base.network().withTopology(topology(parameters)))
                .build();
    }

    /** Returns a divisor, since all client nodes have the same number of requests in flight. */
    private static int connections(int clients) {
        return IntStream.rangeClosed(MIN_CONNECTIONS, MAX_CONNECTIONS)
                .filter(count -> clients % count == 0)
                .max()
                .orElse(clients);
    }

    /** Member 0 leads. */
    private RaftOptions options(RaftOptions given, Benchmark benchmark) {
        RaftOptions options = RecordCopy.with(given, "initialState", new InitialState(1, 0, List.of()));
        // the real cluster has served the benchmark, whatever its limits were
        GuardOptions guards = RecordCopy.with(RecordCopy.with(given.guards(), "quotaBytes", 0L), "maxRequestBytes", 0L);
        options = RecordCopy.with(options, "guards", guards);
        if (benchmark.operation() == Operation.SERIALIZABLE) {
            options = RecordCopy.with(options, "reads", RecordCopy.with(given.reads(), "mode", ReadMode.LOCAL_STALE));
        }
        List<Integer> members = switch (benchmark.target()) {
            case LEADER -> List.of(0);
            case FOLLOWER -> List.of(1);
            // too few clients for every member are most likely to reach followers
            case ALL ->
                benchmark.clients() < benchmark.members()
                        ? IntStream.range(1, benchmark.members()).boxed().toList()
                        : List.of();
        };
        return attachesClients()
                ? RecordCopy.with(options, "requests", RecordCopy.with(given.requests(), "members", members))
                : options;
    }

    CostModel costs(Parameters parameters) {
        CostModel given = base.costs();
        Duration message = Rounded.duration(parameters.get(Parameter.MESSAGE));
        double perByte = Rounded.number(parameters.get(Parameter.CPU_BYTE));
        Map<String, Duration> handle = new TreeMap<>(Objects.requireNonNullElse(given.handle(), Map.of()));
        if (raft != null) {
            handle.put(
                    ClientMessage.ClientRequest.class.getSimpleName(),
                    Rounded.duration(parameters.get(Parameter.WRITE_HANDLING)));
            handle.put(
                    ClientMessage.ReadRequest.class.getSimpleName(),
                    Rounded.duration(parameters.get(Parameter.READ_HANDLING)));
        }
        if (attachesClients()) {
            handle.put(
                    RaftMessage.Proposal.class.getSimpleName(),
                    Rounded.duration(parameters.get(Parameter.PROPOSAL_HANDLING)));
        }
        return new CostModel(
                message,
                perByte,
                message,
                perByte,
                given.timeout(),
                Rounded.duration(parameters.get(Parameter.APPLY)),
                given.snapshotKib(),
                given.digest(),
                given.makeMac(),
                given.checkMac(),
                given.sign(),
                given.checkSignature(),
                handle.isEmpty() ? null : handle);
    }

    Disk disk(Parameters parameters) {
        return new Disk(constant(parameters, Parameter.FSYNC), Rounded.number(parameters.get(Parameter.DISK_BYTE)));
    }

    Topology topology(Parameters parameters) {
        return base.network().topology() instanceof Topology.Mesh
                ? new Topology.Mesh(constant(parameters, Parameter.MEMBER_DELAY))
                        .withClientDelay(constant(parameters, Parameter.CLIENT_DELAY))
                : base.network().topology();
    }

    private static DurationDistribution constant(Parameters parameters, Parameter parameter) {
        return DurationDistribution.constant(Rounded.duration(parameters.get(parameter)));
    }
}
