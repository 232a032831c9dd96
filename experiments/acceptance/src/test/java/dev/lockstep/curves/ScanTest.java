package dev.lockstep.curves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.curves.Flag.Kind;
import dev.lockstep.curves.Parameter.Worse;
import dev.lockstep.random.Mix;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the oracle itself, with latencies that follow a formula. */
class ScanTest {
    private static final String ENTRY = "toy/light/x latency.mean RISE 9 11 DEADLINE";

    @Test
    void aPowerLawAKneeAndNoiseHaveNoFlags() {
        assertThat(scan(Worse.HIGH, x -> x * x).flags()).isEmpty();
        assertThat(scan(Worse.HIGH, x -> Math.max(10, x)).flags()).isEmpty();
        Scan noisy = Scan.of(
                curve(Worse.HIGH),
                (x, seconds, seed) ->
                        Map.of(Gauge.MEAN, 100.0 + Math.floorMod(Mix.mix64(Double.doubleToLongBits(x) + seed), 30)));
        assertThat(noisy.suspects()).isPositive();
        assertThat(noisy.flags()).isEmpty();
    }

    @Test
    void aStepIsNarrowedEvenIfTheTrendHidesItOnTheGrid() {
        assertThat(scan(Worse.HIGH, x -> x < 10 ? x : 0.85 * x).flags())
                .singleElement()
                .satisfies(flag -> {
                    assertThat(flag.kind()).isEqualTo(Kind.FALL);
                    assertThat(flag.x1()).isBetween(9.8, 10.0);
                    assertThat(flag.x2()).isBetween(10.0, 10.2);
                });
    }

    @Test
    void aSlopeIsAnInversionOnlyIfTheWorseResourceGains() {
        assertThat(kinds(scan(Worse.HIGH, x -> 1 / x))).containsOnly(Kind.INVERSION);
        assertThat(kinds(scan(Worse.LOW, x -> x))).containsOnly(Kind.INVERSION);
        assertThat(kinds(scan(Worse.LOW, x -> 1 / x))).isEmpty();
        assertThat(kinds(scan(Worse.NEITHER, x -> 1 / x))).isEmpty();
    }

    @Test
    void aLargeShapeDoesNotHideSmallerOnes() {
        Scan scan = scan(Worse.HIGH, x -> (x < 3 ? 1 : 0.9) * (x < 10 ? 1 : 0.5) * (x < 40 ? 1 : 0.9));

        assertThat(kinds(scan)).filteredOn(Kind.INVERSION::equals).hasSize(3);
        assertThat(kinds(scan)).filteredOn(Kind.FALL::equals).hasSize(3);
    }

    @Test
    void aMetricThatRunsLackIsFlagged() {
        assertThat(kinds(scan(Worse.HIGH, x -> x < 50 ? x : Double.NaN))).containsExactly(Kind.ABSENT);
    }

    @Test
    void anEntryAcceptsItsFlagAndFailsWithoutIt() {
        AcceptedFlags accepted = AcceptedFlags.parse(ENTRY);

        assertThat(accepted.problems(scan(Worse.HIGH, x -> x < 10 ? 1 : 2))).isEmpty();
        assertThat(accepted.problems(scan(Worse.HIGH, x -> 1)))
                .singleElement()
                .asString()
                .startsWith("no longer occurs");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "toy/light/y latency.mean RISE 9 11 DEADLINE",
                "toy/light/x latency.p99 RISE 9 11 DEADLINE",
                "toy/light/x latency.mean FALL 9 11 DEADLINE",
                "toy/light/x latency.mean RISE 5 9 DEADLINE",
                "toy/light/x latency.mean RISE 11 20 DEADLINE"
            })
    void anEntryAcceptsNoOtherCurveMetricKindOrRange(String entry) {
        assertThat(AcceptedFlags.parse(entry).problems(scan(Worse.HIGH, x -> x < 10 ? 1 : 2)))
                .anyMatch(problem -> problem.startsWith("unexplained"));
    }

    @Test
    void anEntryNeedsACause() {
        assertThatIllegalArgumentException().isThrownBy(() -> AcceptedFlags.parse(ENTRY.replace(" DEADLINE", "")));
    }

    @Test
    void theEntriesNameOnlyCurvesThatExistAndUseEveryCause() {
        List<AcceptedFlags.Entry> entries = AcceptedFlags.load().entries();

        assertThat(Curve.all().stream().map(Curve::name))
                .doesNotHaveDuplicates()
                .containsAll(entries.stream().map(AcceptedFlags.Entry::curve).toList());
        assertThat(entries).extracting(AcceptedFlags.Entry::cause).contains(Cause.values());
    }

    private static List<Kind> kinds(Scan scan) {
        return scan.flags().stream().map(Flag::kind).toList();
    }

    private static Scan scan(Worse worse, DoubleUnaryOperator latency) {
        return Scan.of(curve(worse), (x, seconds, seed) -> Map.of(Gauge.MEAN, latency.applyAsDouble(x)));
    }

    private static Curve curve(Worse worse) {
        Setup setup = Setup.of("toy", "", 1).openLoop("light", 1, 1).measuring(Gauge.MEAN);
        return new Curve(setup, Parameter.number("x", 1, 100, worse));
    }
}
