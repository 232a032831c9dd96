package dev.lockstep.calibration.fit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Outcome;
import org.junit.jupiter.api.Test;

class ThroughputMeterTest {

    private static final long SECOND = 1_000_000_000;

    private final ThroughputMeter meter =
            new ThroughputMeter(new Benchmark(3, Operation.LINEARIZABLE, Target.LEADER, 100, 256, 1));

    @Test
    void neitherTheStartUpNorThePhaseOfBurstsAffectsThroughput() {
        completeBurstsFrom(5);
        assertThat(meter.throughput(0, 11 * SECOND)).isEqualTo(100);
        assertThat(meter.throughput(0, 12 * SECOND - 1)).isEqualTo(100);
    }

    @Test
    void aStallAtTheEndCounts() {
        completeBurstsFrom(1);
        assertThat(meter.throughput(0, 70 * SECOND)).isEqualTo(10);
    }

    private void completeBurstsFrom(int second) {
        for (int id = 0; id < 700; id++) {
            meter.observe((second + id / 100) * SECOND, 3, new ClientEvent.Succeeded(id, Outcome.DONE));
        }
    }
}
