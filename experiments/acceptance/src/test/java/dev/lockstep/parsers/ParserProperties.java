package dev.lockstep.parsers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Any text gives a value or an input error, and what is printed reads back as the same value. */
@PropertyDefaults(tries = 150)
class ParserProperties {

    private static final String SEED = "1";
    private static final ScenarioTree BASE = ScenarioTree.parse("{protocol: raft, duration: 10s}");

    @Property(seed = SEED)
    void amountsRoundTrip(@ForAll @LongRange(min = 1) long amount) {
        assertThat(DurationText.parseNanos(DurationText.formatNanos(amount))).isEqualTo(amount);
        assertThat(ByteSize.parse(new ByteSize(amount).toString()).bytes()).isEqualTo(amount);
        assertThat(BitRate.parse(new BitRate(amount).toString()).bitsPerSecond())
                .isEqualTo(amount);
    }

    @Property(seed = SEED)
    void aQuantityRoundTripsOrIsRejected(@ForAll("quantities") String text) {
        for (Class<?> type : List.of(Duration.class, ByteSize.class, BitRate.class)) {
            roundTripsOrIsRejected(text, type);
        }
    }

    @Provide
    Arbitrary<String> quantities() {
        return Mutations.of("150ms", "1m30s", "1.5 h", "PT2S", "64KiB", "1 GB", "1_500", "1Gbps", "100 MB/s");
    }

    @Property(seed = SEED)
    void aDistributionRoundTripsOrIsRejected(@ForAll("distributions") String text) {
        roundTripsOrIsRejected(text, DurationDistribution.class);
    }

    @Provide
    Arbitrary<String> distributions() {
        return Mutations.of(
                "{uniform: {min: 30ms, max: 40ms}}",
                "{\"pareto\": {\"scale\": \"1ms\", \"shape\": 2}}",
                "logNormal: {median: &m 1ms, p90: *m}",
                "quantiles: [{probability: 0.5, value: 1ms}, {probability: 1, value: 2s}]",
                "mixture: [{weight: 1, of: 1ms}, {weight: 2, of: {empirical: [1ms, 2ms]}}]");
    }

    @Property(seed = SEED)
    void seedsRoundTripOrAreRejected(@ForAll("seeds") String text) {
        if (isAccepted(() -> Seeds.parse(text))) {
            Seeds seeds = Seeds.parse(text);
            Seeds again = Seeds.parse(seeds.text());
            assertThat(again.count()).isEqualTo(seeds.count());
            assertThat(again.at(again.count() - 1)).isEqualTo(seeds.at(seeds.count() - 1));
        }
    }

    @Provide
    Arbitrary<String> seeds() {
        return Mutations.of("7", "1..50", "-3..3,5,9..12");
    }

    @Property(seed = SEED)
    void aThresholdIsAcceptedOrRejected(@ForAll("thresholds") String text) {
        isAccepted(() -> Thresholds.parse(List.of(text), MetricRegistry.common()));
    }

    @Provide
    Arbitrary<String> thresholds() {
        return Mutations.of("latency.p95<500ms", "throughput >= 1000", "availability>99.9%");
    }

    @Tag("ci")
    @Property(seed = SEED)
    void aConstraintIsAcceptedOrRejected(@ForAll("constraints") String text) {
        isAccepted(() -> plan(text));
    }

    @Provide
    Arbitrary<String> constraints() {
        return Mutations.of("(nodes - 1) / 3 < 2", "duration > 1500ms && protocol == 'raft'", "protocol =~ 'r.*'");
    }

    @Property(seed = SEED)
    void anAxisIsAcceptedOrRejected(@ForAll("axes") String text) {
        isAccepted(() -> SweepParameter.parse(text));
    }

    @Provide
    Arbitrary<String> axes() {
        return Mutations.of(
                "nodes=3,5,7", "nodes=3..9", "duration=1s..5s:1s", "network.loss=0..0.1:0.02", "faults=[],[a]");
    }

    @Property(seed = SEED)
    void anAssignmentGivesAScenarioThatRoundTripsOrIsRejected(@ForAll("assignments") String text) {
        if (isAccepted(() -> BASE.with(List.of(text)).bind())) {
            Scenario scenario = BASE.with(List.of(text)).bind();
            assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
        }
    }

