package dev.lockstep.story;

import com.google.common.collect.Iterables;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.state.StateHistory;
import dev.lockstep.trace.Dispatch;
import java.util.List;
import java.util.TreeSet;

/**
 * How the values of a violation moved through a run: their origins, the causal slice, and the state of the nodes.
 *
 * @param slice the events that the violation depends on, most relevant first
 */
record DataFlow(
        TracedValues values,
        List<ValueOrigins.Origin> origins,
        List<Dispatch> slice,
        StateHistory state,
        KeyFields keyFields) {

    /** The number of events around the violation whose state is recorded, in addition to the slice. */
    static final int STATE_EVENTS = 20_000;

    /** A first slice, from messages and protocol events alone, selects where to read the state that refines it. */
    static DataFlow of(Recording recording, int stateEvents, ProgressListener progress) {
        TracedValues values = recording.values();
        ByteTrace bytes = recording.bytes().orElse(null);
        if (bytes != null) {
            return ofServers(recording, values, bytes, stateEvents);
        }
        DataFlow first = of(recording, values, new StateHistory(List.of()));
        return of(recording, values, StateReplay.record(recording, values, first.slice, stateEvents, progress));
    }

    /** The slice of whole servers consists of the events of their timeline, and their state of their files. */
    private static DataFlow ofServers(Recording recording, TracedValues values, ByteTrace bytes, int stateEvents) {
        DataTimeline timeline = recording.timeline().orElse(null);
        List<Dispatch> slice = timeline == null
                ? of(recording, values, new StateHistory(List.of())).slice
                : recording.trace().sentences().stream()
                        .flatMap(sentence -> recording.event(sentence.event()).stream())
                        .distinct()
                        .toList();
        TreeSet<Long> events = new TreeSet<>();
        Iterables.concat(slice, recording.latest(stateEvents)).forEach(event -> events.add(event.event()));
        StateHistory state = StateReplay.withOmissions(
                bytes.state(events, timeline == null ? List.of() : timeline.values()), recording);
        return new DataFlow(values, List.of(), slice, state, new KeyFields(state, recording.cluster()));
    }

    private static DataFlow of(Recording recording, TracedValues values, StateHistory state) {
        KeyFields keyFields = new KeyFields(state, recording.cluster());
        List<ValueOrigins.Origin> origins = ValueOrigins.of(recording, values, state);
        return new DataFlow(
                values, origins, CausalSlice.of(recording, values, origins, state, keyFields), state, keyFields);
    }
}
