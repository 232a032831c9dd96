package dev.lockstep.network;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.Nullable;

/** One activation of a rule, which records whether the rule was applied to any message. */
@Internal
public final class ActiveRule {

    private final LinkRule rule;
    private final @Nullable LinkTransport transport;

    /** Volatile because, on real threads, senders write it and the fault injection thread reads it. */
    private volatile boolean wasApplied;

    /** Creates an activation for one transport, or for both if it is null. */
    public ActiveRule(LinkRule rule, @Nullable LinkTransport transport) {
        this.rule = rule;
        this.transport = transport;
    }

    /**
     * Returns whether the rule was applied to any message. If several rules block a link, only the oldest counts as
     * applied.
     */
    public boolean wasApplied() {
        return wasApplied;
    }

    LinkRule rule() {
        return rule;
    }

    @Nullable
    LinkTransport transport() {
        return transport;
    }

    void markApplied() {
        if (!wasApplied) {
            wasApplied = true;
        }
    }
}
