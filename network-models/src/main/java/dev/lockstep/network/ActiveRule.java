package dev.lockstep.network;

import dev.lockstep.node.Internal;

/** One activation of a rule, which records whether the rule was applied to any message. */
@Internal
public final class ActiveRule {

    private final LinkRule rule;

    /** On real threads, senders write it and the thread that injects faults reads it. */
    private volatile boolean wasApplied;

    public ActiveRule(LinkRule rule) {
        this.rule = rule;
    }

    /** Whether a message met the rule. Of several rules that block a link, only the oldest is applied. */
    public boolean wasApplied() {
        return wasApplied;
    }

    LinkRule rule() {
        return rule;
    }

    boolean covers(Flight flight) {
        return rule.links().contains(flight.from(), flight.to());
    }

    void markApplied() {
        if (!wasApplied) {
            wasApplied = true;
        }
    }
}
