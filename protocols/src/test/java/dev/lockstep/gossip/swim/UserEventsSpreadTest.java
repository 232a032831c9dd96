package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
        UserEventsSpread check = withEventAtFirstMember(PUSH_PULL);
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
    void aLossWithoutPushPullIsReportedButIsNoViolation() {
        assertUndecided(withEventAtFirstMember(Duration.ZERO), DAY, "push-pull is disabled");
    }

    @Test
    void anEventThatLeftWithItsOnlyHolderIsReported() {
        UserEventsSpread check = withEventAtFirstMember(PUSH_PULL);
        check.observe(SECOND, 0, new SwimEvent.Departed());
        check.observe(SECOND, 1, new SwimEvent.BeliefChanged(0, Status.ALIVE, Status.DEAD, 0, true));

        assertUndecided(check, DAY, "every member that had them crashed or left");
    }

    @Test
    void anEventThatLeftTheBufferIsReported() {
        UserEventsSpread check = withEventAtFirstMember(PUSH_PULL);
        check.observe(SECOND, 0, new Delivered(8, BUFFER, Source.CLIENT));
        check.observe(SECOND, 1, new Delivered(8, BUFFER, Source.GOSSIP));

        assertUndecided(check, DAY, "older than the event buffer of 4");
    }

    private static void assertUndecided(UserEventsSpread check, long endNanos, String cause) {
        check.finish(endNanos);
        assertThat(check.undecided())
                .singleElement()
                .satisfies(part -> assertThat(part.reason()).startsWith("1 of ").contains(cause));
    }

    private static UserEventsSpread withEventAtFirstMember(Duration pushPullInterval) {
        SwimExtensions.UserEvents events = new SwimExtensions.UserEvents(true, BUFFER, 512, 1400);
        SwimOptions options = SwimOptions.DEFAULTS.withExtensions(
                new SwimExtensions(0, pushPullInterval, Duration.ofSeconds(10), false, false, events));
        UserEventsSpread check =
                new UserEventsSpread(options, new Cluster(2, 1), new Synchrony(Duration.ZERO, Duration.ofMillis(10)));
        check.observe(0, 0, new SwimEvent.Joined(0));
        check.observe(0, 1, new SwimEvent.Joined(0));
        check.observe(0, 0, new Delivered(7, 0, Source.CLIENT));
        return check;
    }
}
