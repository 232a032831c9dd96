package dev.lockstep.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadsInFlightTest {

    @Test
    void readsInFlightSurviveTheRebuildsThatDropCompletedOnes() {
        ReadsInFlight reads = new ReadsInFlight();
        for (long id = 0; id < 100_000; id++) {
            reads.put(id, id + 7);
            if (id % 100 != 0) {
                assertThat(reads.take(id)).isEqualTo(id + 7);
            }
        }
        for (long id = 0; id < 100_000; id++) {
            assertThat(reads.take(id)).isEqualTo(id % 100 == 0 ? id + 7 : 0);
        }
    }
}
