package dev.lockstep.curves;

import static dev.lockstep.curves.Conditions.CHURN_DOWNTIME;
import static dev.lockstep.curves.Conditions.CHURN_SESSION;
import static dev.lockstep.curves.Conditions.DATAGRAMS;
import static dev.lockstep.curves.Conditions.FAR_REGION;
import static dev.lockstep.curves.Conditions.JITTER;
import static dev.lockstep.curves.Conditions.REGIONS;
import static dev.lockstep.curves.Conditions.WAN;
import static dev.lockstep.curves.Conditions.fault;
import static dev.lockstep.curves.Gauge.AVAILABILITY;
import static dev.lockstep.curves.Gauge.CONVERGENCE;
import static dev.lockstep.curves.Gauge.DELIVERY;
import static dev.lockstep.curves.Gauge.DOWNTIME;
import static dev.lockstep.curves.Gauge.MEAN;
import static dev.lockstep.curves.Gauge.MESSAGES;
import static dev.lockstep.curves.Gauge.P99;
import static dev.lockstep.curves.Gauge.THROUGHPUT;
import static dev.lockstep.curves.Parameter.Worse.HIGH;
import static dev.lockstep.curves.Parameter.Worse.LOW;
import static dev.lockstep.curves.Parameter.Worse.NEITHER;
import static dev.lockstep.curves.Parameter.integer;
import static dev.lockstep.curves.Parameter.micros;
import static dev.lockstep.curves.Parameter.millis;
import static dev.lockstep.curves.Parameter.number;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The curves of the key-value stores: Raft, PBFT, gossip and the etcd preset. */
final class StoreCurves {
    private static final Parameter ROUND_TRIP = Parameter.roundTrip(600);
    private static final Parameter STEADY_ROUND_TRIP = ROUND_TRIP.pastSlowStart();
    private static final Parameter NODES = integer("nodes", 4, 25, HIGH);
    private static final Parameter LOSS = number("network.loss", 0.002, 0.1, HIGH);
    private static final Parameter MEGABITS = Parameter.megabits(5, 2_000);
    private static final Parameter SEND = millis("costs.sendMessage", 0.001, 0.3, HIGH);
    private static final Parameter APPLY = millis("costs.apply", 0.002, 2, HIGH);
    private static final Parameter FSYNC = millis("disk.fsync", 0.05, 50, HIGH);
    private static final Parameter VARYING_FSYNC = Parameter.of(
            "varyingFsyncMs",
            "disk.fsync",
            x -> "{logNormal: {median: " + micros(x) + ", p90: " + micros(2.5 * x) + "}}",
            0.05,
            50,
            HIGH);
    private static final Parameter VALUE_SIZE =
            integer("LOOP.operations.valueSize", 30, 100_000, HIGH).with("LOOP.operations.keys.count=100");
    private static final Parameter RATE = number("LOOP.rate", 5, 1_000, HIGH);
    private static final Parameter LOW_RATE = number("LOOP.rate", 2, 300, HIGH);
    private static final Parameter OUTSTANDING = integer("LOOP.outstanding", 1, 40, NEITHER);

    private static final List<Parameter> ENVIRONMENT = List.of(
            STEADY_ROUND_TRIP,
            JITTER,
            LOSS.with(WAN),
            LOSS.named("datagramLoss").with(WAN, DATAGRAMS),
            MEGABITS,
            millis("costs.receiveMessage", 0.001, 0.3, HIGH),
            SEND,
            number("costs.sendByteNanos", 1, 300, HIGH),
            APPLY,
            FSYNC,
            VALUE_SIZE,
            NODES,
            number("LOOP.operations.readShare", 0.1, 1, NEITHER));

    private static final List<Parameter> RAFT_OPTIONS = List.of(
            integer("options.replication.maxBatchEntries", 1, 128, NEITHER),
            integer("options.replication.pipelineEntries", 1, 128, LOW).with(WAN),
            millis("options.replication.batchDelay", 0.05, 10, NEITHER),
            millis("options.heartbeatInterval", 5, 800, NEITHER).with(WAN),
            millis("options.retryTimeout", 10, 200, NEITHER).with(WAN));

    private static final List<Parameter> PBFT_OPTIONS = List.of(
            millis("costs.checkMac", 0.001, 0.2, HIGH),
            millis("costs.digest", 0.001, 0.2, HIGH),
            integer("options.batching.maxRequests", 1, 128, NEITHER),
            integer("options.batching.concurrentBatches", 1, 128, NEITHER).with(WAN),
            millis("options.clients.retryTimeout", 20, 400, NEITHER).with(WAN),
            millis("options.viewChangeTimeout", 20, 400, NEITHER).with(WAN));

    private static final List<Parameter> GOSSIP_OPTIONS = List.of(
            millis("options.period", 25, 1_900, NEITHER).with("network.latency=25ms"),
            integer("options.fanOut", 1, 8, NEITHER).with("nodes=10"),
            millis("options.answerTimeout", 25, 400, NEITHER).with(WAN));

    private final Setup system;
    private final boolean hasLeader;

    private StoreCurves(String name, String yaml, double startSeconds) {
        this.system = Setup.of(name, yaml, startSeconds);
        this.hasLeader = !name.equals("gossip");
    }

