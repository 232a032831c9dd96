package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the five gossip protocols with what a textbook predicts, for generated sizes, delays and faults. The expectations come
 * from graph distances, the theory of epidemics and symmetry.
 */
@Tag("slow")
class TextbookGossipTest {

    private static final String P50 = "deliveryP50Seconds";
    private static final String P99 = "deliveryP99Seconds";
    private static final String MESSAGES = "messagesPerOperation";
    private static final String WRITES = "operations: {readShare: 0}";
    private static final double PERIOD_SECONDS = 0.2;
    private static final String PLUMTREE = "protocol: broadcast, options: {joinWindow: 1s}";

    private static final List<String> SYSTEMS = List.of(
            "protocol: rumor, options: {period: 200ms, exchange: PUSH_PULL, k: 4}",
            "protocol: anti-entropy, options: {period: 200ms}",
            "protocol: gossip, options: {period: 200ms}",
            PLUMTREE,
            "protocol: swim, options: {gossip: {interval: 200ms}, extensions: {userEvents: {enabled: true}}}",
            "protocol: broadcast, options: {joinWindow: 1s, dissemination: FLOOD}");

    private final List<String> surprises = new ArrayList<>();

    private record Case(long seed, KeyedDraw draw, int nodes, int hopMillis) {

        double hopSeconds() {
            return hopMillis / 1e3;
        }

        Observed run(String... fields) {
            String yaml = "{nodes: %d, network: {topology: {mesh: {delay: %dms}}}, %s}"
                    .formatted(nodes, hopMillis, String.join(", ", fields));
            return new Observed(yaml + " with seed " + seed, Runner.run(Scenario.fromYaml(yaml), seed));
        }
    }

    private record Observed(String description, RunResult result) {

        boolean hasPassed() {
            return result.status() == CheckStatus.PASSED;
        }

        /** An absent value or a bound meets no expectation. */
        double value(String metric) {
            Number value = MetricValues.of(result).get(metric);
            return value == null || value instanceof LowerBound ? Double.NaN : value.doubleValue();
        }
    }

    /**
     * The graph links each node to the next and to one at a random offset, so that all nodes have the same distances. The origin
     * sends four copies, and every other node three.
     */
    @Test
    void floodingTakesTheEccentricityOfItsOrigin() {
        forEachCase(system -> {
            int n = system.nodes;
            int offset = 2 + (int) system.draw.below("offset", n / 2 - 2);
            StringBuilder edges = new StringBuilder();
            for (int node = 0; node < n; node++) {
                edges.append("%d %d\\n%d %d\\n".formatted(node, (node + 1) % n, node, (node + offset) % n));
            }
            int[] hops = sortedDistances(n, offset);
            Observed run = system.run(
                    "protocol: broadcast, options: {dissemination: FLOOD, graph: {edgeList: \"" + edges + "\"}}",
                    load("10", 8),
                    "duration: 10s");

            expectNear(run, "reliability", 1, 0);
            expectNear(run, "lastDeliveryHops", hops[n - 1], 0);
            expectNear(run, "relativeMessageRedundancy", (3.0 * n + 1) / (n - 1) - 1, 1e-3);
            expectNear(run, P50, hops[n / 2] * system.hopSeconds(), system.hopSeconds() / 2);
            expectNear(run, P99, hops[n - 1] * system.hopSeconds(), system.hopSeconds() / 2);
        });
    }

    /** Pittel (1987). The constant term is about 1.2. */
    @Test
    void pushTakesLog2PlusLnRounds() {
        forEachCase(system -> {
            Observed run = system.run(
                    "protocol: rumor, options: {period: 200ms, removal: NEVER}", load("4", 15), "duration: 20s");

            expectNear(run, "deliveryRatio", 1, 0);
            expectNear(run, "tLastCycles", log2(system.nodes) + StrictMath.log(system.nodes) + 1.2, 1.5);
        });
    }

    /** A store that pushes and pulls is no slower than a push, and its exchange takes at most six hops. */
    @Test
    void halfOfTheNodesAreReachedInLogarithmicTime() {
        forEachSystem((system, protocol) -> {
            Observed run = system.run(protocol, load("5", 10), "duration: 14s");
            double roundSeconds =
                    protocol.contains("broadcast") ? 2 * system.hopSeconds() : PERIOD_SECONDS + 6 * system.hopSeconds();

            expect(run, P50, system.hopSeconds(), (log2(system.nodes) + 1) * roundSeconds);
            expect(run, "reachedShare", 0.99, 1);
        });
    }

    @Test
    void aSettledTreeSendsOneCopyToEachNode() {
        forEachCase(system -> {
            Observed run = system.run(PLUMTREE, load("40", 10), "duration: 12s, window: {from: 6s}");

            expectNear(run, "reliability", 1, 0);
            expect(run, "relativeMessageRedundancy", 0, 0.05);
        });
    }

    /** Das et al. (2002): some member probes a crashed one within e / (e - 1) periods on average, whatever the size. */
    @Test
    void swimDetectsACrashAfterAProbeAndTheSuspicionTimeout() {
        forEachCase(system -> {
            Observed run = system.run(
                    "protocol: swim, options: {lifeguard: {dynamicSuspicion: false}}",
                    "faults: [crash: {nodes: 4 nodes, at: 5s}], duration: 40s");
            double suspectedSeconds = run.value("firstProbeFailedMeanSeconds");
            double deadSeconds = suspectedSeconds + 4 * StrictMath.log10(system.nodes);

            expect(run, "firstProbeFailedMeanSeconds", 0.5, 1 + 2 * Math.E / (Math.E - 1));
            expectNear(run, "firstDetectionMeanSeconds", deadSeconds, 0.5);
            expect(run, "lastDetectionMeanSeconds", deadSeconds - 0.5, deadSeconds + log2(system.nodes));
            expectNear(run, "falsePositives", 0, 0);
        });
    }

