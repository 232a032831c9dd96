package dev.lockstep.story;

import dev.lockstep.state.ContentText;
import dev.lockstep.node.Internal;
import dev.lockstep.state.Digests;
import dev.lockstep.trace.Dispatch;
import java.util.List;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;

/** Describes individual events of a scenario in English. */
public final class EventWords {

    private final EventFormatter formatter;

    private EventWords(EventFormatter formatter) {
        this.formatter = formatter;
    }

    /** Returns an instance that uses the narrator of the scenario's protocol. */
    public static EventWords of(Scenario scenario) {
        return of(scenario, new Digests(List::of));
    }

    /** Like {@link #of(Scenario)}, with the digests of a run. */
    @Internal
    public static EventWords of(Scenario scenario, Digests digests) {
        return new EventWords(new EventFormatter(Protocols.named(scenario.protocol()).narrator(), scenario.cluster(), digests));
    }

    /** Describes a dispatched event with its content. */
    @Internal
    public String describe(Dispatch event) {
        return formatter.dispatch(event, formatter.content(event.content(), ContentText.MAX_LENGTH));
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
