package dev.lockstep.shrink;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds rounder values close to a given duration or number. */
final class Rounding {

    private static final long SECOND_NANOS = 1_000_000_000L;

    private Rounding() {}

    /**
     * Returns the number of digits that rounding could remove from a duration. It is 0 for whole seconds and for
     * shorter durations with one significant digit.
     */
    static int roughness(Duration duration) {
        return (int) grids(duration.abs())
                .takeWhile(grid -> duration.toNanos() % grid != 0)
                .count();
    }

    /** Returns rounder durations below and above the given one, roundest first. */
    static Stream<Duration> rounder(Duration duration) {
        long nanos = duration.toNanos();
        return grids(duration)
                .takeWhile(grid -> nanos % grid != 0)
                .flatMap(grid -> LongStream.of(nanos / grid * grid, nanos / grid * grid + grid))
                .mapToObj(Duration::ofNanos);
    }

    /**
     * Returns shorter positive durations on the same grid: one grid step, about half the duration, and one step less.
     */
    private static Stream<Duration> shorter(Duration duration) {
        long nanos = duration.toNanos();
        return grids(duration)
                .filter(grid -> nanos % grid == 0)
                .limit(1)
                .flatMap(grid -> LongStream.of(grid, nanos / 2 / grid * grid, nanos - grid))
                .filter(shorter -> shorter > 0 && shorter < nanos)
                .distinct()
                .mapToObj(Duration::ofNanos);
    }

    /** Returns rounder durations followed by shorter ones. A negative duration keeps its sign. */
    static Stream<Duration> simpler(Duration duration) {
        return duration.isNegative()
                ? simpler(duration.negated()).map(Duration::negated)
                : Stream.concat(rounder(duration), shorter(duration));
    }

    /** Returns the number of significant digits of a value. */
    static int digits(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().precision();
    }

    /** Returns the value rounded to one significant digit. */
    static Stream<Double> oneDigit(double value) {
        return Stream.of(BigDecimal.valueOf(value)
                .round(new MathContext(1, RoundingMode.HALF_UP))
                .doubleValue());
    }

    /** Returns the rounding grids (one second, a tenth, a hundredth and so on) that do not exceed the duration. */
    private static LongStream grids(Duration duration) {
        return LongStream.iterate(SECOND_NANOS, grid -> grid > 0, grid -> grid / 10)
                .dropWhile(grid -> grid > duration.toNanos());
    }
}
