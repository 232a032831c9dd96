package dev.lockstep.protocol;

import dev.lockstep.node.Internal;

/** A built-in protocol whose bounds, checks or fault model depend on the runtime revision. */
@Internal
public interface RevisedProtocol {

    /** Returns this protocol as it is in a runtime revision. */
    Protocol<?> inRevision(int revision);
}