    @Test
    void afterAFaultOrSpikeDeliveryAndTrafficAreAsWithoutIt() {
        forEachSystem((system, protocol) -> {
            String steady = load("5", 36);
            String disturbed = system.draw.oneOf(
                    "disturbance of " + protocol,
                    List.of(
                            steady + ", faults: [crash: {nodes: 30%, at: 4s, lasts: 5s}]",
                            steady + ", faults: [stop: {nodes: all, at: 4s, lasts: 2s}]",
                            steady + ", faults: [pause: {nodes: 30%, at: 4s, lasts: 5s}]",
                            steady + ", faults: [partition: {groups: [50%, rest], at: 4s, lasts: 2s}]",
                            steady + ", churn: {every: {exponential: {mean: 5s}}, lasts: 1s, from: 3s, until: 9s}",
                            load("{spike: {base: 5, peak: 100, at: 4s, lasts: 2s}}", 36)));
            String late = "duration: 40s, window: {from: 24s, until: 36s}";
            Observed run = system.run(protocol, disturbed, late);
            Observed reference = system.run(protocol, steady, late);

            expectSimilar(run, reference, P50, MESSAGES);
            if (protocol.equals(PLUMTREE) && run.value(P99) > 2 * reference.value(P99)) {
                expectOnlyADeeperTree(system, run, reference);
            } else {
                expectSimilar(run, reference, P99);
            }
        });
    }

    /** Each replica has a client, so that the same number of clients lose theirs. With few keys, a failed write is repeated. */
    @Test
    void itDoesNotMatterWhichIdsCrash() {
        forEachSystem((system, protocol) -> {
            int n = system.nodes;
            // HyParView first replaces the crashed neighbours, which can evict live ones
            int from = protocol.contains("broadcast") ? 14 : 10;
            String fields =
                    "clients: %d, workload: {openLoop: {rate: 10, stop: %ds, operations: {readShare: 0, keys: {count: 10}}}}, duration: %ds, window: {from: %ds, until: %ds}"
                            .formatted(n, from + 12, from + 18, from, from + 12);
            Observed low = system.run(protocol, fields, crash(0, n / 4 - 1));
            Observed high = system.run(protocol, fields, crash(n - n / 4, n - 1));

            expectSimilar(low, high, P50, P99, MESSAGES);
            expectNear(low, "availability", high.value("availability"), 0.15);
        });
    }

    private static String crash(int firstNode, int lastNode) {
        return "faults: [crash: {nodes: %d..%d, at: 4s}]".formatted(firstNode, lastNode);
    }

    private static String load(String rate, int stopSeconds) {
        return "clients: 4, workload: {openLoop: {rate: %s, stop: %ds, %s}}".formatted(rate, stopSeconds, WRITES);
    }

    private static int[] sortedDistances(int nodes, int offset) {
        int[] hops = new int[nodes];
        Arrays.fill(hops, nodes);
        for (int jumps = -nodes; jumps <= nodes; jumps++) {
            for (int steps = -nodes; steps <= nodes; steps++) {
                int node = Math.floorMod(jumps * offset + steps, nodes);
                hops[node] = Math.min(hops[node], Math.abs(jumps) + Math.abs(steps));
            }
        }
        Arrays.sort(hops);
        return hops;
    }

    private static double log2(int value) {
        return StrictMath.log(value) / StrictMath.log(2);
    }

    private void forEachSystem(BiConsumer<Case, String> expectations) {
        forEachCase(system -> SYSTEMS.forEach(protocol -> expectations.accept(system, protocol)));
    }

    private void forEachCase(Consumer<Case> expectations) {
        for (long seed : LawsTest.seeds(1, 20)) {
            KeyedDraw draw = LawScenarios.draw(seed);
            expectations.accept(new Case(
                    seed, draw, draw.oneOf("nodes", List.of(16, 24, 40)), draw.oneOf("delay", List.of(1, 5, 20))));
        }
        assertThat(surprises)
                .withFailMessage(() -> String.join("\n", surprises))
                .isEmpty();
    }

    /** Two runs differ in their random peers, trees and arrivals, so a factor of two is not significant. */
    private void expectSimilar(Observed run, Observed reference, String... metrics) {
        for (String metric : metrics) {
            expect(run, metric, reference.value(metric) / 2, reference.value(metric) * 2);
        }
    }

    /**
     * Plumtree does not rebalance a repaired tree, so its tail can stay slower than without the fault. Depth must then be the whole
     * cause: the tree is settled and clearly deeper, and no message waits for a graft.
     * The hops are a mean over the origins, so they can grow less than the tail.
     */
    private void expectOnlyADeeperTree(Case system, Observed run, Observed reference) {
        double hops = run.value("lastDeliveryHops");

        expect(run, "lastDeliveryHops", 1.5 * reference.value("lastDeliveryHops"), system.nodes - 1);
        expectNear(run, "lastDeliverySeconds", hops * system.hopSeconds(), 1e-3);
        expectNear(run, "reliability", 1, 0);
        expect(run, "relativeMessageRedundancy", 0, 0.05);
    }

    private void expectNear(Observed run, String metric, double expected, double tolerance) {
        expect(run, metric, expected - tolerance, expected + tolerance);
    }

    private void expect(Observed run, String metric, double min, double max) {
        double value = run.value(metric);
        if (!run.hasPassed() || !(value >= min && value <= max)) {
            surprises.add(String.format(
                    Locale.ROOT,
                    "%s is %.4f instead of %.4f to %.4f, with the verdict %s, in %s",
                    metric,
                    value,
                    min,
                    max,
                    run.result.status(),
                    run.description));
        }
    }
}
