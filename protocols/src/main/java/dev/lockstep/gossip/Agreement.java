package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Something that nodes come to agree on if nobody disturbs them, as an observer of their events sees it. */
public interface Agreement {

    /**
     * Takes in an event.
     *
     * @param node of which it tells
     * @return whether it disturbs, so that the agreement may take its full time from now on
     */
    boolean observe(int node, ProtocolEvent event);

    /** Whether there is agreement now. */
    boolean holds();

    /** Whether nodes can come to agree as things are. Where they cannot, nothing is said about whether they do. */
    default boolean isPossible() {
        return true;
    }

    /**
     * What the nodes have had to agree on so far, such as updates. Without any, the agreement holds trivially and is reported as
     * not run.
     *
     * @return null if there is always something to agree on
     */
    default @Nullable Examined examined() {
        return null;
    }

    /** What is wrong where there is none: the end of a sentence that begins with a time. */
    String problem();

    /** The nodes that stand in the way of agreement now; empty if they cannot be named. */
    default BitSet dissenters() {
        return new BitSet();
    }
}
