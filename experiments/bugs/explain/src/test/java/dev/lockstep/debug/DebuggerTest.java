package dev.lockstep.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.TwoLiars;
import dev.lockstep.story.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DebuggerTest {

    private final Debugger debugger = Debugger.of(TwoLiars.scenario(), 1);

    @Test
    void backwardShowsTheSameEventsAsForward() {
        List<String> forward = new ArrayList<>();
        while (debugger.step()) {
            forward.add(String.valueOf(debugger.here()));
        }
        assertThat(debugger.violation()).isNotNull();
        List<String> backward = new ArrayList<>();
        do {
            backward.add(0, String.valueOf(debugger.here()));
        } while (debugger.back() && debugger.event() > 0);
        assertThat(backward).isEqualTo(forward).hasSizeGreaterThan(50);
    }

    @Test
    void theStateIsThatOfTheEventWhateverWasSeenBefore() {
        debugger.toEvent(30);
        while (debugger.state().underWay().isEmpty()) {
            assertThat(debugger.step()).as("the run has a message in flight").isTrue();
        }
        long event = debugger.event();
        String before = states(debugger);
        debugger.toEvent(event + 36);
        assertThat(states(debugger)).isNotEqualTo(before);
        debugger.toEvent(event);
        assertThat(states(debugger)).isEqualTo(before);
        assertThat(debugger.state().underWay()).isNotEmpty();
        assertThat(debugger.state().nodes().get(0).roles()).containsExactly("primary");
    }

    private static String states(Debugger debugger) {
        RunState state = debugger.state();
        return state.event() + " " + state.timeNanos() + " " + state.nodes() + " "
                + state.underWay().stream()
                        .map(message -> message.from() + " " + message.to() + " " + message.arrivesNanos())
                        .toList();
    }

    @Test
    void aTimeAndANodeAreFound() {
        debugger.toTime(Duration.ofMillis(1001));
        Step here = debugger.here();
        assertThat(here).isNotNull();
        assertThat(here.dispatch().timeNanos()).isLessThanOrEqualTo(1_001_000_000L);
        assertThat(debugger.toNodesNextEvent(2)).isTrue();
        assertThat(debugger.here())
                .isNotNull()
                .satisfies(step -> assertThat(step.dispatch().node()).isEqualTo(2));
        debugger.toTime(Duration.ZERO);
        assertThat(debugger.event()).isEqualTo(6);
    }

    @Test
    void aBreakpointIsCalledRightBeforeItsEvent() {
        List<Long> stops = new ArrayList<>();
        debugger.breakAt(60, dispatch -> stops.add(dispatch.event()));
        assertThat(stops).containsExactly(60L);
        assertThat(debugger.event()).isEqualTo(60);
    }

    @Tag("ci")
    @Test
    void withoutOneLiarNothingFails() {
        Futures futures = debugger.withoutFault(1, ProgressListener.NONE);
        assertThat(futures.asItWas().end()).startsWith("violation of agreement");
        assertThat(futures.instead().end()).isEqualTo("no check fails");
        assertThat(futures.partNanos()).isGreaterThan(1_000_000_000L);
    }

    @Test
    void withoutTheMessageThatBrokeItTheRunGoesOn() {
        while (debugger.step()) {
            // to the violation
        }
        Futures futures = debugger.withoutEvent(debugger.event(), ProgressListener.NONE);
        assertThat(futures.instead().result().events()).isGreaterThan(debugger.event());
    }

    @Test
    void whatIsNotThereIsRefused() {
        assertThatThrownBy(() -> debugger.toNodesNextEvent(6)).hasMessage("node=6 must be from 0 to 5");
        assertThatThrownBy(() -> debugger.withoutFault(2, ProgressListener.NONE))
                .hasMessage("fault=2 must be from 0 to 1");
    }
}
