package dev.lockstep.story;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Digests;
import dev.lockstep.trace.Dispatch;
import java.util.List;

/** Describes individual events of a scenario in English. */
public final class EventWords {

    private final EventFormatter formatter;

    private EventWords(EventFormatter formatter) {
        this.formatter = formatter;
    }

    /** Returns an instance that uses the narrator of the scenario's protocol. */
    public static EventWords of(Scenario scenario) {
        return of(scenario, new Digests(List::of), new DeviationLog());
    }

    /** Like {@link #of(Scenario)}, with the digests and the Byzantine nodes of a run. */
    @Internal
    public static EventWords of(Scenario scenario, Digests digests, DeviationLog deviations) {
        return new EventWords(new EventFormatter(scenario, digests, deviations, _ -> false));
    }

    /** Describes a dispatched event with its content. */
    @Internal
    public String describe(Dispatch event) {
        return formatter.dispatch(event, formatter.content(event.content(), ContentText.MAX_LENGTH));
    }

    /** Describes the altered, conflicting, injected and withheld messages of an event, and those of twins. */
    @Internal
    public List<String> deviations(Dispatch event) {
        return formatter.deviations().notes(event);
    }

    /** Describes the Byzantine behaviours of a node as of an event; empty if it has none. */
    @Internal
    public String behaviours(int node, long event) {
        return formatter.deviations().status(node, event);
    }

    /** Returns the display name of a node, such as {@code node 0} or {@code client 3}. */
    public String name(int node) {
        return formatter.name(node);
    }

    /** Describes a protocol event in one sentence. An event without a description is shown by its name and fields. */
    public String sentence(long timeNanos, int node, ProtocolEvent event) {
        return formatter.sentence(new ObservedEvent(0, 0, timeNanos, node, event));
    }
}
