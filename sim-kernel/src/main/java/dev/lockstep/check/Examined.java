package dev.lockstep.check;

import dev.lockstep.node.Internal;

/**
 * The amount of a run that a check examined. A check that examined nothing has not passed.
 *
 * @param count the number of items examined
 * @param unit the plural name of the items, such as {@code reads}
 * @param reason the reason why nothing was examined; if the count is positive, empty or a caveat
 */
public record Examined(long count, String unit, String reason) {

    private static final String AWAITING = "the run ended before the deadline of ";

    /** Rejects a negative count. */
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
        return isInFlight ? new Examined(count, unit, AWAITING + items) : this;
    }

    /** Returns whether this result has the caveat of {@link #awaiting}. */
    @Internal
    public boolean isAwaiting() {
        return reason.startsWith(AWAITING);
    }

    /** Returns the total for two instances of the same check, with the more important caveat. */
    public Examined plus(Examined other) {
        boolean usesOtherReason =
                other.isAwaiting() || (!isAwaiting() && other.count > 0 && (count == 0 || reason.isEmpty()));
        return new Examined(
                count + other.count, other.count == 0 ? unit : other.unit, usesOtherReason ? other.reason : reason);
    }
}
