package dev.lockstep.workload;

import dev.lockstep.data.Quantities;
import dev.lockstep.data.Shorthand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The offered load over time, in operations per second summed over all clients. Times are relative to the start of the
 * workload. In YAML and JSON a constant rate is a plain number, such as {@code rate: 500}. Any other rate is an object
 * with a single field, such as {@code rate: {ramp: {from: 100, to: 2000, over: 1m}}}.
 */
public sealed interface Rate {

    /** The allowed range, for error messages. */
    String ALLOWED = "must be between 0 and 1e9 operations per second";

    /**
     * Returns the rate as a piecewise linear function. Unless the pieces repeat, the final rate of the last piece
     * continues indefinitely.
     */
    List<Piece> pieces();

    /** Returns whether the pieces repeat periodically. */
    default boolean repeats() {
        return false;
    }

    /** Returns a constant rate. */
    static Rate steady(double perSecond) {
        return new Steady(perSecond);
    }

    /**
     * An interval in which the rate changes linearly.
     *
     * @param lasts the length of the interval; may be 0
     * @param from the initial rate, in operations per second
     * @param to the final rate
     */
    record Piece(Duration lasts, double from, double to) {}

    /**
     * A constant rate, serialized as a plain number.
     *
     * @param perSecond the rate; positive and at most 1e9
     */
    @Shorthand(nameless = true)
    record Steady(double perSecond) implements Rate {

        public Steady {
            if (!(perSecond > 0 && perSecond <= 1e9)) {
                throw new IllegalArgumentException(
                        "perSecond=" + perSecond + " must be above 0 and at most 1e9 operations per second");
            }
        }

        @Override
        public List<Piece> pieces() {
            return List.of(new Piece(Duration.ZERO, perSecond, perSecond));
        }
    }

    /**
     * A rate that changes linearly and then stays at its final value.
     *
     * @param from the initial rate
     * @param to the final rate
     * @param over the duration of the ramp; positive
     */
    record Ramp(double from, double to, Duration over) implements Rate {

        public Ramp {
            requireRate("from", from);
            requireRate("to", to);
            requireSome(from, to, "from=0 and to=0");
            Quantities.requirePositive("over", over);
        }

        @Override
        public List<Piece> pieces() {
            return List.of(new Piece(over, from, to));
        }
    }

    /**
     * A rate that rises or falls in equal steps and then stays at the last step.
     *
     * @param from the initial rate
     * @param step the change per step; negative to decrease the rate
     * @param steps the number of changes, from 1 to 10,000
     * @param every the duration of each step; positive
     */
    record Stairs(double from, double step, int steps, Duration every) implements Rate {

        private static final int MAX_STEPS = 10_000;

        /** Validates the parameters, and that the rate never becomes negative. */
        public Stairs {
            requireRate("from", from);
            if (steps < 1 || steps > MAX_STEPS) {
                throw new IllegalArgumentException("steps=" + steps + " must be between 1 and " + MAX_STEPS);
            }
            double last = from + steps * step;
            if (!(last >= 0 && last <= 1e9)) {
                throw new IllegalArgumentException(
                        "step=" + step + " must give a final rate of 0 to 1e9 operations per second");
            }
            requireSome(from, last, "from=0 and step=0");
            Quantities.requirePositive("every", every);
        }

        @Override
        public List<Piece> pieces() {
            List<Piece> pieces = new ArrayList<>();
            for (int stair = 0; stair <= steps; stair++) {
                double rate = from + stair * step;
                pieces.add(new Piece(every, rate, rate));
            }
            return pieces;
        }
    }

    /**
     * A rate with a single temporary peak.
     *
     * @param base the rate before and after the spike
     * @param peak the rate during the spike
     * @param at the start of the spike
     * @param lasts the duration of the spike; positive
     */
    record Spike(double base, double peak, Duration at, Duration lasts) implements Rate {

        public Spike {
            requireRate("base", base);
            requireRate("peak", peak);
            requireSome(base, peak, "base=0 and peak=0");
            Quantities.requireNotNegative("at", at);
            Quantities.requirePositive("lasts", lasts);
        }

        @Override
        public List<Piece> pieces() {
            return List.of(
                    new Piece(at, base, base), new Piece(lasts, peak, peak), new Piece(Duration.ZERO, base, base));
        }
    }

    /**
     * A rate with periodic peaks, the first at the start of the workload.
     *
     * @param base the rate between bursts
     * @param peak the rate during a burst; positive
     * @param every the period, from the start of one burst to the start of the next
     * @param lasts the duration of a burst; shorter than {@code every}
     */
    record Burst(double base, double peak, Duration every, Duration lasts) implements Rate {

        public Burst {
            requireRate("base", base);
            requireRate("peak", peak);
            requireSome(peak, 0, "peak=0");
            Quantities.requirePositive("lasts", lasts);
            Quantities.requireAbove("every", every, "lasts", lasts);
        }

        @Override
        public List<Piece> pieces() {
            return List.of(new Piece(lasts, peak, peak), new Piece(every.minus(lasts), base, base));
        }

        @Override
        public boolean repeats() {
            return true;
        }
    }

    private static void requireRate(String name, double rate) {
        if (!(rate >= 0 && rate <= 1e9)) {
            throw new IllegalArgumentException(name + "=" + rate + " " + ALLOWED);
        }
    }

    private static void requireSome(double rate, double other, String what) {
        if (rate == 0 && other == 0) {
            throw new IllegalArgumentException(what + " must not be combined: no operation would ever arrive");
        }
    }
}
