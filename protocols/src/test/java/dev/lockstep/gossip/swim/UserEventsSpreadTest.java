package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.swim.UserEvent.Delivered;
import dev.lockstep.gossip.swim.UserEvent.Source;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UserEventsSpreadTest {

    private static final long SECOND = 1_000_000_000;
    private static final long DAY = 86_400 * SECOND;
    private static final Duration PUSH_PULL = Duration.ofSeconds(30);
    private static final int BUFFER = 4;

    @Test
    void anEventThatPushPullDoesNotRepairIsAViolation() {
        assertThatThrownBy(() -> withEventAtFirstMember(PUSH_PULL).finish(DAY))
                .hasMessageContaining("user event 7, accepted at 0.0 s, has not reached members {1}");
    }

    @Test
    void aRepairedEventPasses() {
        Invariant check = withEventAtFirstMember(PUSH_PULL);
        check.observe(60 * SECOND, 1, new Delivered(7, 0, Source.SYNC));
        check.finish(DAY);

        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().count()).isOne();
    }

    @Test
    void anEventInFlightIsUndecided() {
        assertUndecided(withEventAtFirstMember(PUSH_PULL), SECOND, "the run ended before their deadline");
    }

    @Test
    void withoutPushPullTheCheckDoesNotRun() {
        assertThat(withEventAtFirstMember(Duration.ZERO).examined().reason()).contains("push-pull is disabled");
    }

    @Test
    void anEventThatLeftWithItsOnlyHolderIsNotAwaited() {
        Invariant check = withEventAtFirstMember(PUSH_PULL);
        check.observe(SECOND, 0, new SwimEvent.Departed());
        check.observe(SECOND, 1, new SwimEvent.BeliefChanged(0, Status.ALIVE, Status.DEAD, 0, true));

        assertDecided(check, 0);
    }

    @Test
    void anEventThatLeftTheBufferIsNotAwaited() {
        Invariant check = withEventAtFirstMember(PUSH_PULL);
        check.observe(SECOND, 0, new Delivered(8, BUFFER, Source.CLIENT));
        check.observe(SECOND, 1, new Delivered(8, BUFFER, Source.GOSSIP));

        assertDecided(check, 1);
    }

    private static void assertDecided(Invariant check, long examined) {
        for (long endNanos : new long[] {SECOND, DAY}) {
            check.finish(endNanos);
            assertThat(check.undecided()).isEmpty();
            assertThat(check.examined().count()).isEqualTo(examined);
        }
    }

    private static void assertUndecided(Invariant check, long endNanos, String cause) {
        check.finish(endNanos);
        assertThat(check.undecided())
                .singleElement()
                .satisfies(part -> assertThat(part.reason()).startsWith("1 of ").contains(cause));
    }

    private static Invariant withEventAtFirstMember(Duration pushPullInterval) {
        SwimExtensions.UserEvents events = new SwimExtensions.UserEvents(true, BUFFER, 512, 1400);
        SwimOptions options = SwimOptions.DEFAULTS.withExtensions(
                new SwimExtensions(0, pushPullInterval, Duration.ofSeconds(10), false, false, events, 0));
        Invariant check =
                UserEventsSpread.of(options, new Cluster(2, 1), new Synchrony(Duration.ZERO, Duration.ofMillis(10)));
        check.observe(0, 0, new SwimEvent.Joined(0));
        check.observe(0, 1, new SwimEvent.Joined(0));
        check.observe(0, 0, new Delivered(7, 0, Source.CLIENT));
        return check;
    }
}
