package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;

/**
 * A check of a property that the protocol has not claimed explicitly. Its findings name the settings that control the
 * check.
 */
final class PresumedCheck extends InterceptingCheck {

    private final String advice;
    private final boolean isRequired;

    private PresumedCheck(Invariant check, String advice, boolean isRequired) {
        super(check);
        this.advice = advice;
        this.isRequired = isRequired;
    }

    /**
     * Wraps the linearizability check. An anomaly is a violation if the scenario requires the check, and undecided
     * otherwise.
     */
    static Invariant linearizability(Invariant check, boolean isRequired) {
        return new PresumedCheck(
                check,
                "The protocol does not declare whether it is linearizable. "
                        + (isRequired ? "" : "If it is, set checks.linearizability=true to make this a violation. ")
                        + "If it is not, set checks.linearizability=false or override Protocol.isLinearizable",
                isRequired);
    }

    /** Wraps the linearizability check of a custom state machine, which is presumed to be a key-value store. */
    static Invariant keyValueStore(Invariant check) {
        return new PresumedCheck(
                check,
                "Responses are checked as those of a key-value store. If your state machine is another service,"
                        + " see docs/reference/protocol-interface.md#state-machines",
                true);
    }

    /** Wraps a check whose time limit is not the protocol's own, such as one that exploration has set. */
    static Invariant timeLimit(Invariant check, String field) {
        return new PresumedCheck(
                check,
                "The protocol declares no livenessBound. Change the limit with --set checks." + field
                        + "=DURATION, or disable the check with --set checks." + check.name() + "=null",
                true);
    }

    @Override
    Undecided intercept(InvariantViolation violation, long nowNanos) {
        String text = violation.detail() + ". " + advice;
        if (isRequired) {
            throw violation.withDetail(text);
        }
        return new Undecided(name(), "the whole run", 0, text);
    }
}
