package dev.lockstep.bottleneck;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.saturation.OfferedLoad;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.ClosedLoop;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import tools.jackson.databind.node.StringNode;

/** Rules for bottlenecks in the environment: clients, links and faults. */
final class EnvironmentRules {

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final int MAX_IN_FLIGHT = 1_000_000;
    private static final double PERCENT = 100;
    private static final double LONG_TAIL = 10;

    private EnvironmentRules() {}

    /**
     * Detects a closed-loop workload, whose throughput is the number of operations in flight divided by latency
     * (Little's law).
     */
    static Optional<Finding> clients(ObservedRuns observed) {
        Scenario scenario = observed.scenario();
        if (!(scenario.workload() instanceof ClosedLoop loop) || 2L * loop.outstanding() > MAX_IN_FLIGHT) {
            return Optional.empty();
        }
        double latency = observed.measure("latencyMeanMillis").orElse(0);
        OptionalDouble throughput = observed.measure("operationsPerSecond");
        long inFlight = (long) scenario.clients() * loop.outstanding();
        boolean neverThinks = loop.thinkTime().nanos().mean() == 0;
        String evidence = latency == 0 || throughput.isEmpty()
                ? NumberFormats.integer(inFlight) + " operations are in flight, but a run has no latency"
                : String.format(
                        Locale.ROOT,
                        "%,d operations are in flight at %s ms each: %s %,.0f operations/s, and %,.0f were measured",
                        inFlight,
                        observed.text("latencyMeanMillis"),
                        neverThinks ? "Little's law predicts" : "ignoring think time, Little's law predicts",
                        inFlight * MILLIS_PER_SECOND / latency,
                        throughput.getAsDouble());
        Proposal more = Proposal.whatIf(
                "twice as many operations in flight", "workload.closedLoop.outstanding=" + 2 * loop.outstanding());
        return Optional.of(new Finding("clients", false, evidence, List.of(more)));
    }

    /** Detects network delay, which no protocol option can reduce. */
    static Optional<Finding> networkDelay(ObservedRuns observed) {
        Topology topology = observed.scenario().network().topology();
        Duration roundTrip = topology.longestRoundTrip(observed.scenario().cluster());
        if (roundTrip.isZero()) {
            return Optional.empty();
        }
        String nearer = topology instanceof Topology.Regions regions
                ? "network.topology.regions.csv=" + StringNode.valueOf(regions.scaledCsv(0.5))
                : "network.topology=" + DurationScaling.times(observed.part("network", "topology"), 0.5);
        return Optional.of(new Finding(
                "distance",
                false,
                "a typical round trip on the slowest link takes "
                        + DurationText.format(roundTrip.truncatedTo(ChronoUnit.MICROS)),
                List.of(Proposal.whatIf("half the network delay", nearer))));
    }

    /** Detects links that lose or corrupt messages and so force retransmissions. */
    static Optional<Finding> loss(ObservedRuns observed) {
        NetworkConfig network = observed.scenario().network();
        if (network.loss() == 0 && network.burstLoss() == null && network.corruption() == 0) {
            return Optional.empty();
        }
        String evidence = String.format(
                Locale.ROOT,
                "links drop %s%s%s",
                network.loss() == 0
                        ? "messages in bursts only"
                        : "one message in " + NumberFormats.fixed(1 / network.loss(), 0),
                network.burstLoss() == null || network.loss() == 0 ? "" : ", and more in bursts",
                network.corruption() == 0
                        ? ""
                        : String.format(Locale.ROOT, ", and corrupt %.2g %%", PERCENT * network.corruption()));
        Proposal none =
                Proposal.whatIf("lossless links", "network.loss=0", "network.burstLoss=null", "network.corruption=0");
        return Optional.of(new Finding("loss", true, evidence, List.of(none)));
    }

    /** Detects a user's link model, whose delay and loss can only be removed together. */
    static Optional<Finding> linkModel(ObservedRuns observed) {
        return Optional.ofNullable(observed.scenario().network().model())
                .map(model -> new Finding(
                        "link model",
                        false,
                        model.type() + " adds delay or loss",
                        List.of(Proposal.whatIf("no link model", "network.model=null"))));
    }

    /** Detects injected faults. */
    static Optional<Finding> faults(ObservedRuns observed) {
        if (!observed.hasFaults()) {
            return Optional.empty();
        }
        OptionalDouble outage = observed.measure(Availability.DOWNTIME);
        String evidence = outage.isPresent()
                ? "clients saw " + observed.text(Availability.DOWNTIME) + " s of downtime on average"
                : "faults took effect, but downtime was not measured in every run";
        return Optional.of(new Finding(
                "faults",
                true,
                evidence,
                List.of(Proposal.whatIf("no faults", "faults=[]", "randomFaults=null", "churn=null"))));
    }

    /**
     * Detects an offered load above the throughput, which makes the backlog grow. This is a symptom of another
     * bottleneck.
     */
    static Optional<Finding> overload(ObservedRuns observed) {
        if (!observed.isOverloaded()) {
            return Optional.empty();
        }
        double waiting = observed.mean(run -> run.operations().pending());
        double served = observed.measure("operationsPerSecond").orElse(0);
        double offered = observed.mean(run -> OfferedLoad.perSecond(observed.scenario(), run));
        String evidence = String.format(
                Locale.ROOT,
                "offered load was %,.0f operations/s and throughput %,.0f (%.1f %%); %,.0f operations were pending at the end",
                offered,
                served,
                offered == 0 ? 0 : PERCENT * served / offered,
                waiting);
        return Optional.of(new Finding("overload", true, evidence, List.of()));
    }

    /** Detects tail latency far above the median. This is a symptom that other rules explain. */
    static Optional<Finding> longTail(ObservedRuns observed) {
        double median = observed.measure("latencyP50Millis").orElse(0);
        double tail = observed.measure("latencyP99Millis").orElse(0);
        if (median == 0 || tail <= LONG_TAIL * median) {
            return Optional.empty();
        }
        String evidence = String.format(
                Locale.ROOT,
                "p99 latency is %s ms, %.1f times the median of %s ms",
                observed.text("latencyP99Millis"),
                tail / median,
                observed.text("latencyP50Millis"));
        return Optional.of(new Finding("long tail", true, evidence, List.of()));
    }
}
