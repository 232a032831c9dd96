package dev.lockstep.protocol;

import dev.lockstep.node.ProtocolEvent;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes a protocol's events in plain language for the causal trace of a run. */
@FunctionalInterface
public interface Narrator {

    /** The default narrator: every event is shown by its name and components. */
    Narrator PLAIN = (node, event) -> null;

    /**
     * Describes an event that a node of this protocol emitted, or returns null to have it shown by its name and
     * components.
     */
    @Nullable
    Telling tell(int node, ProtocolEvent event);

    /**
     * Returns the replicas whose votes a node counts from this event on, or null if the event does not set them. A
     * causal trace uses this to show the membership changes that determine the quorums of a violation.
     *
     * <p>A node's first such event states its initial voters. Equal events are one change, which is attributed to the
     * first node that emits it, so an event should contain the index or epoch of its change. An event that
     * {@link #tell} omits is not shown as a change.
     */
    default @Nullable Set<Integer> voters(ProtocolEvent event) {
        return null;
    }
}
