package dev.lockstep.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeterminismCheckTest {

    @Test
    void runsWithTheSameEventsAndResultsAgree() {
        DeterminismCheck.Finding finding = examine(side("held", 1, 2, 3, 4, 5), side("held", 1, 2, 3, 4, 5));

        assertThat(finding.agrees()).isTrue();
        assertThat(finding.events()).isEqualTo(5);
        assertThat(finding.ending()).isEqualTo("held");
    }

    @Test
    void theFirstEventThatDiffersIsToldByBothSides() {
        DeterminismCheck.Finding finding =
                examine(side("held", 1, 2, 3, 4, 5), side("held", 1, 2, 3, 4, 5), side("held", 1, 2, 3, 9, 5));

        assertThat(finding.agrees()).isFalse();
        assertThat(finding.events()).isEqualTo(3);
        assertThat(finding.other()).isEqualTo(2);
        assertThat(finding.first().event()).isEqualTo("event 4 of 5");
        assertThat(finding.second()).extracting(EventReport::event).isEqualTo("event 4 of 5");
    }

    @Test
    void aRunThatEndsBeforeTheOtherDiffersInTheNextEvent() {
        DeterminismCheck.Finding finding = examine(side("held", 1, 2, 3), side("held", 1, 2, 3, 4, 5));

        assertThat(finding.events()).isEqualTo(3);
        assertThat(finding.first().event()).isNull();
        assertThat(finding.second()).extracting(EventReport::event).isEqualTo("event 4 of 5");
    }

    @Test
    void runsWithTheSameEventsMayDifferInWhatCameOfThem() {
        DeterminismCheck.Finding finding = examine(side("held", 1, 2, 3, 4), side("broken", 1, 2, 3, 4));

        assertThat(finding.agrees()).isFalse();
        assertThat(finding.ending()).isEqualTo("held");
        assertThat(finding.otherEnding()).isEqualTo("broken");
    }

    @Test
    void aSlowSideTakesPartForAWhileOnly() {
        FakeSide slow = new FakeSide(3, "held", 1, 2, 3, 4, 9, 9);

        assertThat(examine(side("held", 1, 2, 3, 4, 5, 6), slow).agrees()).isTrue();
        assertThat(slow.isClosed).isTrue();
    }

    private static DeterminismCheck.Finding examine(FakeSide... sides) {
        return new DeterminismCheck(List.of(sides), 1).examine(ProgressListener.NONE);
    }

    private static FakeSide side(String ending, long... hashes) {
        return new FakeSide(Long.MAX_VALUE, ending, hashes);
    }

    /** Has its events in blocks of two. */
    private static final class FakeSide implements ComparedRun {

        private final Deque<Block> blocks = new ArrayDeque<>();
        private final long mostEvents;
        private final int events;
        private boolean isClosed;
        private boolean mayCompute = true;

        FakeSide(long mostEvents, String ending, long... hashes) {
            this.mostEvents = mostEvents;
            events = hashes.length;
            int at = 0;
            for (; at + 2 <= hashes.length; at += 2) {
                blocks.add(new Block(new long[] {hashes[at], hashes[at + 1]}, at, ""));
            }
            blocks.add(new Block(at < hashes.length ? new long[] {hashes[at]} : new long[0], at, ending));
        }

        @Override
        public long maxEvents() {
            return mostEvents;
        }

        @Override
        public Block next() {
            assertThat(mayCompute).isTrue();
            mayCompute = false;
            return blocks.remove();
        }

        @Override
        public void resume() {
            mayCompute = true;
        }

        @Override
        public EventReport report(long event) {
            String text = event == 0 || event > events ? null : "event " + event + " of " + events;
            return new EventReport(text, 0, null, List.of(), List.of(), false, EventDetails.NONE);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
