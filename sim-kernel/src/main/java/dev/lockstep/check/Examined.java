package dev.lockstep.check;

import dev.lockstep.node.Internal;

/**
 * The amount of a run that a check examined. A check that examined nothing has not passed.
 *
 * @param count the number of items examined
 * @param unit the plural name of the items, such as {@code reads}
 * @param reason the reason why nothing was examined; if the count is positive, empty or a caveat
 * @param kind internal: what the reason says, for code that must not read it
 */
public record Examined(
        long count, String unit, String reason, @Internal Kind kind) {

    /** The reasons on which a verdict depends. */
    @Internal
    public enum Kind {
        /** Any other reason, or none. */
        ORDINARY,
        /** The scenario does not request the check. */
        NOT_ENABLED,
        /** Items are in flight, and not yet due. */
        AWAITING
    }

    /** Creates a result, and rejects a negative count. */
    public Examined(long count, String unit, String reason) {
        this(count, unit, reason, Kind.ORDINARY);
    }

    /** Rejects a negative count. */
    @Internal
    public Examined {
        if (count < 0) {
            throw new IllegalArgumentException("count=" + count + " must not be negative");
        }
    }

    /** Returns the result of a check that examined {@code count} items, possibly none. */
    public static Examined of(long count, String unit) {
        return new Examined(count, unit, count == 0 ? "there were no " + unit + " to examine" : "");
    }

    /** Returns the result of a check that does not apply to the run for the given reason. */
    public static Examined nothing(String reason) {
        return new Examined(0, "", reason);
    }

    /**
     * Adds the caveat that items are in flight and not yet due, if there are any. That is normal at the scheduled end of a run. If the run was stopped early, the check is undecided.
     */
    @Internal
    public Examined awaiting(boolean isInFlight, String items) {
        return isInFlight
                ? new Examined(count, unit, "the run ended before the deadline of " + items, Kind.AWAITING)
                : this;
    }

    /** Returns whether this result has the caveat of {@link #awaiting}. */
    @Internal
    public boolean isAwaiting() {
        return kind == Kind.AWAITING;
    }

    /** Returns the total for two instances of the same check, with the more important caveat. */
    public Examined plus(Examined other) {
        boolean usesOtherReason =
                other.isAwaiting() || (!isAwaiting() && other.count > 0 && (count == 0 || reason.isEmpty()));
        Examined decisive = usesOtherReason ? other : this;
        return new Examined(count + other.count, other.count == 0 ? unit : other.unit, decisive.reason, decisive.kind);
    }
}
