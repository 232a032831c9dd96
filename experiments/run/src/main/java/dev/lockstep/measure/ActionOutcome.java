package dev.lockstep.measure;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.data.Default;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AdministrativeAction;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an administrative action.
 *
 * @param action the action
 * @param requestedSeconds the time at which it was requested
 * @param outcome its final state
 * @param endedSeconds the time at which it completed or was rejected; null if it was still pending when the run ended
 * @param reason why it was rejected, or null if it was not
 * @param group the group in which it was requested
 */
public record ActionOutcome(
        AdministrativeAction action,
        double requestedSeconds,
        Kind outcome,
        @Nullable Double endedSeconds,
        @Nullable String reason,

        @Default("0") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        int group) {

    @Internal
    public ActionOutcome {}

    /** The possible outcomes of an action. */
    public enum Kind {
        /** The action took effect. */
        DONE,
        /** The action was rejected. */
        REFUSED,
        /** The outcome was still unknown when the run ended. */
        PENDING
    }

    @Internal
    public static ActionOutcome requested(AdministrativeAction action, int group, double seconds) {
        return new ActionOutcome(action, seconds, Kind.PENDING, null, null, group);
    }

    @Internal
    public ActionOutcome ended(Kind kind, double seconds, @Nullable String why) {
        return new ActionOutcome(action, requestedSeconds, kind, seconds, why, group);
    }
}
