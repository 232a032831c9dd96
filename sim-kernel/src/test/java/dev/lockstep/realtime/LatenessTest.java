package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatenessTest {

    private final Histogram nanos = new Histogram(2);

    @Test
    void itHasTheMedianThe99thPercentileAndTheMaximum() {
        LongStream.rangeClosed(1, 200).forEach(nanos::recordValue);

        assertThat(Lateness.of(nanos)).isEqualTo(new Lateness(200, 100, 198, 200));
    }

    @Test
    void nothingDeliveredIsNothingLate() {
        assertThat(Lateness.of(nanos)).isEqualTo(new Lateness(0, 0, 0, 0));
    }
}
