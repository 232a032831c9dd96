package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.junit.jupiter.api.Test;

class AudienceTest {
    private final Audience audience = new Audience(BitSet.valueOf(new long[] {0b111}));

    @Test
    void aNodeThatStartsLaterDoesNotMakeUpForAMissedOne() {
        audience.deliver(0);
        audience.deliver(1);

        assertThat(audience.deliver(3)).isFalse();
        assertThat(audience.reachedFraction()).isEqualTo(2 / 3.0);
    }

    @Test
    void aNodeThatGoesDownWhileTheItemSpreadsIsLeftOut() {
        audience.deliver(0);
        audience.interrupt(1);
        audience.deliver(2);

        assertThat(audience.isComplete()).isTrue();
        assertThat(audience.reachedFraction()).isEqualTo(1);
    }

    @Test
    void aNodeThatGoesDownAfterTheLastDeliveryIsMissedUntilItDelivers() {
        audience.deliver(0);
        audience.deliver(1);
        audience.interrupt(2);
        assertThat(audience.isComplete()).isFalse();
        assertThat(audience.missedFraction()).isEqualTo(1 / 3.0);

        audience.deliver(2);
        assertThat(audience.isComplete()).isTrue();
    }
}
