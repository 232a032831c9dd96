package dev.lockstep.saturation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizedSearchTest {
    private static final Duration FULL = Duration.ofMinutes(1);

    /** Serves 2,500 requests per second. */
    private static final String SERVER =
            "protocol: echo, nodes: 1, costs: {receiveMessage: 400us}, workload: {openLoop: {rate: 2000}}";

    private final List<SweepRun> runs = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 3 | true | true
            duration: 1m | false | true
            checks: {recovery: 5s} | false | true
            network: {topology: {regions: {names: [us-east-1, eu-west-1]}}} | true | false
            faults: [crash: {node: 0, at: 50s}] | false | false
            churn: {every: 30s, lasts: 1s} | false | false
            workload: {openLoop: {stop: 50s}} | false | false
            window: {from: 30s} | false | false
            """)
    void onlyDefaultsOfAUniformScenarioAreLowered(String fields, boolean allowsShortRuns, boolean isCapped) {
        SampleSize size = new SampleSize(Scenario.fromYaml("{protocol: raft, " + fields + "}"), 0.02);
        assertThat(size.allowsShortRuns()).isEqualTo(allowsShortRuns);
        assertThat(size.capsRuns(SaturationPlan.DEFAULT_SEEDS)).isEqualTo(isCapped);
        assertThat(size.capsRuns(Seeds.range(1, 5))).isFalse();
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void allSeedsAreSearchedAndTheSustainedRateHasTheFullLength() {
        Saturation result =
                search(SERVER, "latency.p99<100ms", ProgressListener.NONE).run();
        assertThat(result.seeds()).hasSize(5);
        assertThat(result.rate().low()).isBetween(2_200.0, 2_500.0);
        assertThat(result.curve())
                .allSatisfy(point -> assertThat(
                                point.measures().get("operationsPerSecond").low())
                        .isNotNull());
        SeedSaturation seed = result.seeds().get(0);
        assertThat(2_490.0).isBetween(seed.keptRate(), seed.brokenRate());
        assertThat(seed.crossed()).containsExactly("latency.p99<100ms");
        assertThat(runs)
                .filteredOn(run -> run.cell().scenario().duration().equals(FULL))
                .extracting(run -> Double.valueOf(run.cell().parameters().get(Probe.RATE)))
                .contains(seed.keptRate());
        assertThat(result.curve())
                .allSatisfy(point -> assertThat(point.measures().containsKey(LoadPoint.SHORT_RUN_SECONDS))
                        .isEqualTo(point.rate() > 1_800 && point.rate() != seed.keptRate()));
    }

    /** No short run has that many requests, as if it missed a rare snapshot. */
    @Tag("slow")
    @Tag("full")
    @Test
    void aLimitThatShortRunsMissIsFoundAtTheFullLength() {
        SaturationPlan plan = new SaturationPlan(
                Scenario.fromYaml("{" + SERVER + "}"),
                Seeds.range(1, 1),
                List.of("operationsSucceeded<95000"),
                0.1,
                1e6);
        Saturation result = new SaturationSearch(plan, 2, ProgressListener.NONE, SweepSink.NONE).run();
        assertThat(95_000 / 59.0)
                .isBetween(
                        result.sustainedRate().orElseThrow(),
                        result.failingRate().orElseThrow());
        assertThat(result.curve()).noneMatch(point -> point.measures().containsKey(LoadPoint.SHORT_RUN_SECONDS));
    }

    @Test
    void aReportedRunIsLongEnoughForTheSustainedThroughput() {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, nodes: 1, workload: {openLoop: {rate: 10}}}");
        Duration length = new SampleSize(scenario, 0.02)
                .reportedLength(0.1, Runner.run(scenario, 1))
                .orElseThrow();
        assertThat(length).isLessThan(Duration.ofSeconds(10));
        assertThat(Runner.run(scenario.toBuilder().duration(length).build(), 1).heldThroughput())
                .isNotNull();
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void cappedSeedsThatAgreeGiveRowsOfOneLength() {
        String fields = "protocol: echo, nodes: 1, costs: {receiveMessage: 100us}, workload: {openLoop: {rate: 9500}}";
        Saturation result = search(fields, "latency.p99<100ms", 0.5, 1e6, ProgressListener.NONE)
                .run();
        assertThat(result.mayBeCapped()).isTrue();
        assertThat(result.seeds())
                .extracting(SeedSaturation::keptRate)
                .hasSize(5)
                .containsOnly(9_500.0);
        assertThat(seedsWithFullRunAt(9_500)).isEmpty();
        assertThat(result.curve()).allSatisfy(point -> {
            Estimate succeeded = point.measures().get("operationsSucceeded");
            assertThat(succeeded.standardDeviation()).isLessThan(0.05 * succeeded.mean());
            assertThat(point.measures()).containsKey("operationsPerSecondHeld");
        });
    }

    /** The first seed has no stall. Another has one in its capped run, so the capped runs without one show nothing. */
    @Tag("slow")
    @Tag("full")
    @Test
    void ifCappedSeedsDisagreeFullRunsDecideEveryResult() {
        String fields = "protocol: queue, nodes: 1, workload: {openLoop: {rate: 9000}}, options: {serviceTime:"
                + " {mixture: [{weight: 1, of: 900ms}, {weight: 600000, of: 10us}]}}";
        List<SeedSaturation> seeds = search(fields, "latency.max<500ms", 0.5, 9_000, ProgressListener.NONE)
                .seeds();
        assertThat(seeds.get(0).keptRate()).isEqualTo(9_000);
        assertThat(seeds)
                .hasSize(5)
                .anyMatch(seed -> seed.keptRate() < 4_500)
                .allMatch(seed -> seedsWithFullRunAt(seed.keptRate()).contains(seed.seed()));
        assertThat(runs)
                .as("a capped run that passed")
                .anyMatch(run -> run.result().seed() != 1
                        && !run.isStopped()
                        && run.cell().scenario().duration().compareTo(FULL) < 0);
    }

    private List<Long> seedsWithFullRunAt(double rate) {
        return runs.stream()
                .filter(run -> run.cell().scenario().duration().equals(FULL)
                        && Double.parseDouble(run.cell().parameters().get(Probe.RATE)) == rate)
                .map(run -> run.result().seed())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"50, 100", "8000, 2000"})
    void aCheckThatFailsInAPilotOrShortRunEndsTheSearch(int answers, double rate) {
        SaturationSearch search =
                search(SERVER + ", options: {breakAfter: " + answers + "}", "latency.p99<1s", ProgressListener.NONE);
        SaturationFailedException failure = catchThrowableOfType(SaturationFailedException.class, search::run);
        assertThat(failure.rate()).isEqualTo(rate);
        assertThat(runs.getLast().capsule()).isSameAs(failure.capsule());
    }

    @Tag("ci")
    @Test
    void aCancelledSearchHasItsBracketSoFar() {
        SaturationSearch search = search(
                SERVER,
                "latency.p99<100ms",
                ProgressListener.polling(ProgressListener.cancellingWhen(() -> runs.size() == 3)::poll));
        assertThatThrownBy(search::run).isInstanceOf(CancellationException.class);
        assertThat(search.brackets())
                .containsExactly(
                        new Bracket(new SeedSaturation(1, 2_000.0, 4_000.0, List.of("latency.p99<100ms"), 2), true));
    }

    private SaturationSearch search(String fields, String bound, ProgressListener progress) {
        return search(fields, bound, 0.1, 1e6, progress);
    }

    private SaturationSearch search(
            String fields, String bound, double precision, double maxRate, ProgressListener progress) {
        SaturationPlan plan = new SaturationPlan(
                Scenario.fromYaml("{" + fields + "}"),
                SaturationPlan.DEFAULT_SEEDS,
                List.of(bound),
                precision,
                maxRate);
        return new SaturationSearch(plan, 2, progress, new SweepSink() {
            @Override
            public void completed(SweepRun run) {
                runs.add(run);
            }

            @Override
            public Optional<SweepSink> ofPartialRuns() {
                return Optional.of(this);
            }
        });
    }
}
