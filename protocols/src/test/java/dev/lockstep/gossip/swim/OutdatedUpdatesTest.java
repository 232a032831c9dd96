package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.swim.SwimEvent.BeliefChanged;
import dev.lockstep.gossip.swim.SwimEvent.Joined;
import dev.lockstep.gossip.swim.SwimEvent.ProbeFailed;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates about member 2 of six, in a system that is synchronous from 1 s on. */
class OutdatedUpdatesTest {
    private static final Cluster CLUSTER = new Cluster(6, 0);
    private static final SwimOptions OPTIONS = SwimOptions.DEFAULTS;
    private static final Synchrony SYNCHRONY = new Synchrony(Duration.ofSeconds(1), Duration.ofMillis(10));
    private static final long BOUND =
            ConvergenceBound.of(OPTIONS, 6, SYNCHRONY.hop()).toNanos();

    private final OutdatedUpdates updates = new OutdatedUpdates(OPTIONS, CLUSTER, SYNCHRONY);

    @ParameterizedTest
    @CsvSource({"views-converge, DEAD", "suspicions-end, SUSPECT"})
    void anInheritedSuspicionGetsOneMoreBound(String name, Status last) {
        Invariant check = new SwimProtocol()
                .convergence(OPTIONS, CLUSTER, SYNCHRONY).stream()
                        .filter(candidate -> candidate.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        for (int member = 0; member < CLUSTER.replicas(); member++) {
            check.observe(0, member, new Joined(0));
        }
        check.observe(0, 4, new ProbeFailed(2, 0));
        check.observe(BOUND, 0, suspected(0));
        check.observe(BOUND, 0, new BeliefChanged(2, Status.ALIVE, Status.SUSPECT, 0, false));
        if (last == Status.DEAD) {
            check.observe(2 * BOUND, 0, new BeliefChanged(2, Status.SUSPECT, Status.DEAD, 0, true));
        }

        check.finish(2 * BOUND);
        assertThat(check.undecided()).hasSize(1);
        assertThatThrownBy(() -> check.finish(3 * BOUND)).hasMessageContaining(name);
    }

    @Test
    void aSuspicionCountsOncePerViewAndNotForItsWitness() {
        updates.observe(0, 2, new Joined(0));
        updates.observe(0, 4, new ProbeFailed(2, 0));

        assertThat(updates.observe(0, 4, suspected(0))).isFalse();
        assertThat(updates.observe(BOUND, 0, suspected(0))).isTrue();
        assertThat(updates.observe(BOUND, 0, suspected(0))).isFalse();
    }

    @Test
    void aSuspicionThatNoFaultExplainsDoesNotCount() {
        updates.observe(0, 2, new Joined(0));
        updates.observe(BOUND, 4, new ProbeFailed(2, 0));

        assertThat(updates.observe(BOUND, 0, suspected(0))).isFalse();
    }

    @Test
    void onlyAHigherIncarnationRestartsTheDetectionOfACrash() {
        updates.observe(0, 2, new Joined(0));
        updates.observe(0, 2, new NodeLifecycle.Crashed(DiskFate.KEEP));

        assertThat(updates.observe(BOUND, 0, suspected(0))).isFalse();
        assertThat(updates.observe(BOUND, 0, suspected(1))).isTrue();
        assertThat(updates.observe(BOUND, 0, new BeliefChanged(2, Status.DEAD, Status.ALIVE, 1, false)))
                .isFalse();
        assertThat(updates.observe(BOUND, 0, new BeliefChanged(2, Status.DEAD, Status.ALIVE, 2, false)))
                .isTrue();
    }

    private static MemberEvent suspected(int incarnation) {
        return new MemberEvent.Suspected(2, incarnation, CLUSTER.replicas(), 0);
    }
}
