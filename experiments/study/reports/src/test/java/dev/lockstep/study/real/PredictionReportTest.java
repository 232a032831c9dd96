package dev.lockstep.study.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PredictionReportTest {

    @Test
    void theErrorIsAShareOfWhatWasMeasuredAndThereIsNoneOnABusyMachine() {
        assertThat(PredictionError.between("p50", 4.0, 3.0, false).error()).isEqualTo(-0.25);
        assertThat(PredictionError.between("p50", 4.0, 3.0, true).error()).isNull();
    }

    @Test
    void bothDistributionsStandOverOneLogarithmicAxis() {
        List<String> lines = PredictionReport.histograms(new double[] {1, 1, 100}, new double[] {10.1});
        assertThat(lines.get(0)).matches("measured {5}█ {58}▄");
        assertThat(lines.get(1)).matches("predicted {34}█");
        assertThat(lines.get(2)).matches("latency, ms  1.00 +10.00 +100.00");
    }
}
