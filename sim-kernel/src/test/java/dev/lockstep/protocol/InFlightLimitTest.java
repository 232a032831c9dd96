package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InFlightLimitTest {

    private final InFlightLimit limit = new InFlightLimit(1_000, 10_000);

    @Test
    void itIsTwiceTheRequestsThatWereServedWithoutQueueing() {
        limit.onResponse(0, 500);
        assertThat(limit.requests()).isEqualTo(1_000);
        limit.onResponse(1_499, 500);
        assertThat(limit.requests()).isEqualTo(3_000);
    }

    @Test
    void queueingDoesNotRaiseIt() {
        limit.onResponse(0, 1_500);
        for (int round = 0; round < 100; round++) {
            // the cluster serves 1,500 requests in the lowest latency
            limit.onResponse(limit.requests() - 1, Math.max(1_500, limit.requests()));
        }
        assertThat(limit.requests()).isEqualTo(3_000);
    }

    @Test
    void itStopsAtItsMaximum() {
        limit.onResponse(9_000, 500);
        assertThat(limit.requests()).isEqualTo(10_000);
    }
}