    static Stream<Curve> all() {
        return Stream.of(
                        new StoreCurves("raft", "protocol: raft", 6).ofProtocol(RAFT_OPTIONS, 80),
                        new StoreCurves("pbft", "protocol: pbft", 1).ofProtocol(PBFT_OPTIONS, 40),
                        new StoreCurves("gossip", "protocol: gossip", 1).ofProtocol(GOSSIP_OPTIONS, 80),
                        new StoreCurves("etcd", "preset: etcd-3.5, nodes: 3", 6).ofPreset())
                .flatMap(Function.identity());
    }

    private Stream<Curve> ofProtocol(List<Parameter> options, int maxNodes) {
        Setup byDefault = open(system.byDefault(12)).measuring(THROUGHPUT, MEAN, P99, MESSAGES);
        Setup regions = steady("regions", 100, 10).with(REGIONS);
        Setup pause = open(system.openLoop("pause", 100, 8)).with(fault("pause", victim() + ", lasts: 500ms"));
        return Stream.of(
                        byDefault.against(STEADY_ROUND_TRIP, integer("nodes", 4, maxNodes, HIGH)),
                        light().against(ENVIRONMENT),
                        light().against(options),
                        light().against(RATE.with(WAN), integer("clients", 1, 300, NEITHER)),
                        closed().against(STEADY_ROUND_TRIP, MEGABITS, NODES, FSYNC, VARYING_FSYNC, APPLY, SEND),
                        writes().against(STEADY_ROUND_TRIP, MEGABITS),
                        saturated().against(ENVIRONMENT),
                        saturated().against(options),
                        saturated().against(VARYING_FSYNC, integer("clients", 1, 30, NEITHER), OUTSTANDING),
                        crash().against(ROUND_TRIP, NODES, FSYNC, VALUE_SIZE, LOW_RATE),
                        hasLeader ? pause.against(ROUND_TRIP) : Stream.<Curve>empty(),
                        regions.against(FAR_REGION, RATE, LOSS, MEGABITS, APPLY, NODES),
                        partition().against(ROUND_TRIP, LOW_RATE, partitionLength()),
                        churn().against(ROUND_TRIP, CHURN_SESSION, CHURN_DOWNTIME))
                .flatMap(Function.identity());
    }

    private Stream<Curve> ofPreset() {
        Parameter rtt = millis("rtt", 1, 600, HIGH);
        Parameter steadyRtt = rtt.pastSlowStart();
        Parameter nodes = integer("nodes", 3, 11, HIGH);
        Parameter heartbeat = integer("settings.heartbeat-interval", 10, 200, NEITHER);
        Parameter election = integer("settings.election-timeout", 500, 2_500, NEITHER);
        return Stream.of(
                        light().against(steadyRtt, LOSS.with("rtt=20ms"), MEGABITS, APPLY, FSYNC, VALUE_SIZE, nodes),
                        light().against(RATE.with("rtt=20ms"), heartbeat.with("rtt=20ms")),
                        closed().against(steadyRtt, MEGABITS, VARYING_FSYNC),
                        writes().against(steadyRtt, MEGABITS),
                        saturated().against(steadyRtt, APPLY, VARYING_FSYNC, VALUE_SIZE, nodes, OUTSTANDING),
                        crash().against(rtt, election, LOW_RATE),
                        partition().against(rtt, partitionLength()))
                .flatMap(Function.identity());
    }

    private Setup light() {
        return steady("light", 200, 6);
    }

    private Setup steady(String load, double rate, double seconds) {
        return open(system.openLoop(load, rate, seconds)).measuring(MEAN, P99, MESSAGES);
    }

    /** Returns the default closed loop, in which each client has one request. */
    private Setup closed() {
        return system.closedLoop("closed", 1, 1_000, 0.2).measuring(THROUGHPUT, MEAN);
    }

    /** Returns a closed loop of 100 writes on few connections, whose bursts fill a NIC or a congestion window. */
    private Setup writes() {
        return system.closedLoop("writes", 20, 4_000, 0.2)
                .with("clients=5", "LOOP.operations.readShare=0")
                .measuring(THROUGHPUT, MEAN);
    }

    private Setup saturated() {
        return system.closedLoop("saturated", hasLeader ? 12 : 32, 4_000, 0.05)
                .with("clients=10")
                .measuring(THROUGHPUT, MEAN, AVAILABILITY, DOWNTIME);
    }

    private Setup crash() {
        return open(system.openLoop("crash", 100, 16)).with(fault("crash", victim()));
    }

    private Setup partition() {
        Setup setup = open(system.openLoop("partition", 50, 30)).with(fault("isolate", victim() + ", lasts: 8s"));
        return hasLeader ? setup : setup.measuring(CONVERGENCE);
    }

    private Parameter partitionLength() {
        return Conditions.lengthOf("isolate", victim(), 0.2, 10);
    }

    private Setup churn() {
        return open(system.openLoop("churn", 30, 40)).with(Conditions.churn(system.startSeconds() + 2, 10));
    }

    /** Adds the metrics that every open loop has. */
    private Setup open(Setup setup) {
        return hasLeader ? setup.measuring(AVAILABILITY, DOWNTIME) : setup.measuring(AVAILABILITY, DOWNTIME, DELIVERY);
    }

    private String victim() {
        return "node: " + (hasLeader ? "leader" : "0") + ", at: " + (system.startSeconds() + 5) + "s";
    }
}
