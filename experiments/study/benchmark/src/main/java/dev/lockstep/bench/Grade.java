package dev.lockstep.bench;

import java.util.List;

/** The grade of a benchmark case, from best to worst. */
public enum Grade {
    /** All runs met the target, acceptable and critical bounds. */
    TARGET,
    /** All runs met the acceptable and critical bounds. */
    ACCEPTABLE,
    /** All runs met the critical bounds. */
    CRITICAL,
    /** A run violated a critical bound. */
    MISSED;

    /** The grades that have bounds, best first. */
    static final List<Grade> BOUNDED = List.of(TARGET, ACCEPTABLE, CRITICAL);

    /** Returns the label used in reports. */
    public String text() {
        return switch (this) {
            case TARGET -> "target";
            case ACCEPTABLE -> "acceptable";
            case CRITICAL -> "critical";
            case MISSED -> "MISSED";
        };
    }
}
