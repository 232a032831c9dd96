package dev.lockstep.scenario.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.realtime.ClockResolution;
import dev.lockstep.realtime.GarbageUse;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.SystemUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNote.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every run lasts one second on two cores, on a platform without scheduler statistics. Times are in milliseconds. */
class TimingValidityTest {

    private static final long MILLION = 1_000_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "idle, 10, 100, 0, 0, ",
        "other processes, 400, 100, 0, 0, INVALID_TIMINGS",
        "other processes and a heavy load, 800, 1000, 50, 0, INVALID_TIMINGS",
        "other processes and a light load, 100, 320, 0, 0, INVALID_TIMINGS",
        "half of the cores used, 200, 1000, 0, 0, SCHEDULING_DELAY",
        "GC pauses, 400, 400, 390, 0, ",
        "saturated by its threads, 900, 1950, 0, 0, SCHEDULING_DELAY",
        "saturated by its servers, 900, 100, 0, 1.8, SCHEDULING_DELAY"
    })
    void onlyADelayThatTheRunDoesNotExplainInvalidatesIt(
            String name, long overdue, long cpu, long paused, double childCores, Kind expected) {
        ResourceUse use = use(cpu, paused);
        Map<String, Number> metrics = Map.copyOf(TimingValidity.delayMetrics(overdue * MILLION, use, childCores, 2));

        assertThat(TimingValidity.whyInvalid(use, metrics).isPresent()).isEqualTo(expected == Kind.INVALID_TIMINGS);
        assertOnly(expected, TimingValidity.notes(use, metrics, new ClockResolution(0, 0), Duration.ZERO));
    }

    @Test
    void anUnknownDelayIsNotValid() {
        assertThat(TimingValidity.whyInvalid(use(100, 0), Map.of()).orElseThrow())
                .contains("not measured");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 0, 0, COARSE_TIMER",
        "1, 100, 0, 0, ",
        "16, 100, 0, 0, COARSE_TIMER",
        "0, 1, 16, 0, COARSE_CPU_CLOCK",
        "0, 1, 16, 48, COARSE_CPU_CLOCK",
        "0, 1, 16, 1600, "
    })
    void aCoarseClockIsNotedWhereItMatters(long timer, long roundTrip, long tick, long cpu, Kind expected) {
        assertOnly(
                expected,
                TimingValidity.notes(
                        use(cpu, 0),
                        Map.of(ResourceValues.DELAYED_BY_OTHERS, 0),
                        new ClockResolution(timer * MILLION, tick * MILLION),
                        Duration.ofMillis(roundTrip)));
    }

    @ParameterizedTest
    @CsvSource({"0, ", "0.01, ", "0.02, THROTTLED", "1, THROTTLED"})
    void aQuotaThatRunsOutIsNotedAndIsNoInterference(double throttled, Kind expected) {
        Map<String, Number> metrics = Map.of(ResourceValues.DELAYED_BY_OTHERS, 0, ResourceValues.THROTTLED, throttled);

        assertOnly(expected, TimingValidity.notes(use(500, 0), metrics, new ClockResolution(0, 0), Duration.ZERO));
    }

    private static void assertOnly(Kind expected, List<RunNote> notes) {
        assertThat(notes)
                .extracting(RunNote::kind)
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    private static ResourceUse use(long cpu, long paused) {
        return new ResourceUse(
                1000 * MILLION,
                cpu * MILLION,
                List.of(new ResourceUse.NodeUse(0, 1, new ThreadUse(cpu * MILLION, 0L))),
                null,
                new ThreadUse(0L, 0L),
                new GarbageUse(GarbageUse.Source.PLATFORM_BEANS, 1L, paused * MILLION, null, null, null, null),
                new ThreadUse(null, null),
                SystemUse.UNKNOWN);
    }
}
