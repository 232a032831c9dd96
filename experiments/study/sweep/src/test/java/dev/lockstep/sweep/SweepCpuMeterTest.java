package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SweepCpuMeterTest {

    private double processSeconds = 100;
    private final SweepCpuMeter meter = new SweepCpuMeter(() -> processSeconds);

    @Test
    void countsTheProcessSinceTheStartAndStoredRuns() {
        meter.addRun(5, false);
        meter.addRun(9, true);
        processSeconds += 33;
        assertThat(meter.totalSeconds()).isEqualTo(38);
    }

    @Test
    void countsRunsInOtherProcesses() {
        meter.addRun(60, true);
        processSeconds += 2;
        assertThat(meter.totalSeconds()).isEqualTo(60);
    }
}
