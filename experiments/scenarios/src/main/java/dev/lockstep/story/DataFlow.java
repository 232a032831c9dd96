package dev.lockstep.story;

import dev.lockstep.state.StateHistory;
import dev.lockstep.trace.Dispatch;
import java.util.List;

/**
 * How the values of a violation moved through a run: their origins, the causal slice, and the state of the nodes.
 *
 * @param slice the events that the violation depends on, most relevant first
 */
record DataFlow(
        TracedValues values, List<ValueOrigins.Origin> origins, List<Dispatch> slice, StateHistory state, KeyFields keyFields) {

    /** The number of events around the violation whose state is recorded, in addition to the slice. */
    static final int STATE_EVENTS = 20_000;

    /** A first slice, from messages and protocol events alone, selects where to read the state that refines it. */
    static DataFlow of(Recording recording, int stateEvents) {
        TracedValues values = new TracedValues(recording);
        DataFlow first = of(recording, values, new StateHistory(List.of()));
        return of(recording, values, StateReplay.record(recording, values, first.slice, stateEvents));
    }

    private static DataFlow of(Recording recording, TracedValues values, StateHistory state) {
        KeyFields keyFields = new KeyFields(state, recording.cluster());
        List<ValueOrigins.Origin> origins = ValueOrigins.of(recording, values, state);
        return new DataFlow(values, origins, CausalSlice.of(recording, values, origins, state, keyFields), state, keyFields);
    }
}
