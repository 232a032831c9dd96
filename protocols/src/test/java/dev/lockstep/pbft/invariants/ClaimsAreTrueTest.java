package dev.lockstep.pbft.invariants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.CodedNewView;
import dev.lockstep.pbft.LogOptions;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ReplicaUnderTest;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four replicas, of which replica 1 is the primary of view 1, and a client. */
class ClaimsAreTrueTest {
    private static final PromiseEvent REJECTED = new PromiseEvent.Rejected(3, 1, false);

    private final PbftInvariants invariants = PbftInvariants.forCluster(PbftOptions.DEFAULTS, new Cluster(4, 1));
    private final ReplicaUnderTest four = ReplicaUnderTest.primary();

    @BeforeEach
    void start() {
        for (int replica = 0; replica < 3; replica++) {
            observe(replica, started(0));
        }
    }

    @Test
    void onlyTheMessagesOfAFaultyReplicaMayBeRejected() {
        violates("rejected the view-change message of correct replica 3", 0, REJECTED);
        observe(3, new NodeLifecycle.Compromised("mutations"));
        observe(0, REJECTED);
    }

    @Test
    void replicasWithDifferentOptionsMayRejectEachOther() {
        observe(3, new PromiseEvent.Configured(Quorums.of(4), PbftOptions.Authentication.MACS, new LogOptions(4, 8)));
        observe(0, REJECTED);
    }

    @Test
    void aResumedClusterMayRejectMessagesOfAnEarlierRun() {
        observe(3, started(128));
        observe(0, REJECTED);
    }

    @Test
    void aNewViewContainsOnlyViewChangesThatWereSentAndThatAQuorumHas() {
        List<ViewChange> messages = List.of(four.viewChange(0, 1), four.viewChange(1, 1), four.viewChange(2, 1));
        PbftEvent newView = new PbftEvent.NewViewAccepted(
                four.shown(new CodedNewView(
                        1, List.of(), new Held(0, 0), List.of(), 1, four.key(1).codes(3))),
                messages);
        violates("that replica 0 never sent", 2, newView);

        for (ViewChange message : messages) {
            observe(message.replica(), new PromiseEvent.ViewChangeBuilt(message, 8, false));
            observe(1, new PbftEvent.ViewChangeTaken(1, message.replica(), message.signedContent()));
        }
        violates("that at most 2 replicas have", 1, newView);

        messages.forEach(
                message -> observe(3, new PbftEvent.ViewChangeTaken(1, message.replica(), message.signedContent())));
        observe(1, newView);
    }

    @Test
    void onlyATentativeReplyMayPrecedeTheCommit() {
        BitSet quorum = BitSet.valueOf(new long[] {0b0111});
        observe(4, new PbftEvent.Believed(0, 7, true, new BitSet(), quorum));
        violates("counts a committed reply of replica 0", 4, new PbftEvent.Believed(0, 7, true, quorum, quorum));
    }

    private static PromiseEvent started(long checkpoint) {
        return new PromiseEvent.LogRecovered(0, checkpoint, checkpoint, 8, 0, List.of(), List.of());
    }

    private void observe(int node, ProtocolEvent event) {
        invariants.observe(0, node, event);
    }

    private void violates(String text, int node, ProtocolEvent event) {
        assertThatThrownBy(() -> observe(node, event))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(text);
    }
}
