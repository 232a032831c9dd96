package dev.lockstep.measure.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.measure.PhaseLatency;
import java.util.List;
import org.junit.jupiter.api.Test;

class PhaseLatenciesTest {

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private static final long[] ENDS_NANOS = {2 * NANOS_PER_MILLI};

    private final PhaseLatencies phases = new PhaseLatencies(List.of("there", "back"));

    @Test
    void thePhasesShareTheTimeOfAnOperation() {
        phases.record(ENDS_NANOS, 0, 8 * NANOS_PER_MILLI, true);
        phases.record(ENDS_NANOS, 1 * NANOS_PER_MILLI, 3 * NANOS_PER_MILLI, true);
        List<PhaseLatency> summary = phases.summary();
        assertThat(summary.stream().map(PhaseLatency::phase)).containsExactly("there", "back");
        assertThat(summary).allSatisfy(phase -> assertThat(phase.operations()).isEqualTo(2));
        assertThat(summary.get(0).meanMillis()).isCloseTo(1.5, within(1e-9));
        assertThat(summary.get(1).meanMillis()).isCloseTo(3.5, within(1e-9));
        assertThat(summary.get(0).share()).isCloseTo(0.3, within(1e-9));
        assertThat(summary.get(1).share()).isCloseTo(0.7, within(1e-9));
    }

    @Test
    void whatGoesAnotherWayIsLeftOut() {
        phases.record(null, 0, 8 * NANOS_PER_MILLI, true);
        assertThat(phases.summary()).isEmpty();
    }

    @Test
    void timesThatFallCountAsNoTime() {
        phases.record(ENDS_NANOS, 5 * NANOS_PER_MILLI, 6 * NANOS_PER_MILLI, true);
        assertThat(phases.summary().get(0).meanMillis()).isZero();
        assertThat(phases.summary().get(1).meanMillis()).isCloseTo(1, within(1e-9));
    }
}
