package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.RunFigures;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrendRulesTest {

    @Test
    void aLatencyThatIsAFifthHigherThanBeforeIsNotYetWorse() {
        assertThat(alerts(RunFigures.LATENCY_P99, 100, 120)).isEmpty();
        assertThat(alerts(RunFigures.LATENCY_P99, 100, 120.1))
                .containsExactly(
                        new TrendAlert(TrendAlert.Rule.WORSE, "2026-11-16", RunFigures.LATENCY_P99, 120.1, 100));
        assertThat(alerts(RunFigures.LATENCY_P99, 100, 10)).as("better").isEmpty();
    }

    @Test
    void lessThroughputIsWorseAndMoreIsNot() {
        assertThat(alerts(RunFigures.OPERATIONS_PER_SECOND, 100, 79))
                .extracting(TrendAlert::rule)
                .containsExactly(TrendAlert.Rule.WORSE);
        assertThat(alerts(RunFigures.OPERATIONS_PER_SECOND, 100, 200)).isEmpty();
    }

    @Test
    void metricsOfProtocolsAreRatedByTheirRegisteredDirection() {
        assertThat(alerts("deliveryRatio", 1, 0.001))
                .extracting(TrendAlert::rule)
                .containsExactly(TrendAlert.Rule.WORSE);
        assertThat(alerts("elections", 10, 7)).isEmpty();
        assertThat(alerts("batches", 10, 13)).extracting(TrendAlert::rule).containsExactly(TrendAlert.Rule.CHANGED);
        assertThat(alerts("unregistered", 10, 7)).extracting(TrendAlert::rule).containsExactly(TrendAlert.Rule.CHANGED);
    }

    @Test
    void aTailAboveTwiceTheMeanMarksOutliers() {
        assertThat(ofOne(Map.of("latencyMeanMillis", 10.0, "latencyP95Millis", 20.0)))
                .isEmpty();
        assertThat(ofOne(Map.of("latencyMeanMillis", 10.0, "latencyP95Millis", 20.5)))
                .containsExactly(new TrendAlert(TrendAlert.Rule.OUTLIERS, "2026-11-09", "latencyP95Millis", 20.5, 10));
    }

    @Test
    void moreThanOneErrorInAHundredIsFlagged() {
        assertThat(ofOne(Map.of(TrendRules.ERROR_SHARE, 0.01))).isEmpty();
        assertThat(ofOne(Map.of(TrendRules.ERROR_SHARE, 0.011)))
                .extracting(TrendAlert::rule)
                .containsExactly(TrendAlert.Rule.ERRORS);
    }

    @Test
    void aResourceIsWorseOnlyBeyondItsNoise() {
        assertThat(alerts(ResourceValues.LONGEST_PAUSE, 0, 30)).isEmpty();
        assertThat(alerts(ResourceValues.REPLICAS_ALLOCATED, 1000, 2000))
                .extracting(TrendAlert::rule)
                .containsExactly(TrendAlert.Rule.WORSE);
    }

    @Test
    void aCostThatRisesWithTheMessagesHasChanged() {
        String cost = ResourceValues.REPLICAS_ALLOCATED;
        List<TrendPoint> points = List.of(
                new TrendPoint(
                        "2026-11-09",
                        3,
                        0,
                        Map.of(cost, 1000.0, "messagesPerOperation", 4.0),
                        Map.of(),
                        Map.of(),
                        null,
                        false),
                new TrendPoint(
                        "2026-11-16",
                        3,
                        0,
                        Map.of(cost, 2000.0, "messagesPerOperation", 8.0),
                        Map.of(),
                        Map.of(),
                        null,
                        false));

        assertThat(TrendRules.alerts(points, List.of(Metrics.ALLOCATION_PER_OPERATION)))
                .extracting(TrendAlert::rule)
                .containsExactly(TrendAlert.Rule.CHANGED);
    }

    private static List<TrendAlert> alerts(String measure, double before, double now) {
        TrendPoint first = new TrendPoint("2026-11-09", 3, 0, Map.of(measure, before), Map.of(), Map.of(), null, false);
        TrendPoint second = new TrendPoint("2026-11-16", 3, 0, Map.of(measure, now), Map.of(), Map.of(), null, false);
        return TrendRules.alerts(List.of(first, second), List.of(MetricRegistry.describe(measure)));
    }

    private static List<TrendAlert> ofOne(Map<String, Double> means) {
        return TrendRules.alerts(
                List.of(new TrendPoint("2026-11-09", 3, 0, means, Map.of(), Map.of(), null, false)), List.of());
    }
}
