package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.WindowRequests;
import dev.lockstep.metric.Grader;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a system which serves a subset of another's requests, and none of them sooner, does not score better. */
@Tag("slow")
@Tag("full")
class OrderTest {
    /** The windows of the two runs differ by the few requests at their edges. */
    private static final double TOLERANCE = 0.03;

    /**
     * The metrics of the service that clients get. Costs, spreads and counts of incidents can fall when less is served, which is why
     * searches also require that availability does not.
     */
    private static final String OF_SERVICE =
            "(steadyL|l)atency(Mean|P\\d+|Max)Millis|operationsPerSecond|operationsSucceeded|(succeeded|failed)Share"
                    + "|.*[aA]vailability|downtimeSeconds|longest(Downtime|Unserved|.*Write.*)Seconds|outageMaxSeconds";

    private final List<String> inversions = new ArrayList<>();

    @Test
    void aWorseSystemNeverScoresBetter() {
        long[] seeds = LawsTest.seeds(60, 600);
        int ordered = 0;
        for (long seed : seeds) {
            KeyedDraw draw = LawScenarios.draw(seed);
            String first = draw.below("healthy", 2) == 0 ? "" : fault(draw, "first") + ", ";
            ObservedRun better = run(seed, first);
            ObservedRun worse = run(seed, first + fault(draw, "second"));
            Map<Long, Long> served = successes(better);
            if (worse.result.held()
                    && successes(worse).entrySet().stream()
                            .allMatch(one -> one.getValue() >= served.getOrDefault(one.getKey(), Long.MAX_VALUE))) {
                ordered++;
                compare(better, worse);
            }
        }
        assertThat(ordered)
                .as("the pairs in which one run is worse for every request")
                .isGreaterThan(seeds.length / 3);
        assertThat(inversions)
                .withFailMessage(() -> String.join("\n", inversions))
                .isEmpty();
    }

    private static ObservedRun run(long seed, String faults) {
        List<String> systems = List.of(
                "protocol: queue, nodes: 2, options: {serviceTime: 1us}",
                "protocol: queue, nodes: 2, options: {serviceTime: 5ms, capacity: 20}",
                "protocol: raft, nodes: 1, options: {giveUpAfter: 800ms}",
                "protocol: pbft, nodes: 4, options: {viewChangeTimeout: 20s}");
        return new ObservedRun(
                LawScenarios.yaml(
                        systems.get((int) (seed % systems.size())),
                        "duration: 12s, disk: {fsync: 100us}, workload: {openLoop: {rate: 50}}",
                        "faults: [" + faults + "]"),
                seed);
    }

    private static String fault(KeyedDraw draw, String name) {
        List<String> kinds = List.of(
                "crash: {node: 0",
                "pause: {node: 0",
                "oneWay: {from: [0]",
                "degrade: {delay: 20ms",
                "degrade: {delay: 400ms");
        return kinds.get((int) draw.below(name + " kind", kinds.size())) + ", at: "
                + (3000 + draw.below(name + " time", 8900)) + "ms, lasts: " + (50 << draw.below(name + " length", 9))
                + "ms}";
    }

    private static Map<Long, Long> successes(ObservedRun run) {
        return run.events(ClientEvent.Succeeded.class)
                .collect(Collectors.toMap(event -> event.content().operationId(), ObservedRun.Event::nanos));
    }

    private void compare(ObservedRun better, ObservedRun worse) {
        Map<String, Number> reference = MetricValues.of(better.result);
        MetricValues.of(worse.result).forEach((name, value) -> {
            Number other = reference.get(name);
            if (name.matches(OF_SERVICE)
                    && other != null
                    && Math.abs(other.doubleValue() - value.doubleValue()) > slack(name, better.result, worse.result)
                    && !(value instanceof LowerBound)
                    && Grader.rate(
                                    MetricRegistry.common().require(name),
                                    other.doubleValue(),
                                    value.doubleValue(),
                                    TOLERANCE)
                            == Grader.Rating.BETTER) {
                inversions.add("seed " + worse.result.seed() + ", "
                        + worse.result.faults().stream().map(FaultWindow::fault).toList() + " | " + name + ": " + other
                        + " became " + value);
            }
        });
    }

    /** Returns by how much the metrics that are not strictly ordered may improve. */
    private static double slack(String metric, RunResult better, RunResult worse) {
        // a request that one system has rejected may still be in flight in the other
        if (metric.equals("failedShare")) {
            return inFlightShare(worse);
        } else if (metric.matches(".*[aA]vailability")) {
            return Math.max(0, inFlightShare(worse) - inFlightShare(better));
        }
        // the threshold of an outage rises with the latency, up to a second
        return metric.matches(".*([dD]owntime|outageMax)Seconds") ? 1 : 0;
    }

    private static double inFlightShare(RunResult result) {
        WindowRequests requests = result.window().requests();
        return (requests.operations().pending() - requests.overdue())
                / (double) requests.operations().invoked();
    }
}
