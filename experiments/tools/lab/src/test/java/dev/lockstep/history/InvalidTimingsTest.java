package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InvalidTimingsTest {

    @Test
    void aTrendNamesThePeriodsThatHaveAnInvalidRun() {
        TrendSeries series = new TrendSeries(
                List.of(tenRuns("2026-11-16", 0), tenRuns("2026-11-17", 1)), MetricRegistry.ofNames(Set.of()), false);

        assertThat(series.trend("raft", new TreeMap<>(), "wall", List.of()).warnings())
                .containsExactly("the values and alerts include runs with invalid timings in 2026-11-17");
    }

    private static TrendSeries.Batch tenRuns(String period, int invalid) {
        return new TrendSeries.Batch(
                period,
                0,
                null,
                1,
                Map.of(),
                10,
                0,
                0,
                0,
                Map.of("resources.invalid_timings", new TrendSeries.Values(10, invalid, 0, invalid)));
    }
}
