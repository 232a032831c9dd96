package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PairTableTest {

    @Test
    void expiredPairsMakeRoomWhileHeldAndFutureOnesStay() {
        PairTable table = new PairTable();
        table.hold(1, 2);
        table.advance(2, 1, 5_000_000);
        for (int now = 0; now < 1_000_000; now++) {
            table.expireBefore(now);
            table.advance(0, now + 1, now + 100);
        }
        assertThat(table.capacity()).isLessThan(1_000);
        assertThat(table.advance(1, 2, 1_000_000)).isEqualTo(PairTable.HELD);
        assertThat(table.advance(2, 1, 1_000_000)).isEqualTo(5_000_001);
        assertThat(table.advance(0, 1_000_000, 1_000_000)).isEqualTo(1_000_100);
    }

    @Test
    void aTimeGivenToANewPairIsKeptAlsoWhenTheTableGrowsForIt() {
        PairTable table = new PairTable();
        for (int to = 1; to <= 1_000; to++) {
            table.release(0, to, to);
        }
        for (int to = 1; to <= 1_000; to++) {
            assertThat(table.hold(0, to)).isEqualTo(to);
        }
    }
}
