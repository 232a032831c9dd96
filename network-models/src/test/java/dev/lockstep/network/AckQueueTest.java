package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class AckQueueTest {

    @Test
    void entriesKeepTheirOrderWhileTheArrayGrowsAndIsReused() {
        AckQueue queue = new AckQueue();
        Random random = new Random(1);
        for (int added = 0, removed = 0; removed < 1_000; ) {
            if (queue.isEmpty() || random.nextBoolean()) {
                added++;
                queue.add(added, added % 7 + 1, 10L * added);
            } else {
                removed++;
                assertThat(queue.firstNanos()).isEqualTo(10L * removed);
                assertThat(queue.firstPackets()).isEqualTo(removed % 7 + 1);
                assertThat(queue.remove()).isEqualTo(removed);
            }
            assertThat(queue.size()).isEqualTo(added - removed);
        }
    }
}
