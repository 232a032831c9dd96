package dev.lockstep.pbft.invariants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.Key;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas 0 to 2 have committed batch 1 in view 0, and then one breaks a promise. */
class PromisesTest {
    private static final long DIGEST = Batch.NULL.digest();
    private static final List<Prepared> P = List.of(new Prepared(1, 0, DIGEST, null));
    private static final List<PrePrepared> Q = List.of(new PrePrepared(1, 0, DIGEST));

    private final PbftInvariants invariants = PbftInvariants.forCluster(PbftOptions.DEFAULTS, new Cluster(4, 1));

    @BeforeEach
    void commit() {
        for (int replica = 0; replica < 4; replica++) {
            observe(replica, restart(List.of(), List.of()));
        }
        for (int replica = 0; replica < 3; replica++) {
            observe(replica, new PbftEvent.Accepted(0, 1, Batch.NULL));
        }
        for (int replica = 0; replica < 3; replica++) {
            observe(replica, certificate(MessageKind.PREPARE, 0b0111));
        }
        observe(0, certificate(MessageKind.COMMIT, 0b0111));
    }

    @Test
    void aCertificateCountsOnlyVotesThatWereCast() {
        violates("has not accepted", 1, certificate(MessageKind.PREPARE, 0b1011));
        observe(3, new PbftEvent.Accepted(0, 1, Batch.NULL));
        violates("has not prepared", 1, certificate(MessageKind.COMMIT, 0b1011));
        observe(3, new NodeLifecycle.Compromised("twins"));
        observe(1, certificate(MessageKind.COMMIT, 0b1011));
    }

    @Test
    void aRestartRecoversAllVotesUnlessTheDiskLostThem() {
        observe(1, restart(P, Q));
        violates("vote to commit", 1, restart(List.of(), Q));
        violates("vote to prepare", 0, restart(P, List.of()));
        observe(1, new NodeLifecycle.SyncedDataLost(2, List.of()));
        observe(1, restart(List.of(), List.of()));
    }

    @Test
    void aRestartRecoversTheRequestedViewAndTheAnnouncedCheckpoint() {
        observe(0, new PbftEvent.ViewChangeTaken(1, 1, 7));
        violates("after requesting view 1", 1, restart(P, Q));
        observe(0, new PromiseEvent.CheckpointReceived(2, 4, 0));
        violates("without the checkpoint", 2, restart(P, Q));
    }

    @Test
    void aViewChangeReportsAllVotes() {
        observe(1, viewChange(P, Q));
        violates("requests view 1 without its vote to commit", 1, viewChange(List.of(), Q));
        violates("requests view 1 without its vote to prepare", 1, viewChange(P, List.of()));
    }

    @Test
    void noMessagePrecedesItsWrites() {
        violates("sent a Commit before its state was durable", 0, new PromiseEvent.SentEarly("Commit"));
    }

    @Test
    void noBatchIsAcceptedAboveTheHighWatermark() {
        observe(0, new PbftEvent.Accepted(0, 8, Batch.NULL));
        violates("outside its watermarks", 0, new PbftEvent.Accepted(0, 9, Batch.NULL));
    }

    @Test
    void noBatchIsAcceptedBeforeTheCheckpointOfItsView() {
        Watermarks watermarks = new Watermarks(4, new FaultyReplicas(Quorums.of(4)));
        watermarks.checkPromise(3, restart(List.of(), List.of()));
        watermarks.check(3, new PbftEvent.ViewEntered(1, 4, List.of()));

        watermarks.check(3, new PbftEvent.Accepted(1, 5, Batch.NULL));
        assertThatThrownBy(() -> watermarks.check(3, new PbftEvent.Accepted(1, 4, Batch.NULL)))
                .hasMessageContaining("starts from checkpoint 4");
    }

    private static PromiseEvent restart(List<Prepared> p, List<PrePrepared> q) {
        return new PromiseEvent.LogRecovered(0, 0, 0, 8, 0, p, q);
    }

    private static PromiseEvent viewChange(List<Prepared> p, List<PrePrepared> q) {
        ViewChange message = new ViewChange(
                1,
                List.of(new Held(0, 0)),
                List.of(),
                p,
                q,
                1,
                Key.of(new RecordingContext(1)).codes(0, 4));
        return new PromiseEvent.ViewChangeBuilt(message, 8, false);
    }

    private static PbftEvent certificate(MessageKind kind, long voters) {
        return new PbftEvent.Vouched(kind, 0, 1, DIGEST, BitSet.valueOf(new long[] {voters}));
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
