package dev.lockstep.check;

import dev.lockstep.node.Internal;

/** What a host knows about the invariants that it has run. */
@Internal
public interface CheckActivity {

    /** The number of events delivered to an invariant. */
    long deliveredTo(Invariant invariant);

    /** Whether this invariant ended the run. A composite invariant throws violations under the names of its parts. */
    boolean hasThrown(Invariant invariant);
}
