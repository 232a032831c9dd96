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
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the cost of a single fault with what a textbook predicts, for generated protocols, networks and loads below capacity.
 * The expectations come from the configured timeouts and delays, and not from earlier results.
 */
@Tag("slow")
class TextbookTest {

    private static final double RAFT_RETRY_SECONDS = 1;
    private static final double RAFT_SEARCH_SECONDS = 0.05;
    private static final double RAFT_TIMEOUT_MAX_SECONDS = 2;

    /** A client's {@code retryTimeout}, and then the backups' {@code viewChangeTimeout}. */
    private static final double PBFT_FAILOVER_SECONDS = 2 + 2;

    private static final List<String> RAFTS = List.of(
            "protocol: raft",
            "protocol: raft, options: {reads: {mode: LEASE}}",
            "protocol: raft, options: {requests: {forwarding: true, timeout: 1s}}");

    private static final List<String> MIXES =
            List.of("{readShare: 0}", "{readShare: 0.5}", "{readShare: 1}", "YCSB_B", "{readShare: 0, valueSize: 4kB}");

    private final List<String> surprises = new ArrayList<>();

    /** One generated system. A fault begins between 8 and 9 s. */
    private record Case(long seed, KeyedDraw draw, String system, int nodes, int oneWayMillis, String load) {

        static Case of(long seed, List<String> systems) {
            KeyedDraw draw = LawScenarios.draw(seed);
            String system = systems.get((int) (seed % systems.size()));
            String operations = "operations: " + draw.oneOf("mix", MIXES);
            String load = draw.oneOf(
                    "load",
                    List.of(
                            "openLoop: {rate: 50, " + operations + "}",
                            "openLoop: {rate: 200, " + operations + "}",
                            "closedLoop: {thinkTime: 30ms, " + operations + "}",
                            "closedLoop: {outstanding: 4, thinkTime: 100ms, " + operations + "}"));
            int nodes = draw.oneOf("nodes", system.contains("pbft") ? List.of(4, 7) : List.of(3, 5, 7));
            return new Case(seed, draw, system, nodes, draw.oneOf("delay", List.of(1, 1, 5, 20)), load);
        }

        boolean isPbft() {
            return system.contains("pbft");
        }

        /** Returns the time of some round trips, and of the gap until the next request. */
        double roundTrips(int count) {
            return count * 2 * oneWayMillis / 1e3 + 0.15;
        }

        String fault(String kind, String node, String more) {
            return "faults: [" + kind + ": {node: " + node + ", at: " + (8000 + draw.below("at", 1000)) + "ms" + more
                    + "}]";
        }

        String restart() {
            return ", restartAfter: " + draw.oneOf("restart", List.of("100ms", "1s", "2500ms", "5s"));
        }

        Observed run(String... fields) {
            String yaml = "{%s, nodes: %d, network: {topology: {mesh: {delay: %dms}}}, workload: {%s}, %s}"
                    .formatted(system, nodes, oneWayMillis, load, String.join(", ", fields));
            return new Observed(yaml + " with seed " + seed, Runner.run(Scenario.fromYaml(yaml), seed));
        }
    }

    private record Observed(String description, RunResult result) {

        double value(String metric) {
            Number value = MetricValues.of(result).get(metric);
            return value == null || value instanceof LowerBound ? Double.POSITIVE_INFINITY : value.doubleValue();
        }
    }

    @Test
    void theCrashOfAFollowerCostsNothing() {
        forEachCase(List.of(RAFTS.get(0), RAFTS.get(1), "protocol: pbft"), system -> {
            String restart = system.draw.happens("returns", 0.5) ? system.restart() : "";
            Observed run = system.run("duration: 17s", system.fault("crash", "follower", restart));

            expectAtMost(run, "downtimeSeconds", system.roundTrips(4));
            expectAtMost(run, "longestUnservedSeconds", system.roundTrips(8));
            expectAtMost(run, system.isPbft() ? "leaderlessSeconds" : "leaderChanges", 0);
        });
    }

