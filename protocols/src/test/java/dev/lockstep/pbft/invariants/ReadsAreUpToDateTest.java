package dev.lockstep.pbft.invariants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.ReplicaUnderTest;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class ReadsAreUpToDateTest {

    private static final PbftEvent READ = new PbftEvent.ReadAnswered(4, 0, 1);

    private final ReadsAreUpToDate check = new ReadsAreUpToDate(PbftOptions.DEFAULTS.quorums(4));

    @Test
    void whatIsCommittedMayBeRead() {
        check.observe(1, 0, new PbftEvent.ExecutedTentatively(1, 7));
        check.observe(2, 0, executed(1));
        check.observe(3, 0, READ);
    }

    @Test
    void whatIsOnlyPreparedMayNot() {
        check.observe(1, 0, new PbftEvent.ExecutedTentatively(1, 7));

        violates(2, "not committed");
    }

    @Test
    void afterACrashAReplicaMustKnowWhatItHadToldClients() {
        check.observe(1, 0, executed(1));
        check.observe(2, 0, executed(2));
        check.observe(3, 0, executed(3));
        check.observe(9, 0, new PbftEvent.Recovered(0, 1, false));

        violates(10, "had sent replies for batch 2");
    }

    @Test
    void whatItWasAboutToSayWhenItCrashedDoesNotCount() {
        check.observe(1, 0, executed(1));
        check.observe(2, 0, executed(2));
        check.observe(9, 0, new PbftEvent.Recovered(0, 1, false));
        check.observe(10, 0, READ);
    }

    @Test
    void whatAClientHasHeardCountsThoughItCrashedRightAfterwards() {
        ReplicaUnderTest replica = ReplicaUnderTest.primary();
        Batch batch = ReplicaUnderTest.batch(replica.put(7, "v"));
        check.observe(1, 0, new PbftEvent.Executed(1, batch, new long[] {1}));
        // ordered again, it has no effect
        check.observe(1, 1, new PbftEvent.Executed(2, batch, new long[] {0}));
        check.observe(9, 0, new PbftEvent.Recovered(0, 0, false));
        check.observe(10, 0, READ);
        check.observe(10, 4, new PbftEvent.Believed(0, 7, true, BitSet.valueOf(new long[] {3}), new BitSet()));

        violates(11, "had sent replies for batch 1");
    }

    @Test
    void aRestartBlocksReadsUpToTheLastReplyEvenIfNoReadArrives() {
        check.observe(1, 0, executed(1));
        check.observe(2, 0, executed(2));
        check.observe(9, 0, new PbftEvent.Recovered(0, 0, false));
        check.observe(9, 0, new PromiseEvent.ReadsBlocked(1));

        assertThatThrownBy(() -> check.observe(9, 0, new PromiseEvent.ReadsBlocked(0)))
                .hasMessageContaining("would serve reads from its state after batch 0");
    }

    private static PbftEvent executed(long sequence) {
        return new PbftEvent.Executed(sequence, Batch.NULL, new long[0]);
    }

    private void violates(long timeNanos, String why) {
        assertThatThrownBy(() -> check.observe(timeNanos, 0, READ))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("reads-are-up-to-date")
                .hasMessageContaining(why);
    }
}
