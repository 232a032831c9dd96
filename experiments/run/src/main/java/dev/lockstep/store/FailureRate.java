package dev.lockstep.store;

import com.google.common.base.Preconditions;
import dev.lockstep.node.Internal;

/** How many of an exploration's runs showed one failure. */
@Internal
public record FailureRate(long failed, long runs) {

    public FailureRate {
        Preconditions.checkArgument(failed > 0, "failed=%s must be positive", failed);
    }
}