    @Test
    void aFailoverCostsDetectionElectionAndOneRetryWhetherOrNotTheLeaderReturns() {
        forEachCase(List.of(RAFTS.get(0), RAFTS.get(1), RAFTS.get(2), "protocol: pbft"), system -> {
            String kind = system.draw.oneOf("kind", List.of("crash", "kill"));
            for (String restart : List.of("", system.restart())) {
                Observed run = system.run("duration: 17s", system.fault(kind, "leader", restart));
                double serversSeconds = system.isPbft()
                        ? PBFT_FAILOVER_SECONDS
                        : Math.min(run.value("leaderlessSeconds"), 2 * RAFT_TIMEOUT_MAX_SECONDS);
                double retrySeconds = system.isPbft() ? 0 : RAFT_RETRY_SECONDS;

                expectAtMost(run, "downtimeSeconds", serversSeconds + retrySeconds + system.roundTrips(8));
                expectAtMost(run, "outages", 1);
            }
        });
    }

    @Test
    void aGracefulStopOfTheRaftLeaderCostsNoTimeout() {
        forEachCase(RAFTS.subList(0, 2), system -> {
            Observed run = system.run("duration: 17s", system.fault("stop", "leader", system.restart()));

            expectAtMost(run, "longestUnservedSeconds", 2 * RAFT_SEARCH_SECONDS + system.roundTrips(8));
        });
    }

    @Test
    void afterANodeHasReturnedLatencyIsAsBefore() {
        String regions = "network: {topology: {regions: {names: [eu-west-1, us-east-1, us-west-2]}}}";
        forEachCase(List.of(RAFTS.get(0), "protocol: pbft", "protocol: gossip"), system -> {
            boolean hasLeader = !system.system.contains("gossip");
            String node = hasLeader ? system.draw.oneOf("node", List.of("leader", "follower")) : "0";
            String kind = system.draw.oneOf("kind", List.of("crash", "kill", "stop"));
            String fault = system.fault(kind, node, system.restart());
            List<Observed> runs = new ArrayList<>();
            for (String window : List.of("window: {from: 4s, until: 7s}", "window: {from: 20s}")) {
                // a new leader may be anywhere, so only gossip has regions
                String yaml = "{%s, nodes: %d, %s, workload: {%s}, duration: 24s, %s, %s}"
                        .formatted(
                                system.system,
                                system.nodes,
                                hasLeader ? "network: {}" : regions,
                                system.load,
                                fault,
                                window);
                runs.add(new Observed(
                        yaml + " with seed " + system.seed, Runner.run(Scenario.fromYaml(yaml), system.seed)));
            }
            expectAtMost(runs.get(1), "latencyP90Millis", 1.5 * runs.get(0).value("latencyP99Millis"));
        });
    }

    @Test
    void withoutAFaultTheLeaderStaysWhateverTheSizeOfTheState() {
        forEachCase(List.of("protocol: raft, options: {snapshots: {everyEntries: 200}}", "protocol: pbft"), system -> {
            String size = system.draw.oneOf("state", List.of("1MB", "300MB", "3GB", "20GB"));
            Observed run = system.run("duration: 12s", "preload: {valueSize: 1MB, size: " + size + "}");

            expectAtMost(run, system.isPbft() ? "leaderlessSeconds" : "leaderChanges", 0);
            expectAtMost(run, "downtimeSeconds", 0);
            // a read of 1 MB has 690 segments, which take six doublings of TCP's initial window of 10
            expectAtMost(run, "latencyP99Millis", 1e3 * system.roundTrips(4 + 6));
        });
    }

    private void forEachCase(List<String> systems, Consumer<Case> expectations) {
        for (long seed : LawsTest.seeds(8, 120)) {
            expectations.accept(Case.of(seed, systems));
        }
        assertThat(surprises)
                .withFailMessage(() -> String.join("\n", surprises))
                .isEmpty();
    }

    private void expectAtMost(Observed run, String metric, double bound) {
        if (run.result.status() != CheckStatus.PASSED || run.value(metric) > bound) {
            surprises.add(String.format(
                    Locale.ROOT,
                    "%s is %.3f instead of at most %.3f, with the verdict %s, in %s",
                    metric,
                    run.value(metric),
                    bound,
                    run.result.status(),
                    run.description));
        }
    }
}