    @Provide
    Arbitrary<String> assignments() {
        return Mutations.of(
                "nodes=3",
                "network.loss=1%",
                "options.heartbeatInterval=20ms",
                "workload.openLoop.rate=50",
                "preload={size: 1MB}",
                "faults=[{crash: {node: 0, at: 3s}}]");
    }

    @Property(seed = SEED)
    void aTraceIsAcceptedOrRejected(@ForAll("traces") String csv) {
        isAccepted(() -> withTable("workload={trace: {csv: ", csv));
    }

    @Provide
    Arbitrary<String> traces() {
        return Mutations.of(
                "at_s,client,kind,key,bytes\n0.5,0,put,\"a,b\",10\n1,1,get,a,\n",
                "# title\ntime_ms;op\n1,5;get\n2;put\n",
                "| timestamp | key |\n|---|---|\n| 2024-01-01T00:00:00Z | a |\n| 2024-01-01T00:00:01Z | b |\n");
    }

    @Property(seed = SEED)
    void aRegionTableIsAcceptedOrRejected(@ForAll("regions") String csv) {
        isAccepted(() -> withTable("network.topology={regions: {names: [a, b], csv: ", csv));
    }

    @Provide
    Arbitrary<String> regions() {
        return Mutations.of(REGIONS, "ms\ta\tb\na\t1\t20\nb\t20\t1\n");
    }

    private static final String REGIONS = "from,to,rtt_ms\na,a,1\na,b,20\nb,b,1\n";

    @Example
    void theSamplesReachTheirParsers() {
        assertThat(isAccepted(() -> plan("(".repeat(100) + "nodes > 1" + ")".repeat(100))))
                .isTrue();
        assertThat(withTable("workload={trace: {csv: ", "at_s\n1\n").workload().isOpen())
                .isTrue();
        assertThat(withTable("network.topology={regions: {names: [a, b], csv: ", REGIONS)
                        .groupOf(1))
                .isEqualTo("b");
    }

    @Example
    void deepConstraintsAreRejected() {
        assertThatThrownBy(() -> plan("(".repeat(900) + "nodes > 1" + ")".repeat(900)))
                .hasMessageContaining("more than 100 deep");
        assertThatThrownBy(() -> plan("{".repeat(40) + "nodes")).hasMessageContaining("more than 4 deep");
        assertThatThrownBy(() -> plan("!".repeat(50_000) + "nodes")).hasMessageContaining("at most 2000 characters");
    }

    @Example
    void deepPathsAndAliasChainsAreRejected() {
        assertThatThrownBy(() -> BASE.with(List.of("a.".repeat(50_000) + "a=1")))
                .hasMessageContaining("at most 100 names");
        String chain = IntStream.range(1, 130)
                .mapToObj(i -> "a" + i + ": &a" + i + " " + "[".repeat(90) + "*a" + (i - 1) + "]".repeat(90))
                .collect(Collectors.joining("\n", "a0: &a0 x\n", ""));
        assertThatThrownBy(() -> ScenarioTree.parse(chain)).hasMessageContaining("more than 100 deep");
        String wide = "a: &a " + "x".repeat(100_000) + "\nb: [" + "*a, ".repeat(1_001) + "]";
        assertThatThrownBy(() -> ScenarioTree.parse(wide)).hasMessageContaining("characters in total");
    }

    private static void plan(String constraint) {
        Sweep.of(BASE).axis("nodes", "3").constraint(constraint).plan();
    }

    private static Scenario withTable(String assignmentStart, String csv) {
        // without a line break, the text would name a file
        return BASE.with(List.of(assignmentStart + LockstepMapper.json().write(csv + "\n") + "}}"))
                .bind();
    }

    private static <T> void roundTripsOrIsRejected(String text, Class<T> type) {
        LockstepMapper yaml = LockstepMapper.yaml();
        if (isAccepted(() -> yaml.read(text, type))) {
            T value = yaml.read(text, type);
            assertThat(yaml.read(yaml.write(value), type)).isEqualTo(value);
        }
    }

    /** Fails if parsing throws anything but an input error. */
    private static boolean isAccepted(ThrowingCallable parsing) {
        Throwable thrown = catchThrowable(parsing);
        if (thrown != null) {
            assertThat(thrown).isInstanceOfAny(InvalidInputException.class, InvalidSweepException.class);
        }
        return thrown == null;
    }
}
