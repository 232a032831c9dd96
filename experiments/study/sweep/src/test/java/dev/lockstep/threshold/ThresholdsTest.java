package dev.lockstep.threshold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Relation;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdsTest {

    /** About 1,000 operations of half a millisecond each; see the echo protocol. */
    private static final RunResult ECHO = run(2);

    private static final List<String> OWN = List.of("elections", "downtimeSeconds");

    @ParameterizedTest
    @CsvSource({
        "latency.p95<1ms, true",
        "latency.p95<100us, false",
        "latency.p99.99<=1ms, true",
        "latency.mean > 500us, true",
        "latencyP50Millis<0.3, false",
        "latencyP50Millis<1ms, true",
        "failed<1%, true",
        "failed<=0, true",
        "failed<0%, false",
        "succeeded>99.5%, true",
        "succeeded=100%, true",
        "succeededShare>99%, true",
        "succeededShare<0.5, false",
        "throughput>=1500, false",
        "throughput>900, true",
        "messages>100, true",
        "messages>1e2, true",
        "messages > 1_000_000, false",
        "latency.p95 < 1 ms, true",
        "latency.p95\u00a0<\u00a01\u00a0ms, true",
        "latency.p95\u22641ms, true",
        "failed < 1 %, true"
    })
    void aBoundIsKeptOrCrossed(String text, boolean isKept) {
        Thresholds thresholds = Thresholds.parse(List.of(text), MetricRegistry.ofNames(OWN));
        thresholds.add(ECHO, "with seed 1");
        assertThat(thresholds.areKept()).isEqualTo(isKept);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "failed<5 | must be a percentage, such as 1%, or a number from 0 to 1; write 5%",
                "failed<-1% | must be a percentage, such as 1%, or a number from 0 to 1",
                "pending<=101% | must be a percentage, such as 1%, or a number from 0 to 1",
                "succeededShare>99 | must be a percentage, such as 1%, or a number from 0 to 1; write 99%",
                "latency.p95<500 | must be a duration with a unit, such as 500ms; write 500s or 500ms",
                "latency.p95<0,5s | must be a duration with a unit, such as 500ms; write 0.5s",
                "throughput>1,5 | must be a number; write 1.5 or 15",
                "throughput>1000/s | must be a number"
            })
    void aBoundThatCannotBeMeantIsRefusedWithTheRightSpelling(String text, String rule) {
        String bound = text.replaceFirst(".*[<>=]", "");
        assertThatThrownBy(() -> Thresholds.parse(List.of(text), MetricRegistry.ofNames(OWN)))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("--threshold " + text + ": the bound " + bound + " " + rule);
    }

    @Test
    void theExcessTellsHowFarARunIsBeyondItsBounds() {
        // each operation takes half a millisecond
        assertThat(Thresholds.parse(List.of("latency.p50<250us"), MetricRegistry.ofNames(OWN))
                        .excess(ECHO))
                .isCloseTo(1, within(0.05));
        assertThat(Thresholds.parse(List.of("latency.p50<250us", "latency.p99<125us"), MetricRegistry.ofNames(OWN))
                        .excess(ECHO))
                .isCloseTo(4, within(0.3));
        assertThat(Thresholds.parse(List.of("latency.p50<1ms"), MetricRegistry.ofNames(OWN))
                        .excess(ECHO))
                .isZero();
        // who is right at a bound that must not be reached is beyond it, and who has no value is far beyond
        assertThat(Thresholds.parse(List.of("failed<0%"), MetricRegistry.ofNames(OWN))
                        .excess(ECHO))
                .isPositive();
        assertThat(Thresholds.parse(List.of("elections<5"), MetricRegistry.ofNames(OWN))
                        .excess(ECHO))
                .isEqualTo(1_000);
    }

    @Test
    void everyRunMustKeepTheBound() {
        Thresholds thresholds = Thresholds.parse(List.of("operationsSucceeded>1500"), MetricRegistry.ofNames(OWN));
        thresholds.add(run(3), "with seed 1");
        assertThat(thresholds.areKept()).isTrue();
        thresholds.add(ECHO, "with seed 2");
        assertThat(thresholds.areKept()).isFalse();
        assertThat(print(thresholds))
                .startsWith("threshold    operationsSucceeded>1500  CROSSED in 1 of 2 runs; at worst ")
                .endsWith(", with seed 2" + System.lineSeparator());
    }

    @Test
    void aFigureThatARunDoesNotHaveIsNotKept() {
        Thresholds thresholds = Thresholds.parse(List.of("elections<9"), MetricRegistry.ofNames(OWN));
        thresholds.add(ECHO, "with seed 1");
        assertThat(print(thresholds)).contains("CROSSED: no value");
    }

    @Test
    void figuresBesideTheResultHaveBoundsAsWell() {
        Thresholds thresholds = Thresholds.parse(
                List.of("heapGrowthShare<5%", "failed<1%"), MetricRegistry.ofNames(List.of("heapGrowthShare")));
        thresholds.add(ECHO, Map.of("heapGrowthShare", 0.04), "with seed 1");
        assertThat(thresholds.areKept()).isTrue();
        thresholds.add(ECHO, Map.of("heapGrowthShare", 0.06), "with seed 2");
        assertThat(thresholds.crossedWithFigures()).containsExactly("heapGrowthShare<5%: 6.000%");
        thresholds.add(ECHO, "with seed 3");
        assertThat(thresholds.crossedWithFigures()).containsExactly("heapGrowthShare<5%: no value");
    }

    @Test
    void whoAsksForNothingIsContent() {
        assertThat(Thresholds.none().areKept()).isTrue();
        assertThat(print(Thresholds.none())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "latncy.p95<1ms       | the metric latncy.p95 is unknown, did you mean latency.p9",
                "steady.p99.5<1ms     | choose one of steady.p50, steady.p90, steady.p95, steady.p99, steady.p99.9, or any percentile as latency.pN",
                "wholeRun.latency.p80<1ms | choose one of wholeRun.latency.p50, wholeRun.latency.p75,",
                "latency.p100<1ms     | the metric latency.p100 is unknown; a percentile must be above 0 and below 100",
                "electoins=1          | the metric electoins is unknown, did you mean elections?",
                "latency.p95<5        | the bound 5 must be a duration with a unit, such as 500ms",
                "failed<few           | the bound few must be a percentage, such as 1%",
                "throughput>1e999     | the bound 1e999 must be a number",
                "failed               | must be a metric, an operator (<, <=, >, >= or =) and a bound",
                "<5ms                 | must be a metric, an operator (<, <=, >, >= or =) and a bound"
            })
    void aThresholdThatCannotBeUsedSaysWhy(String text, String message) {
        assertThatThrownBy(() -> Thresholds.parse(List.of(text), MetricRegistry.ofNames(OWN)))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("--threshold " + text)
                .hasMessageContaining(message);
        assertThat(Thresholds.problems(List.of(text, "failed<1%"), MetricRegistry.ofNames(OWN)))
                .hasSize(1);
    }

    private static RunResult run(int seconds) {
        return Runner.run(
                FastCluster.of(Scenario.builder("echo"))
                        .nodes(1)
                        .duration(Duration.ofSeconds(seconds))
                        .build(),
                1);
    }

    private static String print(Thresholds thresholds) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        thresholds.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aFigureIsToldBesideItsBoundSoThatTheyCanBeToldApart() {
        assertThat(text(new BoundedFigure("latency.p99", Unit.MILLIS, 1_360.04, "at most", 2_100)))
                .isEqualTo("1.36 s of 2.1 s");
        assertThat(text(new BoundedFigure("downtimeSeconds", Unit.SECONDS, 0.0031, "at most", 0.005)))
                .isEqualTo("3.1 ms of 5 ms");
        assertThat(text(new BoundedFigure("succeeded", Unit.SHARE, 0.999996, "at least", 1)))
                .isEqualTo("99.9996 % of 100 %");
        assertThat(text(new BoundedFigure("elections", Unit.NUMBER, null, "exactly", 1)))
                .isEqualTo("no value of 1");
    }

    @ParameterizedTest
    @CsvSource({"<, under", "<=, at most", "\u2264, at most", ">, over", ">=, at least", "=, exactly", "==, exactly"})
    void aStrictBoundIsWordedAsStrict(String operator, String words) {
        assertThat(Relation.of(operator).words()).isEqualTo(words);
    }

    @Test
    void anUnknownOperatorIsRejected() {
        assertThatThrownBy(() -> Relation.of("!=")).hasMessageStartingWith("operator=!= must be");
    }

    private static String text(BoundedFigure figure) {
        return figure.valueText() + " of " + figure.boundText();
    }
}
