package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A convergence condition, evaluated from protocol events. It must eventually hold once disturbances stop. */
public interface Agreement {

    /**
     * Updates the condition with an event.
     *
     * @param node the node that emitted the event
     * @return whether the event is a disturbance, which restarts the time allowed for convergence
     */
    boolean observe(int node, ProtocolEvent event);

    /** Returns whether the nodes currently agree. */
    boolean holds();

    /**
     * Returns whether the nodes can converge from their current state. Convergence is not required while they cannot.
     */
    default boolean isPossible() {
        return true;
    }

    /** Describes why convergence is not {@linkplain #isPossible possible}. */
    @Internal
    default String obstacle() {
        return "some nodes know no peers and cannot discover any, or have given up on each other";
    }

    /**
     * Returns the number of items, such as updates, that the nodes have had to agree on so far. With none, the
     * condition holds vacuously and the check is reported as not run.
     *
     * @return null if there is always something to agree on
     */
    default @Nullable Examined examined() {
        return null;
    }

    /** Describes the current disagreement, as a clause that completes a sentence starting with a time. */
    String problem();

    /** Returns the nodes that currently prevent agreement, or an empty set if they cannot be identified. */
    default BitSet dissenters() {
        return new BitSet();
    }
}
