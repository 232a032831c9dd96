package dev.lockstep.scenario;

import dev.lockstep.check.Examined;
import dev.lockstep.node.Internal;

/** The reasons for which a check does not run although nothing is wrong: the scenario does not request it. */
@Internal
public enum NotEnabled {
    INVARIANTS("checks.invariants is false"),
    LINEARIZABILITY("checks.linearizability is false"),
    NOT_CLAIMED("the protocol does not claim it"),
    NO_CLIENTS("there are no clients"),
    WATCHDOG("checks.watchdog is not set"),
    RECOVERY("checks.recovery is not set"),
    SYNCHRONOUS_HOP("checks.synchronousHop is not set"),
    APPLICATION("an application declares none"),
    FINAL_READS("options.finalReads is 0s"),
    FORBIDDEN_LOG_LINES("options.log.forbidden is empty");

    private final String reason;

    NotEnabled(String reason) {
        this.reason = reason;
    }

    /** Returns what a check reports that does not run for this reason. */
    public Examined examined() {
        return new Examined(0, "", reason, Examined.Kind.NOT_ENABLED);
    }
}
