package dev.lockstep.metric;

import dev.lockstep.node.Internal;

/** A comparison between a value and a bound. */
@Internal
public enum Relation {
    AT_MOST,
    AT_LEAST,
    BELOW,
    ABOVE,
    EQUAL;

    /** Parses a comparison operator. Both {@code ==} and {@code =} mean equality. */
    public static Relation of(String sign) {
        return switch (sign) {
            case "<=", "\u2264" -> AT_MOST;
            case ">=", "\u2265" -> AT_LEAST;
            case "<" -> BELOW;
            case ">" -> ABOVE;
            case "=", "==" -> EQUAL;
            default -> throw new IllegalArgumentException("operator=" + sign + " must be <, <=, >, >= or =");
        };
    }

    /** Returns the phrase that precedes a bound, such as "at most". */
    public String words() {
        return switch (this) {
            case AT_MOST -> "at most";
            case AT_LEAST -> "at least";
            case BELOW -> "under";
            case ABOVE -> "over";
            case EQUAL -> "exactly";
        };
    }

    boolean holds(double value, double bound) {
        return switch (this) {
            case AT_MOST -> value <= bound;
            case AT_LEAST -> value >= bound;
            case BELOW -> value < bound;
            case ABOVE -> value > bound;
            case EQUAL -> value == bound;
        };
    }

    /** Returns whether {@code value} is further on the failing side of the bound than {@code other}. */
    public boolean isWorse(double value, double other, double bound) {
        return switch (this) {
            case AT_MOST, BELOW -> value > other;
            case AT_LEAST, ABOVE -> value < other;
            case EQUAL -> Math.abs(value - bound) > Math.abs(other - bound);
        };
    }
}
