package dev.lockstep.check;

/**
 * How much of a run a check examined. A check that examined nothing has not passed.
 *
 * @param count number of items examined
 * @param unit what was counted, in the plural, such as {@code reads}
 * @param reason why nothing was examined; empty if the count is positive
 */
public record Examined(long count, String unit, String reason) {

    /** Rejects a negative count. */
    public Examined {
        if (count < 0) {
            throw new IllegalArgumentException("count=" + count + " must not be negative");
        }
    }

    /** The check examined this many items, possibly none. */
    public static Examined of(long count, String unit) {
        return new Examined(count, unit, count == 0 ? "there were no " + unit + " to examine" : "");
    }

    /** The check does not apply to the run, for this reason. */
    public static Examined nothing(String reason) {
        return new Examined(0, "", reason);
    }

    /** The total of two instances of the same check. */
    public Examined plus(Examined other) {
        return other.count == 0 ? this : of(count + other.count, other.unit);
    }
}
