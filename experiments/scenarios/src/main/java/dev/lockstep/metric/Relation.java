package dev.lockstep.metric;

import dev.lockstep.node.Internal;

/** How a value must relate to a bound. */
@Internal
public enum Relation {
    AT_MOST("<="),
    AT_LEAST(">="),
    BELOW("<"),
    ABOVE(">"),
    EQUAL("=");

    private final String sign;

    Relation(String sign) {
        this.sign = sign;
    }

    /** The relation that a sign stands for; {@code ==} is {@code =}. */
    public static Relation of(String sign) {
        if (sign.equals("\u2264") || sign.equals("\u2265")) {
            return sign.equals("\u2264") ? AT_MOST : AT_LEAST;
        }
        for (Relation relation : values()) {
            if (relation.sign.equals(sign)) {
                return relation;
            }
        }
        return EQUAL;
    }

    /** The relation in words that go before a bound. */
    public String words() {
        return switch (this) {
            case AT_MOST, BELOW -> "at most";
            case AT_LEAST, ABOVE -> "at least";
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

    /** Whether the first of two values is farther on the wrong side. */
    public boolean isWorse(double value, double other, double bound) {
        return switch (this) {
            case AT_MOST, BELOW -> value > other;
            case AT_LEAST, ABOVE -> value < other;
            case EQUAL -> Math.abs(value - bound) > Math.abs(other - bound);
        };
    }
}
