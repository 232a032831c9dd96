package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GarbageLimitTest {

    @Test
    void theHeapMayGrowByTwiceWhatIsAlive() {
        GarbageLimit limit = new GarbageLimit(300);
        assertThat(limit.needsCollection(300)).isFalse();
        assertThat(limit.needsCollection(301)).isTrue();

        limit.collected(100);
        assertThat(limit.needsCollection(500)).isFalse();
        assertThat(limit.needsCollection(501)).isTrue();
    }
}
