package dev.lockstep.pbft;

import static dev.lockstep.pbft.ReplicaUnderTest.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.PbftOptions.Persistence;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replica 1 becomes the primary of view 1, and chooses a batch that it never receives. */
class UnacceptedChoicesTest {

    private static final long DIGEST = 77;
    private static final PrePrepared CHOICE = new PrePrepared(1, 1, DIGEST);

    private final ReplicaUnderTest primary =
            new ReplicaUnderTest(1, 4, OPTIONS.withPersistence(Persistence.BACKGROUND));

    @Test
    void aPrimaryVouchesForItsChoiceInEveryLaterViewChangeDespiteCrashes() {
        choose();
        primary.synced();
        primary.restart();
        assertThat(reportedFor(2)).contains(CHOICE);
        primary.restart();
        assertThat(reportedFor(3)).contains(CHOICE);
    }

    @Test
    void aPrimaryVouchesForAChoiceThatItSendsAfterLeavingTheView() {
        choose();
        assertThat(primary.sentTo(0, NewView.class)).isEmpty();
        assertThat(reportedFor(2)).contains(CHOICE);
        assertThat(primary.sentTo(0, NewView.class)).hasSize(1);
    }

    @Test
    void aChoiceAboveTheHighWatermarkWaitsForItsSlot() {
        SlotLog log = new SlotLog(4, 8);
        UnacceptedChoices choices = new UnacceptedChoices(log);
        PrePrepared ahead = new PrePrepared(9, 1, DIGEST);
        choices.recover(ahead);
        choices.moveToSlots();
        log.advanceTo(4);
        choices.moveToSlots();
        assertThat(log.slot(9).prePrepared()).containsExactly(ahead);
    }

    private void choose() {
        primary.givingUp().synced();
        for (int other : new int[] {2, 3}) {
            ViewChange message = primary.viewChange(
                    other, 1, List.of(new Prepared(1, 0, DIGEST, null)), List.of(new PrePrepared(1, 0, DIGEST)));
            primary.receive(other, message).receive(0, primary.ack(0, message));
        }
    }

    private List<PrePrepared> reportedFor(long view) {
        primary.receive(2, primary.viewChange(2, view)).receive(3, primary.viewChange(3, view));
        primary.synced();
        primary.synced();
        return primary.sentTo(0, ViewChange.class).stream()
                .filter(message -> message.view() == view)
                .findFirst()
                .orElseThrow()
                .prePrepared();
    }
}
