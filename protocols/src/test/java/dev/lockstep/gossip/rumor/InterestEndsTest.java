package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InterestEndsTest {
    private final InterestEnds check = new InterestEnds(
            RumorOptions.DEFAULTS,
            new Cluster(2, 0),
            new Synchrony(Duration.ZERO, Duration.ofNanos(1)),
            Duration.ofNanos(100));

    @BeforeEach
    void infectOneNode() {
        check.observe(0, 0, new NodeLifecycle.Started(false));
        check.observe(0, 1, new NodeLifecycle.Started(false));
        check.observe(0, 0, new RumorEvent.Delivered(7, 0));
    }

    @Test
    void aRumorIsAwaitedOnlyUntilItDiesOut() {
        check.finish(1);
        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().isAwaiting()).isTrue();

        check.observe(2, 0, new RumorEvent.InterestLost(7));
        check.finish(3);
        assertThat(check.examined().isAwaiting()).isFalse();
        assertThat(check.examined().count()).isOne();
    }

    @Test
    void aRumorMustNotStayHot() {
        assertThatThrownBy(() -> check.finish(101)).hasMessageContaining("node 0 still spreads");
    }

    @Test
    void aRemovedRumorMustNotBeSent() {
        check.observe(1, 0, new RumorEvent.InterestLost(7));

        assertThatThrownBy(() -> check.observe(2, 0, new RumorEvent.Told(1))).hasMessageContaining("has lost interest");
    }
}
