package dev.lockstep.scenario.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.results.RetryStorm.Interval;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class RetryStormTest {

    /** Clients that multicast each request to four replicas. */
    private static final Interval HEALTHY = new Interval(100, 100, 400);

    @Test
    void aLoadThatWasServedAndNowCausesMoreMessagesIsAStorm() {
        assertThat(endingWith(new Interval(100, 10, 1200))).hasValue(3);
    }

    @Test
    void aLoadThatWasNeverServedIsPlainOverload() {
        assertThat(endingWith(new Interval(300, 100, 3600))).isEmpty();
    }

    @Test
    void retriesThatSucceedAreNoStorm() {
        assertThat(endingWith(new Interval(100, 100, 1200))).isEmpty();
    }

    @Test
    void anOutageWithoutRetriesIsNoStorm() {
        assertThat(endingWith(new Interval(100, 0, 400))).isEmpty();
    }

    @Test
    void aBacklogIsAStormUnlessItDrains() {
        Interval outage = new Interval(1000, 0, 4000);
        Interval stuck = new Interval(100, 100, 1200);
        Interval draining = new Interval(100, 200, 1200);

        assertThat(RetryStorm.amplification(List.of(HEALTHY, outage, stuck, stuck, stuck)))
                .hasValue(3);
        assertThat(RetryStorm.amplification(List.of(HEALTHY, outage, draining, draining, draining)))
                .isEmpty();
    }

    private static OptionalDouble endingWith(Interval last) {
        return RetryStorm.amplification(List.of(new Interval(0, 0, 5), HEALTHY, last, last, last));
    }
}
