package dev.lockstep.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** View 1 starts from checkpoint 4, which the replica lacks, so its low watermark is still 0. */
class MissingCheckpointTest {
    private static final Held CHECKPOINT = new Held(4, 77);
    private static final PbftOptions OPTIONS =
            ReplicaUnderTest.OPTIONS.withPersistence(PbftOptions.Persistence.BLOCKING);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupAcceptsOnlyBatchesAfterTheCheckpoint(boolean restarts) {
        ReplicaUnderTest backup = new ReplicaUnderTest(2, 4, OPTIONS);
        List<ViewChange> viewChanges = List.of(ahead(backup, 0), ahead(backup, 1), backup.viewChange(3, 1));
        viewChanges.forEach(message -> backup.receive(message.replica(), message));
        List<ViewMessage.Named> named =
                viewChanges.stream().map(ViewChange::named).toList();
        backup.receive(
                1,
                backup.shown(new CodedNewView(
                        1, named, CHECKPOINT, List.of(), 1, backup.key(1).signature())));
        if (restarts) {
            backup.restart();
        }

        for (long sequence : new long[] {1, 4, 5}) {
            backup.receive(1, backup.prePrepare(1, sequence, ReplicaUnderTest.batch(backup.put(sequence, "v"))));
        }

        assertThat(backup.emitted(PbftEvent.Accepted.class))
                .extracting(PbftEvent.Accepted::sequence)
                .containsExactly(5L);
    }

    @Test
    void aRestartedPrimaryProposesNothingUpToTheCheckpoint() {
        ReplicaUnderTest primary = new ReplicaUnderTest(1, 4, OPTIONS);
        NewView newView = primary.shown(new CodedNewView(
                1, List.of(), CHECKPOINT, List.of(), 1, primary.key(1).signature()));
        primary.storage().put(CrashRecovery.VIEW, new CrashRecovery.SavedView(1, newView, List.of()), 1);
        primary.restart();

        primary.receive(primary.client(), primary.put(1, "v"));

        assertThat(primary.replica().isActivePrimary()).isTrue();
        assertThat(primary.emitted(PbftEvent.Accepted.class)).noneMatch(accepted -> accepted.sequence() <= 4);
    }

    private static ViewChange ahead(ReplicaUnderTest replica, int sender) {
        List<Held> held = List.of(new Held(0, ServiceState.GENESIS_DIGEST), CHECKPOINT);
        return replica.shown(new ViewChange(
                1,
                held,
                List.of(),
                List.of(),
                List.of(),
                sender,
                replica.key(sender).signature()));
    }
}
