package dev.lockstep.curves;

import static dev.lockstep.curves.Conditions.CHURN_DOWNTIME;
import static dev.lockstep.curves.Conditions.CHURN_SESSION;
import static dev.lockstep.curves.Conditions.DATAGRAMS;
import static dev.lockstep.curves.Conditions.FAR_REGION;
import static dev.lockstep.curves.Conditions.JITTER;
import static dev.lockstep.curves.Conditions.WAN;
import static dev.lockstep.curves.Conditions.fault;
import static dev.lockstep.curves.Gauge.ALL_MESSAGES;
import static dev.lockstep.curves.Gauge.DELIVERY;
import static dev.lockstep.curves.Gauge.FALSE_POSITIVES;
import static dev.lockstep.curves.Gauge.FIRST_DETECTION;
import static dev.lockstep.curves.Gauge.LAST_DETECTION;
import static dev.lockstep.curves.Gauge.MESSAGES;
import static dev.lockstep.curves.Gauge.REACH;
import static dev.lockstep.curves.Gauge.REDUNDANCY;
import static dev.lockstep.curves.Gauge.RELIABILITY;
import static dev.lockstep.curves.Gauge.WRONG_VIEWS;
import static dev.lockstep.curves.Parameter.Worse.HIGH;
import static dev.lockstep.curves.Parameter.Worse.NEITHER;
import static dev.lockstep.curves.Parameter.integer;
import static dev.lockstep.curves.Parameter.millis;
import static dev.lockstep.curves.Parameter.number;

import java.util.function.Function;
import java.util.stream.Stream;

/** The curves of SWIM, rumor mongering, broadcast and Gossipsub. Their round trips reach beyond the protocols' periods. */
final class GossipCurves {
    private static final Parameter ROUND_TRIP = Parameter.roundTrip(2_500);
    private static final Parameter NODES = integer("nodes", 12, 100, HIGH);
    private static final Parameter LOSS =
            number("network.loss", 0.005, 0.3, HIGH).with(WAN);
    private static final Parameter DATAGRAM_LOSS = LOSS.named("datagramLoss").with(WAN, DATAGRAMS);
    private static final Parameter RATE = number("LOOP.rate", 1, 50, HIGH).with(WAN);
    private static final Parameter MEGABITS = Parameter.megabits(0.2, 100);
    private static final String HALVES = "groups: [[0..14], [15..29]], at: 15s";
    private static final String PARTITION = fault("partition", HALVES + ", lasts: 10s");
    private static final Parameter PARTITION_LENGTH = Conditions.lengthOf("partition", HALVES, 0.5, 30);

    private GossipCurves() {}

    static Stream<Curve> all() {
        return Stream.of(swim(), rumor(), broadcast(), gossipsub()).flatMap(Function.identity());
    }

    private static Stream<Curve> swim() {
        Setup system = Setup.of("swim", "protocol: swim, nodes: 30", 1);
        Setup crashes = system.withoutLoad("crash", 90)
                .with("faults=[{crash: {node: 1, at: 5s}}, {crash: {node: 4, at: 15.3s}},"
                        + " {crash: {node: 7, at: 25.5s}}, {crash: {node: 10, at: 35.8s}}]")
                .measuring(FIRST_DETECTION, LAST_DETECTION, FALSE_POSITIVES, ALL_MESSAGES);
        Setup partition =
                system.withoutLoad("partition", 120).with(PARTITION, DATAGRAMS).measuring(WRONG_VIEWS, ALL_MESSAGES);
        Setup churn = system.withoutLoad("churn", 90)
                .with(Conditions.churn(5, 20), DATAGRAMS)
                .measuring(FALSE_POSITIVES, ALL_MESSAGES);
        Setup events = Setup.of("memberlist", "preset: memberlist-lan, nodes: 30", 1)
                .openLoop("events", 2, 30)
                .measuring(DELIVERY, ALL_MESSAGES);
        return Stream.of(
                        crashes.against(ROUND_TRIP, JITTER, FAR_REGION, LOSS, DATAGRAM_LOSS, NODES),
                        crashes.against(
                                millis("options.period", 600, 2_500, NEITHER),
                                millis("options.pingTimeout", 10, 900, NEITHER).with(WAN),
                                integer("options.suspicionMultiplier", 1, 10, NEITHER),
                                integer("options.k", 1, 8, NEITHER).with(DATAGRAMS, "network.loss=0.1")),
                        partition.against(ROUND_TRIP, PARTITION_LENGTH),
                        churn.against(ROUND_TRIP, CHURN_SESSION, CHURN_DOWNTIME),
                        events.against(millis("rtt", 1, 2_500, HIGH), number("network.loss", 0.005, 0.3, HIGH)),
                        events.against(NODES, number("LOOP.rate", 1, 50, HIGH)))
                .flatMap(Function.identity());
    }

    private static Stream<Curve> rumor() {
        Setup system = Setup.of("rumor", "protocol: rumor, nodes: 30", 1).measuring(REACH, DELIVERY, MESSAGES);
        Setup push = system.openLoop("push", 3, 60);
        Setup pull = system.openLoop("pull", 3, 60).with("options.exchange=PULL");
        Setup periodic = system.openLoop("periodic", 3, 60).with("options.timing=PERIODIC");
        Parameter period = millis("options.period", 50, 2_000, NEITHER).with("network.latency=50ms");
        return Stream.of(
                        push.against(ROUND_TRIP, FAR_REGION, LOSS, DATAGRAM_LOSS, NODES, RATE, MEGABITS, period),
                        push.against(integer("options.k", 1, 8, NEITHER), integer("options.fanOut", 1, 8, NEITHER)),
                        pull.against(ROUND_TRIP, DATAGRAM_LOSS),
                        periodic.against(ROUND_TRIP, period),
                        system.openLoop("partition", 3, 60).against(PARTITION_LENGTH),
                        system.openLoop("churn", 3, 60)
                                .with(Conditions.churn(5, 20))
                                .against(CHURN_SESSION, CHURN_DOWNTIME))
                .flatMap(Function.identity());
    }

    private static Stream<Curve> gossipsub() {
        Setup system = Setup.of("gossipsub", "protocol: gossipsub, nodes: 30", 10)
                .measuring(RELIABILITY, DELIVERY, REDUNDANCY);
        return system.openLoop("mesh", 5, 20).against(ROUND_TRIP, LOSS, DATAGRAM_LOSS, RATE, MEGABITS);
    }

    private static Stream<Curve> broadcast() {
        Setup system = Setup.of("broadcast", "protocol: broadcast, nodes: 30", 10)
                .measuring(RELIABILITY, DELIVERY, REDUNDANCY);
        Setup tree = system.openLoop("tree", 5, 20);
        Setup flood = system.openLoop("flood", 5, 20).with("options.dissemination=FLOOD");
        return Stream.of(
                        tree.against(ROUND_TRIP, JITTER, FAR_REGION, LOSS, DATAGRAM_LOSS, NODES, RATE, MEGABITS),
                        tree.against(
                                millis("options.graftTimeout", 10, 2_000, NEITHER)
                                        .with(WAN),
                                millis("options.keepAlive", 100, 3_000, NEITHER).with(WAN)),
                        flood.against(ROUND_TRIP, DATAGRAM_LOSS),
                        system.openLoop("partition", 3, 60).with(WAN).against(PARTITION_LENGTH),
                        system.openLoop("churn", 3, 40)
                                .with(WAN, Conditions.churn(12, 20))
                                .against(CHURN_SESSION, CHURN_DOWNTIME))
                .flatMap(Function.identity());
    }
}
