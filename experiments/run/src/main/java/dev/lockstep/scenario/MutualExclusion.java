package dev.lockstep.scenario;

/**
 * The check that a lock has at most one holder. Its events may have the field {@code lock}, to tell locks apart, and
 * {@code holder}, to tell the threads of a node apart. A process that ends releases its locks; a paused one does not.
 *
 * @param acquired the event that a node emits after it has acquired the lock
 * @param released the event that a node emits before it releases the lock
 * @param fencing whether holders may overlap. Each must then acquire its own integer {@code token}, and the guarded
 *     resource must never accept a token that is lower than an earlier one
 * @param used with fencing, the event that the resource emits with the {@code token} of each access that it accepts
 */
public record MutualExclusion(String acquired, String released, boolean fencing, String used) {

    /** The {@code mutual-exclusion} check: a lock of an application has at most one holder. */
    public static final String NAME = "mutual-exclusion";

    private static final String USED = "used";

    /** Validates the names of the events. */
    public MutualExclusion {
        Checks.requireOtherEvent("released", released, "acquired", acquired);
        if (fencing) {
            Checks.requireOtherEvent(USED, used, "acquired", acquired);
        } else if (!used.equals(USED)) {
            throw new IllegalArgumentException("used=" + used + " must not be set without fencing=true");
        }
    }

    /** Returns the check of the events {@code acquired} and {@code released}, without fencing. */
    public static MutualExclusion defaults() {
        return new MutualExclusion("acquired", "released", false, USED);
    }

    /** Returns a copy that checks fencing tokens. */
    public MutualExclusion withFencing() {
        return new MutualExclusion(acquired, released, true, used);
    }
}
