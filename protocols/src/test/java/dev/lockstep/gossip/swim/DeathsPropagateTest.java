package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.gossip.swim.SwimOptions.Lifeguard;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Of nine members the last one crashes, and the first one declares it dead. News is passed on for seven seconds. */
class DeathsPropagateTest {

    private static final long SECOND = 1_000_000_000;
    private static final int MEMBERS = 9;

    private DeathsPropagate check = check(Lifeguard.NONE);

    @Test
    void halfOfTheOthersMustKnowInTime() {
        crash();
        for (int member = 0; member < 4; member++) {
            declaresDead(20 + member, member);
        }
        check.observe(40 * SECOND, 0, new SwimEvent.Refuted(1));
    }

    @Test
    void whereEachFindsOutByItselfThatTakesTooLong() {
        crash();
        declaresDead(20, 0);
        declaresDead(25, 1);

        assertThatThrownBy(() -> declaresDead(40, 2))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("only 2 of 8 members consider member 8 dead");
    }

    @Test
    void newsOfAnIncarnationThatTheMemberHadGivenUpIsOvertakenByItsRefutation() {
        check.observe(5 * SECOND, MEMBERS - 1, new SwimEvent.Refuted(1));
        crash();
        declaresDead(20, 0);
        check.observe(22 * SECOND, 0, new SwimEvent.BeliefChanged(MEMBERS - 1, Status.DEAD, Status.ALIVE, 1, false));
        check.observe(40 * SECOND, 0, new SwimEvent.Refuted(1));
    }

    @Test
    void membersInIllHealthSendLessOftenSoThatNewsTakesLonger() {
        check = check(Lifeguard.ALL);
        crash();
        declaresDead(20, 0);
        // nine times seven seconds
        declaresDead(83, 1);

        assertThatThrownBy(() -> declaresDead(84, 2)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void aDeathIsAwaitedUntilHalfOfTheMembersKnowIt() {
        crash();
        declaresDead(20, 0);
        check.finish(21 * SECOND);
        assertThat(check.undecided()).hasSize(1);

        for (int member = 1; member < 4; member++) {
            declaresDead(22, member);
        }
        check.finish(23 * SECOND);
        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().count()).isOne();
    }

    @Test
    void aMissedDeadlineIsFoundWithoutALaterEvent() {
        crash();
        declaresDead(20, 0);

        assertThatThrownBy(() -> check.finish(40 * SECOND)).hasMessageContaining("only 1 of 8");
    }

    private static DeathsPropagate check(Lifeguard lifeguard) {
        return new DeathsPropagate(
                SwimOptions.DEFAULTS.withLifeguard(lifeguard),
                new Cluster(MEMBERS, 0),
                new Synchrony(Duration.ofSeconds(1), Duration.ofMillis(1)));
    }

    private void crash() {
        for (int member = 0; member < MEMBERS; member++) {
            check.observe(0, member, new SwimEvent.Joined(0));
        }
        check.observe(10 * SECOND, MEMBERS - 1, new NodeLifecycle.Crashed(DiskFate.KEEP));
    }

    private void declaresDead(long seconds, int member) {
        check.observe(
                seconds * SECOND,
                member,
                new SwimEvent.BeliefChanged(MEMBERS - 1, Status.SUSPECT, Status.DEAD, 0, true));
    }
}
