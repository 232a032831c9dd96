package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.preset.Presets;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the metrics of a benchmark describe the system, and not the length or timing of the run.
 *
 * <p>A metric has moved if it differs by more than a tenth, in the same direction, with all of 20 seeds but one. Pure noise does
 * that with a probability below 0.00005.
 */
@Tag("slow")
@Tag("full")
class InvarianceTest {
    private static final int SEEDS = 20;
    private static final double TOLERANCE = 0.1;

    /** Absent without a fault, and 0 with a harmless one. */
    private static final List<String> OF_FAULTS = List.of("outageMaxSeconds", "recoveryMaxSeconds");

    /** The known exceptions, as patterns of the system, the change and the metric. */
    private static final List<String> EXCEPTIONS = List.of(
            // without a leader and a quorum, no fault is known to be harmless, so it ends the start-up
            ".*(gossip|anti-entropy|rumor|swim|queue|memberlist).* HARMLESS_FAULT startupSeconds",
            ".*broadcast HARMLESS_FAULT (startupSeconds|(l|writeL)atencyDeviationMillis)",
            // the first broadcasts build the tree, and it is deeper if nodes are still joining
            ".*broadcast (.* relativeMessageRedundancy|LATER_START lastDelivery.*)",
            // each client uses one replica, so few clients load them unevenly
            ".*(gossip|anti-entropy|queue) MORE_CLIENTS .*MaxShare",
            // a state sync carries the recent events, whose buffer fills over minutes
            ".*memberlist.* LONGER_RUN bytesPerOperation");

    private record Run(Scenario scenario, long seed) {}

    private final Map<Run, Map<String, Number>> measured = new HashMap<>();

    static Stream<String> systems() {
        if (!LawsTest.isFullSample()) {
            return Stream.of("protocol: raft", "protocol: rumor");
        }
        return Stream.concat(
                Stream.of("raft", "pbft", "gossip", "anti-entropy", "rumor", "broadcast", "gossipsub", "swim", "queue")
                        .map(name -> "protocol: " + name),
                Presets.names().stream().map(name -> "preset: " + name));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void noMetricMovesUnderTheChangesThatItDeclares(String system) {
        List<String> moved = new ArrayList<>();
        for (long seed : LawsTest.seeds(1, 2)) {
            for (Change change : Change.values()) {
                Predicate<String> isInvariant =
                        name -> Change.declaredBy(name).orElseThrow().contains(change)
                                && EXCEPTIONS.stream().noneMatch((system + " " + change + " " + name)::matches);
                moved(benchmark(system, seed), change, isInvariant)
                        .forEach((metric, values) ->
                                moved.add("scenario " + seed + ", " + change + " | " + metric + ": " + values));
            }
        }
        assertThat(moved).withFailMessage(() -> String.join("\n", moved)).isEmpty();
    }

    @Test
    void theMetricsOfTheWholeRunDoMove() {
        List<String> metrics = List.of("wholeRun.cpuMaxShare", "wholeRun.latencyMaxMillis");

        assertThat(moved(benchmark("protocol: raft", 2), Change.LATER_START, metrics::contains))
                .containsOnlyKeys(metrics);
    }

    /** Generates a healthy benchmark: across regions for an odd seed, and otherwise in a data centre. */
    private static Scenario benchmark(String system, long seed) {
        KeyedDraw draw = LawScenarios.draw(seed + system.hashCode());
        boolean isEpidemic = system.matches(".*(rumor|broadcast|gossipsub|swim|memberlist).*");
        String topology = seed % 2 == 1
                ? "regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}"
                : "mesh: {delay: " + (100 + draw.below("delay", 900)) + "us}";
        return LawScenarios.yaml(
                system,
                "nodes: " + (isEpidemic ? 12 + draw.below("nodes", 12) : 4 + draw.below("nodes", 3)),
                "clients: 6, duration: 40s, checks: {linearizability: false}",
                system.endsWith("swim") ? "options: {extensions: {userEvents: {enabled: true}}}" : "options: {}",
                "network: {topology: {" + topology + "}, bandwidth: {}}",
                "workload: {openLoop: {rate: " + (isEpidemic ? 3 : 20 + draw.below("rate", 20))
                        + ", operations: {readShare: " + (isEpidemic ? 0 : 0.5) + "}}}");
    }

    /** Returns the selected metrics that have moved, each with the values of the last seed. */
    private Map<String, String> moved(Scenario healthy, Change change, Predicate<String> isSelected) {
        Scenario before = change.hasFault
                ? with(healthy, List.of("faults=[crash: {node: leader, at: 12s, lasts: 6s}]"))
                : healthy;
        Scenario after = with(before, change.assignments);
        Map<String, String> suspects = new TreeMap<>();
        MetricRegistry.of(before).names().stream().filter(isSelected).forEach(name -> suspects.put(name, ""));
        Multiset<List<Object>> directions = HashMultiset.create();
        for (int seed = 1; seed <= SEEDS && !suspects.isEmpty(); seed++) {
            for (String name : List.copyOf(suspects.keySet())) {
                double one = value(before, seed, name);
                double other = value(after, seed, name);
                directions.add(List.of(name, direction(one, other)));
                suspects.put(name, one + " became " + other);
                if (Math.max(directions.count(List.of(name, 1)), directions.count(List.of(name, -1))) < seed - 1) {
                    suspects.remove(name);
                }
            }
        }
        return suspects;
    }

    /** Returns 0 within the tolerance. NaN, which stands for an absent value or a lower bound, ranks highest. */
    private static int direction(double one, double other) {
        return Math.abs(one - other) <= TOLERANCE * Math.max(Math.abs(one), Math.abs(other))
                ? 0
                : Integer.signum(Double.compare(other, one));
    }

    private double value(Scenario scenario, long seed, String metric) {
        Number value = measured.computeIfAbsent(
                        new Run(scenario, seed), run -> MetricValues.of(Runner.run(run.scenario(), run.seed())))
                .getOrDefault(metric, OF_FAULTS.contains(metric) ? 0 : Double.NaN);
        return value instanceof LowerBound ? Double.NaN : value.doubleValue();
    }

    private static Scenario with(Scenario scenario, List<String> assignments) {
        return ScenarioTree.of(scenario).with(assignments).bind();
    }
}
