package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.math.DoubleMath;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that scenarios which describe the same system report the same numbers. */
@Tag("slow")
@Tag("full")
class EquivalenceTest {

    private static final int HEALTHY_SECONDS = 100;

    /** Points in time, and percentiles of all events, to which healthy time adds samples. */
    private static final List<String> NOT_OF_INCIDENTS =
            List.of("lastWrongViewSeconds", "userEventP99Seconds", "deliveryP99Seconds");

    /** These are measured only if there are machines or groups. */
    private static final Pattern OF_MACHINES = Pattern.compile(
            "(wholeRun\\.)?(replicaCpuMaxShare|machine(Leaders|Load)Max|(cpu|leader|load)Imbalance|unavailableGroup(sMax|Seconds))");

    private final List<String> differences = new ArrayList<>();

    @AfterEach
    void nothingDiffered() {
        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences))
                .isEmpty();
    }

    /** A machine's disk merges waiting syncs, which a node's own does not, so the two agree exactly only if syncs do not wait. */
    @Test
    void oneReplicaPerMachineIsLikeNoMachines() {
        for (String protocol : LawScenarios.EXPLORED) {
            for (long seed : LawsTest.seeds(1, 10)) {
                Scenario plain = with(
                        LawScenarios.shortRun(StartingPoint.of(protocol), seed),
                        "machines=null",
                        "process=null",
                        "disk={fsync: 0s, writeByteNanos: 0}");
                Scenario placed = with(plain, "machines={count: " + plain.nodes() + ", cores: 1}");

                compare(protocol, seed, plain, placed, metric -> true, 1e-9, 0);
            }
        }
    }

    @Test
    void aDiskOfItsOwnIsLikeThatOfAMachineUnderLightLoad() {
        for (String protocol : List.of("raft", "pbft")) {
            for (long seed : LawsTest.seeds(1, 10)) {
                Scenario plain = steady(protocol, seed);

                compare(
                        protocol,
                        seed,
                        plain,
                        with(plain, "machines={count: 4, cores: 1}"),
                        metric -> true,
                        0.05,
                        0.001);
            }
        }
    }

    /** A single group bypasses the code for groups, so it is also compared with each of several independent ones. */
    @Test
    void oneGroupIsLikeNoGroups() {
        for (String protocol : List.of("raft", "pbft")) {
            for (long seed : LawsTest.seeds(1, 10)) {
                Scenario plain = steady(protocol, seed);

                compare(protocol, seed, plain, with(plain, "groups=1", "routing=KEY"), metric -> true, 0, 0);
                compare(
                        protocol + " in three groups",
                        seed,
                        plain,
                        with(plain, "groups=3", "nodes=12", "clients=3"),
                        metric -> metric.name()
                                .matches(
                                        "latencyP50Millis|.*PerOperation|.*MaxShare|.*PerBatch.*|.*[aA]vailability|(down|leaderless).*"),
                        0.05,
                        0.001);
            }
        }
    }

    /**
     * Healthy time is inserted before and between two incidents. Timeouts are random, so durations may differ by several of
     * them, but not by a sizeable part of the inserted time.
     */
    @Test
    void healthyTimeChangesNoDuration() {
        List<String> faults = List.of(
                "isolate: {node: follower",
                "crash: {node: leader",
                "crash: {node: 2",
                "isolate: {node: 2",
                "isolate: {node: leader",
                "pause: {node: leader");
        int pairs = faults.size() * faults.size();
        for (String protocol : List.of("raft", "pbft", "swim")) {
            for (int pair : LawsTest.isFullSample() ? IntStream.range(0, pairs).toArray() : new int[] {1, 15, 20}) {
                String first = faults.get(pair / faults.size());
                String second = faults.get(pair % faults.size());

                compare(
                        protocol + ", " + first + ", " + second,
                        SampleSize.firstSeed() + pair,
                        incidents(protocol, first, second, 0),
                        incidents(protocol, first, second, HEALTHY_SECONDS),
                        metric -> metric.unit() == Metric.Unit.SECONDS && !NOT_OF_INCIDENTS.contains(metric.name()),
                        0,
                        HEALTHY_SECONDS / 5.0);
            }
        }
    }

    @Test
    void idleTimeAfterARestartIsNotLeaderless() {
        for (String protocol : List.of("raft", "pbft")) {
            Scenario soon = LawScenarios.yaml(
                    "protocol: " + protocol,
                    "nodes: 4, clients: 2, duration: 40s",
                    "workload: {openLoop: {rate: 5, start: 5s}}",
                    "faults: [crash: {node: leader, at: 2s, restartAfter: 1s}]");
            Scenario late = with(soon, "workload.openLoop.start=35s");

            compare(protocol, 1, late, soon, metric -> metric.name().endsWith("eaderlessSeconds"), 0, 0);
        }
    }

    private static Scenario incidents(String protocol, String first, String second, int healthySeconds) {
        String options = switch (protocol) {
            case "raft" -> "snapshots: {everyEntries: 40, trailingEntries: 20, timesLastSnapshot: 0}";
            case "pbft" -> "log: {checkpointInterval: 16, watermarkDistance: 32}";
            default -> "extensions: {userEvents: {enabled: true}}";
        };
        return LawScenarios.yaml(
                "protocol: " + protocol,
                "nodes: 4, clients: 2, options: {" + options + "}",
                "workload: {openLoop: {rate: 5, operations: {readShare: 0}}}",
                "faults: [" + first + ", at: " + (5 + healthySeconds / 2) + "s, lasts: 3s}, " + second + ", at: "
                        + (20 + healthySeconds) + "s, lasts: 15s}]",
                "duration: " + (60 + healthySeconds) + "s");
    }

    /** Returns a healthy cluster with one operation at a time, whose delays do not depend on node ids. */
    private static Scenario steady(String protocol, long seed) {
        KeyedDraw draw = LawScenarios.draw(seed);
        return LawScenarios.yaml(
                "protocol: " + protocol,
                "nodes: 4, clients: 1, duration: 10s",
                protocol.equals("raft") ? "options: {initialState: {term: 1, leader: 0}}" : "options: {}",
                "network: {topology: {mesh: {delay: " + (2 + draw.below("delay", 10))
                        + "ms}}, bandwidth: {rate: 100Mbps}}",
                "disk: {fsync: " + (100 + draw.below("fsync", 900)) + "us}",
                "workload: {closedLoop: {outstanding: 1, thinkTime: 50ms, operations: {readShare: 0}}}");
    }

    private static Scenario with(Scenario scenario, String... assignments) {
        return ScenarioTree.of(scenario).with(List.of(assignments)).bind();
    }

    /** Compares the selected metrics of either scenario. One that a run did not measure counts as 0. */
    private void compare(
            String name,
            long seed,
            Scenario one,
            Scenario other,
            Predicate<Metric> isCompared,
            double relative,
            double absolute) {
        Map<String, Number> oneRun = MetricValues.of(Runner.run(one, seed));
        Map<String, Number> otherRun = MetricValues.of(Runner.run(other, seed));
        // A replica that is still behind has no time to catch up, which is not a time of 0. One that has left
        // its view alone in PBFT catches up only at checkpoints, so it may be behind at the end of just one run.
        Predicate<Metric> isKnown =
                metric -> !metric.name().equals("catchUpSecondsMax") || !(lags(oneRun) || lags(otherRun));
        Map<String, Number> ones = selected(one, oneRun, isCompared.and(isKnown));
        Map<String, Number> others = selected(other, otherRun, isCompared.and(isKnown));
        assertThat(Sets.intersection(ones.keySet(), others.keySet()))
                .as("%s, seed %d: selected metrics that both runs measured", name, seed)
                .isNotEmpty();
        for (String metric : Sets.union(ones.keySet(), others.keySet())) {
            double value = ones.getOrDefault(metric, 0).doubleValue();
            double otherValue = others.getOrDefault(metric, 0).doubleValue();
            if (!DoubleMath.fuzzyEquals(value, otherValue, absolute + relative * Math.abs(value))) {
                differences.add(name + ", seed " + seed + " | " + metric + ": " + ones.get(metric) + " and "
                        + others.get(metric));
            }
        }
    }

    private static boolean lags(Map<String, Number> values) {
        return values.getOrDefault("laggingReplicasAtEnd", 0).intValue() > 0;
    }

    private static Map<String, Number> selected(
            Scenario scenario, Map<String, Number> values, Predicate<Metric> isCompared) {
        MetricRegistry registry = MetricRegistry.of(scenario);
        return Maps.filterKeys(
                values, metric -> !OF_MACHINES.matcher(metric).matches() && isCompared.test(registry.require(metric)));
    }
}
