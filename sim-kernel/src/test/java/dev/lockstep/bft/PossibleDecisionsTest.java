package dev.lockstep.bft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class PossibleDecisionsTest {
    private static final QuorumSizes FOUR = new QuorumSizes(4, 1);

    @Test
    void itFailsExactlyIfSomeFaultySetCompletesBothQuorums() {
        for (QuorumSizes sizes : List.of(FOUR, new QuorumSizes(5, 1), new QuorumSizes(7, 2))) {
            int sets = 1 << sizes.replicas();
            for (int first = 1; first < sets; first = 2 * first + 1) {
                for (int second = 1; second < sets; second++) {
                    for (int known : new int[] {0, 1, sets / 2}) {
                        assertThat(fails(sizes, first, second, known))
                                .as("%s %d %d %d", sizes, first, second, known)
                                .isEqualTo(canComplete(sizes, first, second, known));
                    }
                }
            }
        }
    }

    @Test
    void moreThanFFaultyReplicasLeaveItUndecided() {
        Invariant check = PossibleDecisions.of(FOUR, 3);
        check.observe(0, 0, new NodeLifecycle.Compromised("twins"));
        assertThat(check.undecided()).isEmpty();
        check.observe(0, 1, new NodeLifecycle.SyncedDataLost(1, List.of()));
        assertThat(check.undecided()).hasSize(1);
    }

    @Test
    void withoutAQuorumOrVotesItHasNotRun() {
        assertThat(PossibleDecisions.of(FOUR, 0).examined()).asString().contains("declares no decidingQuorum");
        assertThat(PossibleDecisions.of(FOUR, 3).examined()).asString().contains("no correct replica emitted");
        assertThatThrownBy(() -> PossibleDecisions.of(FOUR, 5)).hasMessage("decidingQuorum=5 must be from 0 to 4");
    }

    private static boolean fails(QuorumSizes sizes, int first, int second, int known) {
        Invariant check = PossibleDecisions.of(sizes, sizes.quorum());
        try {
            emit(check, known, new NodeLifecycle.Compromised("twins"));
            emit(check, first, new BftEvent.Endorsed(1, 0, new Digest(1)));
            emit(check, first, new BftEvent.Endorsed(1, 1, new Digest(1)));
            emit(check, first, new BftEvent.Endorsed(2, 0, new Digest(3)));
            emit(check, second, new BftEvent.Endorsed(1, 2, new Digest(2)));
            return false;
        } catch (InvariantViolation expected) {
            return true;
        }
    }

    private static void emit(Invariant check, int nodes, ProtocolEvent event) {
        BitSet.valueOf(new long[] {nodes}).stream().forEach(node -> check.observe(0, node, event));
    }

    private static boolean canComplete(QuorumSizes sizes, int first, int second, int known) {
        for (int set = 0; set < 1 << sizes.replicas(); set++) {
            int faulty = set | known;
            if (Integer.bitCount(faulty) <= sizes.faulty()
                    && Math.min(Integer.bitCount(first | faulty), Integer.bitCount(second | faulty))
                            >= sizes.quorum()) {
                return true;
            }
        }
        return false;
    }
}
