package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.ConvergesWithin;
import dev.lockstep.gossip.swim.SwimEvent.BeliefChanged;
import dev.lockstep.gossip.swim.SwimEvent.Joined;
import dev.lockstep.gossip.swim.SwimEvent.ProbeFailed;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Five members with a period of 1 s, in a system that is synchronous from 10 s on. */
class AccuracyChecksTest {
    private static final long SECOND = 1_000_000_000;
    private static final Cluster CLUSTER = new Cluster(5, 0);
    private static final SwimOptions OPTIONS = SwimOptions.DEFAULTS;
    private static final Synchrony SYNCHRONY = new Synchrony(Duration.ofSeconds(10), Duration.ofMillis(10));

    @Test
    void aLeaveInProgressIsAwaitedUntilItsDeadline() {
        Invariant check =
                new ConvergesWithin("leaves-complete", new CompletedLeaves(), SYNCHRONY, Duration.ofSeconds(5));
        check.observe(30 * SECOND, 4, new MemberEvent.Leaving(0));
        check.finish(31 * SECOND);

        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().isAwaiting()).isTrue();
        assertThatThrownBy(() -> check.finish(60 * SECOND)).hasMessageContaining("still leaving");
    }

    @Test
    void aProbeMayFailOnlyDuringFaultsOrIfItsTargetWasDown() {
        Invariant check = started(new AccurateProbes(OPTIONS, CLUSTER, SYNCHRONY, false));
        check.observe(11 * SECOND, 0, new ProbeFailed(1, 0));
        check.observe(50 * SECOND, 1, new NodeLifecycle.Crashed(DiskFate.KEEP));
        check.observe(90 * SECOND, 0, new ProbeFailed(1, 0));
        check.observe(91 * SECOND, 1, new Joined(0));
        check.observe(92 * SECOND, 0, new ProbeFailed(1, 0));

        assertThatThrownBy(() -> check.observe(120 * SECOND, 0, new ProbeFailed(1, 0)))
                .hasMessageContaining("accurate-probes: node 0 failed to probe member 1");
    }

    @Test
    void anIndirectProbeIsOwedOnlyWhileViewsAreAccurate() {
        Invariant check = started(new AccurateProbes(OPTIONS, CLUSTER, SYNCHRONY, true));
        check.observe(SECOND, 0, new BeliefChanged(2, Status.SUSPECT, Status.DEAD, 0, true));
        check.observe(50 * SECOND, 0, new ProbeFailed(1, 0));
        check.observe(51 * SECOND, 0, new BeliefChanged(2, Status.DEAD, Status.ALIVE, 1, false));
        check.observe(52 * SECOND, 0, new ProbeFailed(1, 0));

        assertThatThrownBy(() -> check.observe(90 * SECOND, 0, new ProbeFailed(1, 0)))
                .hasMessageContaining("indirect-probes: node 0 failed to probe member 1");
    }

    @Test
    void onlyFailedProbesOfDifferentMembersShortenASuspicion() {
        Invariant check = new SuspicionTimeout(OPTIONS, CLUSTER);
        check.observe(0, 0, new ProbeFailed(4, 0));
        check.observe(0, 0, new ProbeFailed(4, 0));
        check.observe(0, 0, new MemberEvent.Suspected(4, 0, 5, 0));
        MemberEvent death = new MemberEvent.DeclaredDead(4, 0, 15 * SECOND);
        assertThatThrownBy(() -> check.observe(0, 0, death))
                .hasMessageContaining("with at most 0 confirmations the timeout is 24.0 s");

        check.observe(0, 1, new ProbeFailed(4, 0));
        check.observe(0, 0, death);
    }

    @Test
    void aRefutedSuspicionDoesNotEndInDeath() {
        Invariant check = new SuspicionTimeout(OPTIONS, CLUSTER);
        check.observe(0, 0, new MemberEvent.Suspected(4, 0, 5, 0));
        check.observe(0, 0, new BeliefChanged(4, Status.SUSPECT, Status.ALIVE, 1, false));

        assertThatThrownBy(() -> check.observe(0, 0, new MemberEvent.DeclaredDead(4, 0, 99 * SECOND)))
                .hasMessageContaining("which it does not suspect");
    }

    @Test
    void aDepartureMustBeRecordedByAnotherMember() {
        Invariant check = started(new DeparturesAreSeen(OPTIONS, CLUSTER, SYNCHRONY));
        check.observe(30 * SECOND, 4, new MemberEvent.Leaving(0));
        check.observe(35 * SECOND, 4, new SwimEvent.Departed());

        check.finish(36 * SECOND);
        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().isAwaiting()).isTrue();
        assertThatThrownBy(() -> check.finish(60 * SECOND)).hasMessageContaining("member 4 left while no message");
    }

    @Test
    void aDepartureIsOwedWhileTheLeaverHasAPeer() {
        Invariant alone = departedAfterDeclaringDead(4);
        alone.finish(60 * SECOND);
        assertThat(alone.examined().isAwaiting()).isFalse();

        assertThatThrownBy(() -> departedAfterDeclaringDead(3).finish(60 * SECOND))
                .hasMessageContaining("member 4 left while no message");
    }

    @Test
    void aSuspicionIsOpenUntilItEndsOrItsHolderCrashes() {
        NoSuspects suspects = new NoSuspects(CLUSTER);
        suspects.observe(0, new Joined(0));
        suspects.observe(0, new BeliefChanged(1, Status.ALIVE, Status.SUSPECT, 0, true));
        assertThat(suspects.holds()).isFalse();

        suspects.observe(0, new NodeLifecycle.Crashed(DiskFate.KEEP));
        suspects.observe(0, new Joined(0));
        assertThat(suspects.holds()).isTrue();
    }

    @Test
    void aRefutationNeedsAHigherIncarnationAndADepartureIsFinal() {
        Invariant check = new Precedence(CLUSTER);

        assertThatThrownBy(() -> check.observe(0, 0, new BeliefChanged(1, Status.SUSPECT, Status.ALIVE, 0, false)))
                .hasMessageContaining("overriding SUSPECT");
        assertThatThrownBy(() -> check.observe(0, 0, new BeliefChanged(2, Status.LEFT, Status.DEAD, 0, false)))
                .hasMessageContaining("overriding LEFT");
    }

    @Test
    void aLeaveMustComplete() {
        Invariant check =
                new ConvergesWithin("leaves-complete", new CompletedLeaves(), SYNCHRONY, Duration.ofSeconds(5));
        check.observe(0, 3, new MemberEvent.Leaving(0));
        check.observe(0, 4, new MemberEvent.Leaving(0));
        check.observe(SECOND, 3, new SwimEvent.Departed());

        assertThatThrownBy(() -> check.finish(16 * SECOND)).hasMessageContaining("members {4} are still leaving");
    }

    private static Invariant departedAfterDeclaringDead(int peers) {
        Invariant check = started(new DeparturesAreSeen(OPTIONS, CLUSTER, SYNCHRONY));
        check.observe(30 * SECOND, 4, new MemberEvent.Leaving(0));
        for (int peer = 0; peer < peers; peer++) {
            check.observe(31 * SECOND, 4, new BeliefChanged(peer, Status.SUSPECT, Status.DEAD, 0, true));
        }
        check.observe(31 * SECOND, 4, new SwimEvent.Departed());
        return check;
    }

    private static Invariant started(Invariant check) {
        for (int member = 0; member < CLUSTER.replicas(); member++) {
            check.observe(0, member, new Joined(0));
        }
        return check;
    }
}
