package dev.lockstep.kernel;

/**
 * The current virtual time and event count of a run. Node loops share one position, except while they run ahead of each
 * other.
 */
final class Position {
    long nowNanos;
    long events;

    void requireNotPast(long timeNanos) {
        if (timeNanos < nowNanos) {
            throw new IllegalArgumentException(
                    "timeNanos=" + timeNanos + " must not be before the current time, " + nowNanos);
        }
    }
}
