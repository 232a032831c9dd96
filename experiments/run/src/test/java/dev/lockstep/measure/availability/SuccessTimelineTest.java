package dev.lockstep.measure.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import org.junit.jupiter.api.Test;

class SuccessTimelineTest {

    private static final long MILLI_NANOS = 1_000_000;
    private static final long END_NANOS = 60_000 * MILLI_NANOS;
    private SuccessTimeline timeline = new SuccessTimeline();

    @Test
    void anOutageThatDoesNotEndHasNoRecovery() {
        succeedEach(1, 0, 20_000);
        assertThat(timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isNull();
        assertThat(timeline.isLost(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isTrue();
    }

    @Test
    void throughputIsBackWhenItStays() {
        succeedEach(1, 0, 20_000);
        // a trickle, then all that had waited at once, then the usual
        succeedEach(10, 20_000, 25_000);
        for (int i = 0; i < 5_000; i++) {
            succeed(25_000);
        }
        succeedEach(10, 25_001, 30_000);
        succeedEach(1, 30_000, 60_000);
        assertThat(timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isCloseTo(9.9, within(0.11));
    }

    @Test
    void aFaultThatNobodyFeelsIsOverAtOnce() {
        succeedEach(1, 0, 60_000);
        assertThat(timeline.recoverySeconds(20_050 * MILLI_NANOS, 20_050 * MILLI_NANOS, 0, END_NANOS))
                .isZero();
    }

    @Test
    void aSlowWorkloadIsJudgedInLongerSteps() {
        succeedEach(200, 0, 20_000);
        succeedEach(200, 40_000, 60_000);
        Double recovery = timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, 45_000 * MILLI_NANOS);
        assertThat(recovery).isNull();
        succeedEach(200, 60_000, 100_000);
        assertThat(timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, 2 * END_NANOS))
                .isBetween(14.0, 20.0);
    }

    @Test
    void withoutThroughputBeforeThereIsNoneToComeBack() {
        succeedEach(1, 20_000, 60_000);
        assertThat(timeline.recoverySeconds(10_000 * MILLI_NANOS, 10_000 * MILLI_NANOS, 0, END_NANOS))
                .isNull();
        assertThat(timeline.recoverySeconds(
                        20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, END_NANOS))
                .isNull();
        assertThat(timeline.isLost(10_000 * MILLI_NANOS, 10_000 * MILLI_NANOS, 0, END_NANOS))
                .isFalse();
        assertThat(timeline.isLost(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, END_NANOS))
                .isFalse();
    }

    @Test
    void withoutTimeLeftNobodyCanTellWhetherThroughputIsLost() {
        succeedEach(1, 0, 60_000);
        assertThat(timeline.isLost(59_600 * MILLI_NANOS, 59_600 * MILLI_NANOS, 0, END_NANOS))
                .isFalse();
        assertThat(timeline.isLost(70_000 * MILLI_NANOS, 70_000 * MILLI_NANOS, 0, END_NANOS))
                .isFalse();
        // half a second is enough, and nobody is answered in it
        assertThat(timeline.isLost(60_000 * MILLI_NANOS, 60_000 * MILLI_NANOS, 0, 60_400 * MILLI_NANOS))
                .isFalse();
        assertThat(timeline.isLost(60_000 * MILLI_NANOS, 60_000 * MILLI_NANOS, 0, 60_500 * MILLI_NANOS))
                .isTrue();
    }

    @Test
    void fewClientsThatAreServedAllTheTimeHaveLostNothing() {
        succeedEach(2_000, 0, 30_000);
        succeedEach(3_000, 30_000, 120_000);
        assertThat(timeline.recoverySeconds(30_000 * MILLI_NANOS, 30_000 * MILLI_NANOS, 0, 2 * END_NANOS))
                .isNull();
        assertThat(timeline.isLost(30_000 * MILLI_NANOS, 30_000 * MILLI_NANOS, 0, 2 * END_NANOS))
                .isFalse();
        assertThat(timeline.isLost(30_000 * MILLI_NANOS, 30_000 * MILLI_NANOS, 0, 4 * END_NANOS))
                .isTrue();
    }

    @Test
    void aTrickleOfLateSuccessesDuringAPauseOfTheLoadIsNoRecovery() {
        timeline = new SuccessTimeline(true);
        offerEach(1, 0, 30_000);
        succeedEach(1, 0, 20_000);
        succeedEach(400, 20_000, 60_000);
        assertThat(timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isNull();
        assertThat(timeline.isLost(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isTrue();
    }

    @Test
    void aLighterLoadHasRecoveredOnceItsBacklogIsServed() {
        timeline = new SuccessTimeline(true);
        offerEach(1, 0, 21_000);
        offerEach(100, 21_000, 60_000);
        succeedEach(1, 0, 20_000);
        succeedEach(10, 20_000, 31_000);
        succeedEach(100, 31_000, 60_000);
        assertThat(timeline.recoverySeconds(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isEqualTo(11);
    }

    @Test
    void throughputIsNotLostIfTheLoadEndsWithTheFault() {
        timeline = new SuccessTimeline(true);
        offerEach(1, 0, 20_000);
        succeedEach(1, 2, 20_002);
        assertThat(timeline.isLost(20_000 * MILLI_NANOS, 20_000 * MILLI_NANOS, 0, END_NANOS))
                .isFalse();
    }

    private void offerEach(int everyMillis, int fromMillis, int untilMillis) {
        ClientEvent invoked = new ClientEvent.Invoked(0, new KeyValueOperation.Get("k"));
        for (int millis = fromMillis; millis < untilMillis; millis += everyMillis) {
            timeline.observe(millis * MILLI_NANOS, 5, invoked);
        }
    }

    private void succeedEach(int everyMillis, int fromMillis, int untilMillis) {
        for (int millis = fromMillis; millis < untilMillis; millis += everyMillis) {
            succeed(millis);
        }
    }

    private void succeed(int millis) {
        timeline.observe(millis * MILLI_NANOS, 5, new ClientEvent.Succeeded(0, Outcome.DONE));
    }
}
