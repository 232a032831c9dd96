package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HotRumorsTest {

    private final RecordingContext context = new RecordingContext(0);
    private final HotRumors known = new HotRumors();

    private void endCycleAfter(int seconds) {
        context.advance(Duration.ofSeconds(seconds));
        known.forgetOldRumors(context, Duration.ofMinutes(2).toNanos());
    }

    @Test
    void aNodeThatWasIdleRemembersARumorForAWholeGeneration() {
        context.advance(Duration.ofSeconds(238));
        known.learn(new Rumor(7, 0), 0);
        endCycleAfter(1);
        endCycleAfter(119);
        assertThat(known.learn(new Rumor(6, 0), 0)).isTrue();

        endCycleAfter(1);
        assertThat(known.learn(new Rumor(5, 0), 0)).isFalse();
        assertThat(known.learn(new Rumor(8, 0), 0)).isTrue();
    }
}
