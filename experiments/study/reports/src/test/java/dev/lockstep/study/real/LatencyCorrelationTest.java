package dev.lockstep.study.real;

import static dev.lockstep.realtime.ResourceFigure.LATENCY_MAX;
import static dev.lockstep.realtime.ResourceFigure.LATENCY_MEAN;
import static dev.lockstep.realtime.ResourceFigure.PAUSED;
import static dev.lockstep.realtime.ResourceFigure.PROCESS_CPU;
import static dev.lockstep.realtime.ResourceFigure.SYNC_LATENCY;
import static dev.lockstep.realtime.ResourceFigure.WAITING_THREADS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyCorrelationTest {

    private final Random random = new Random(1);

    /** Returns samples in which each resource is independent noise, unless {@code change} sets it. */
    private List<ResourceSample> samples(int seconds, BiConsumer<Integer, Map<ResourceFigure, Double>> change) {
        List<ResourceSample> samples = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            Map<ResourceFigure, Double> values = new EnumMap<>(ResourceFigure.class);
            for (ResourceFigure figure :
                    List.of(PAUSED, PROCESS_CPU, WAITING_THREADS, SYNC_LATENCY, LATENCY_MEAN, LATENCY_MAX)) {
                values.put(figure, 1 + random.nextDouble());
            }
            change.accept(second, values);
            samples.add(new ResourceSample((second + 1) * 1_000_000_000L, values));
        }
        return samples;
    }

    private static List<String> rising(List<ResourceSample> samples, double fromSeconds) {
        return LatencyCorrelation.of(samples, fromSeconds).resources().stream()
                .filter(LatencyCorrelation.Resource::rises)
                .map(LatencyCorrelation.Resource::resource)
                .toList();
    }

    private static void follow(Map<ResourceFigure, Double> values, ResourceFigure latency, ResourceFigure resource) {
        values.merge(latency, 20 * values.getOrDefault(resource, 0.0), Double::sum);
    }

    @Test
    void theCoefficientAveragesTheRanksOfTies() {
        // ranks 1, 2.5, 2.5, 4 against 1, 3, 2, 4
        assertThat(RankCorrelation.of(new double[] {1, 5, 5, 90}, new double[] {1, 3, 2, 4})
                        .coefficient())
                .isCloseTo(4.5 / Math.sqrt(4.5 * 5), within(1e-12));
    }

    @Test
    void aPeriodWithASlowDiskNamesTheDiskAsACorrelation() {
        List<ResourceSample> samples = samples(30, (second, values) -> {
            values.merge(SYNC_LATENCY, second >= 10 && second < 20 ? 10.0 : 0, Double::sum);
            follow(values, LATENCY_MEAN, SYNC_LATENCY);
        });

        assertThat(rising(samples, 0)).containsExactly("disk");
        assertThat(LatencyCorrelation.of(samples, 0).text())
                .contains("disk sync latency rises with mean latency", "not necessarily a cause");
    }

    @Test
    void oneLongSlowPeriodIsEnoughAlthoughItsSecondsAreAlike() {
        List<ResourceSample> samples = samples(22, (second, values) -> {
            double level = second >= 6 && second < 16 ? 100.0 + second : 2 - second / 22.0;
            values.putAll(Map.of(SYNC_LATENCY, level, LATENCY_MEAN, 3 * level + random.nextDouble()));
        });

        assertThat(rising(samples, 0)).containsExactly("disk");
    }

    @Test
    void occasionalPausesThatMoveOnlyTheMaximumNameTheCollector() {
        List<ResourceSample> samples = samples(30, (second, values) -> {
            values.put(PAUSED, second % 4 == 0 ? 5.0 + second : 0);
            follow(values, LATENCY_MAX, PAUSED);
        });

        assertThat(rising(samples, 0)).containsExactly("GC");
    }

    @Test
    void aResourceThatFallsOrIsSteadyDoesNotRise() {
        List<ResourceSample> samples = samples(30, (second, values) -> {
            double latency = values.getOrDefault(LATENCY_MEAN, 0.0);
            values.putAll(Map.of(PROCESS_CPU, 1 / latency, PAUSED, 0.0, SYNC_LATENCY, 1 + latency / 1000));
        });

        assertThat(LatencyCorrelation.of(samples, 0).text()).startsWith("No resource (CPU, GC, disk) rises");
    }

    @Test
    void tooFewSecondsAfterTheWarmUpGiveNoVerdict() {
        List<ResourceSample> samples = samples(12, (second, values) -> follow(values, LATENCY_MEAN, PROCESS_CPU));

        assertThat(rising(samples, 2)).containsExactly("CPU");
        assertThat(LatencyCorrelation.of(samples, 3).text()).startsWith("No verdict");
    }

    @Test
    void aResourceThatWasNotMeasuredIsNotCleared() {
        assertThat(LatencyCorrelation.of(samples(20, (second, values) -> values.remove(SYNC_LATENCY)), 0)
                        .text())
                .contains("(CPU, GC)", "too few samples of disk");
    }

    /** At the nominal rate of 5 %, more than 35 of 400 has a probability of about 0.001. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.8, 0.95})
    void independentSeriesRarelyRise(double memory) {
        int falseAlarms = 0;
        for (int trial = 0; trial < 400; trial++) {
            Map<ResourceFigure, Double> previous = new EnumMap<>(ResourceFigure.class);
            List<ResourceSample> samples = samples(30, (second, values) -> {
                values.replaceAll(
                        (figure, noise) -> noise + memory * previous.getOrDefault(figure, 1.5 / (1 - memory)));
                previous.putAll(values);
            });
            falseAlarms += rising(samples, 0).isEmpty() ? 0 : 1;
        }
        assertThat(falseAlarms).isLessThanOrEqualTo(35);
    }
}
