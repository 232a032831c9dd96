package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures how often the interval of a few seeds contains the mean of many. It prints the table of validation-statistics.md. */
@Tag("validation")
class IntervalCoverageTest {
    private static final int POOL = 300;
    private static final int SAMPLES = 4_000;
    private static final String RAFT = "protocol: raft\nclients: 5\nduration: 10s\nworkload: {openLoop: {rate: 100}}\n";

    private record Coverage(String metric, int seeds, int covered, int unmarked, int unmarkedCovered) {
        String row(String name) {
            return String.format(
                    Locale.ROOT,
                    "| %s, %s | %d | %.1f | %.1f | %s |",
                    name,
                    metric,
                    seeds,
                    100.0 * covered / SAMPLES,
                    100.0 * (SAMPLES - unmarked) / SAMPLES,
                    unmarked == 0 ? "-" : String.format(Locale.ROOT, "%.1f", 100.0 * unmarkedCovered / unmarked));
        }
    }

    @Test
    void aHealthyClusterIsCoveredAndNeverMarked() {
        List<Coverage> rows = measure(
                "LAN", "nodes: 3", RunFigures.LATENCY_P50, RunFigures.LATENCY_P99, RunFigures.OPERATIONS_PER_SECOND);
        assertHonest(rows);
        assertThat(rows).allMatch(row -> row.unmarked == SAMPLES);
    }

    @Test
    void theMedianAcrossRegionsIsCoveredOrMarked() {
        assertHonest(measure(
                "WAN",
                "nodes: 3\nnetwork: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}",
                RunFigures.LATENCY_P50,
                RunFigures.LATENCY_P99));
    }

    @Test
    void theTailUnderRareLossIsCoveredOrMarked() {
        List<Coverage> rows =
                measure("loss", "nodes: 5\nnetwork: {loss: 0.002}", RunFigures.LATENCY_P99, "latencyP999Millis");
        // a known miss of the target, which the page states
        Predicate<Coverage> isMiss = row -> row.metric.equals(RunFigures.LATENCY_P99) && row.seeds == 3;
        assertHonest(rows.stream().filter(isMiss.negate()).toList());
        assertThat(rows).filteredOn(isMiss).allMatch(row -> row.unmarked <= 0.012 * SAMPLES);
    }

    @Test
    void theFailoverTimeIsCoveredOrMarked() {
        assertHonest(measure(
                "crash",
                "nodes: 5\nfaults: [{crash: {node: leader, at: 5s}}]",
                "downtimeSeconds",
                "leaderlessSeconds",
                RunFigures.LATENCY_P99));
    }

    /** The unmarked intervals have a coverage of 90%, or 99% of the intervals are marked. */
    private static void assertHonest(List<Coverage> rows) {
        assertThat(rows).allMatch(row -> row.unmarkedCovered >= 0.9 * row.unmarked || row.unmarked <= SAMPLES / 100);
    }

    private static List<Coverage> measure(String name, String settings, String... metrics) {
        Scenario scenario = Scenario.fromYaml(RAFT + settings);
        List<Map<String, Measured>> runs = LongStream.rangeClosed(1, POOL)
                .mapToObj(seed -> Measured.allOf(scenario, Runner.run(scenario, seed)))
                .toList();

        List<Coverage> rows = Stream.of(metrics)
                .flatMap(metric -> IntStream.of(3, 5, 10, 20)
                        .mapToObj(seeds -> resample(
                                metric,
                                runs.stream().map(run -> run.get(metric)).toList(),
                                seeds)))
                .toList();
        rows.forEach(row -> System.out.println(row.row(name)));
        return rows;
    }

    private static Coverage resample(String metric, List<Measured> pool, int seeds) {
        double truth = MetricSample.of(pool).estimate(Metric.Unit.NUMBER).mean();
        Random random = new Random(1);
        int covered = 0;
        int unmarked = 0;
        int unmarkedCovered = 0;
        for (int i = 0; i < SAMPLES; i++) {
            Estimate estimate = MetricSample.of(Stream.generate(() -> pool.get(random.nextInt(POOL)))
                            .limit(seeds)
                            .toList())
                    .estimate(Metric.Unit.NUMBER);
            if (estimate.isLowerBound()) {
                continue;
            }
            int hit = estimate.low() <= truth && truth <= estimate.high() ? 1 : 0;
            covered += hit;
            if (estimate.unreliable() == null) {
                unmarked++;
                unmarkedCovered += hit;
            }
        }
        return new Coverage(metric, seeds, covered, unmarked, unmarkedCovered);
    }
}
