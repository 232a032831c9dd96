package dev.lockstep.curves;

import dev.lockstep.curves.Flag.Kind;
import dev.lockstep.curves.Parameter.Worse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sweeps one curve, and flags two shapes. In an <i>inversion</i>, a worse resource gives a better result. In a
 * <i>jump</i>, the change between two neighbours is far larger than the changes next to it.
 *
 * <p>One seed finds the suspects. Bisection narrows each, and five other seeds must confirm it. The seeds are fixed, so
 * the flags are deterministic. The scan does not see a knee, a step below a {@link Gauge}'s tolerance, or one that only
 * some seeds have.
 */
final class Scan {
    static final long SEED = 1;
    private static final long[] CONFIRMING_SEEDS = {2, 3, 4, 5, 6};

    /** Student's t for five seeds, one-sided, at 1 %. */
    private static final double CRITICAL_T = 3.75;

    private static final double JUMP_OVER_NEIGHBOURS = 3;

    /** A metric that changes less than this power of the parameter has a bend at most. */
    private static final double MIN_JUMP_SLOPE = 2;

    private static final int BISECTIONS = 4;

    /** Gives the values of a curve's gauges in one run. */
    interface Meter {
        Map<Gauge, Double> measure(double x, double seconds, long seed);
    }

    private record Point(double x, double seconds, Map<Gauge, Double> values) {
        double of(Gauge gauge) {
            return values.get(gauge);
        }
    }

    /** Two points, and the slope that the curve has next to them, in gain per logarithm of the parameter. */
    private record Suspect(boolean isJump, Gauge gauge, Point first, Point second, double trend) {
        Suspect between(Point from, Point to) {
            return new Suspect(isJump, gauge, from, to, trend);
        }

        double seconds() {
            return Math.max(first.seconds(), second.seconds());
        }

        double width() {
            return StrictMath.log(second.x() / first.x());
        }

        double gain() {
            return gauge.gain(first.of(gauge), second.of(gauge));
        }

        /** Returns the gain that the trend does not explain. */
        double excess() {
            return gain() - trend * width();
        }
    }

    private final Curve curve;
    private final Meter meter;
    private final Map<List<Number>, Point> runs = new LinkedHashMap<>();
    private final List<Point> grid = new ArrayList<>();
    private final List<Suspect> suspects = new ArrayList<>();
    private final List<Flag> flags = new ArrayList<>();

    private Scan(Curve curve, Meter meter) {
        this.curve = curve;
        this.meter = meter;
    }

    static Scan of(Curve curve) {
        return of(curve, curve::measure);
    }

    static Scan of(Curve curve, Meter meter) {
        Scan scan = new Scan(curve, meter);
        scan.sweep();
        curve.setup().gauges().forEach(scan::examine);
        scan.suspects.forEach(suspect -> scan.confirm(suspect).ifPresent(scan.flags::add));
        return scan;
    }

    Curve curve() {
        return curve;
    }

    int runs() {
        return runs.size();
    }

    int suspects() {
        return suspects.size();
    }

    List<Flag> flags() {
        return List.copyOf(flags);
    }

    /** Runs the grid. A closed loop's length is fitted to its number of operations, within a factor of 1.6. */
    private void sweep() {
        Setup setup = curve.setup();
        double seconds = setup.seconds();
        for (double x : curve.parameter().grid()) {
            Point point = run(x, seconds, SEED);
            for (int tries = 0; setup.isClosed() && tries < 4; tries++) {
                double rate = point.of(Gauge.THROUGHPUT);
                seconds = Math.min(60, rate > 0 ? setup.operations() / rate : 20 * seconds);
                if (Math.max(seconds / point.seconds(), point.seconds() / seconds) < 1.6) {
                    break;
                }
                point = run(x, seconds, SEED);
            }
            grid.add(point);
        }
    }

    private Point run(double x, double seconds, long seed) {
        return runs.computeIfAbsent(
                List.of(x, seconds, seed), key -> new Point(x, seconds, meter.measure(x, seconds, seed)));
    }

    private void examine(Gauge gauge) {
        Map<Boolean, List<Point>> byAbsence =
                grid.stream().collect(Collectors.partitioningBy(point -> Double.isNaN(point.of(gauge))));
        DoubleSummaryStatistics absent =
                byAbsence.get(true).stream().mapToDouble(Point::x).summaryStatistics();
        if (absent.getCount() > 0) {
            flags.add(new Flag(curve, gauge, Kind.ABSENT, absent.getMin(), Double.NaN, absent.getMax(), Double.NaN, 0));
        }
        if (curve.parameter().worse() != Worse.NEITHER && gauge.sense != Gauge.Sense.COST) {
            findInversions(byAbsence.get(false), gauge);
        }
        findJumps(byAbsence.get(false), gauge);
    }

    /** Finds the largest inversion, and then those on each side of it, which an accepted one would otherwise hide. */
    private void findInversions(List<Point> points, Gauge gauge) {
        IntStream.range(0, points.size())
                .boxed()
                .flatMap(j -> points.subList(0, j).stream()
                        .map(better -> new Suspect(false, gauge, better, points.get(j), 0)))
                .filter(suspect -> suspect.excess() > gauge.tolerance)
                .max(Comparator.comparingDouble(Suspect::excess))
                .map(this::narrow)
                .ifPresent(largest -> {
                    suspects.add(largest);
                    double low = Math.min(largest.first().x(), largest.second().x());
                    double high = Math.max(largest.first().x(), largest.second().x());
                    findInversions(
                            points.stream().filter(point -> point.x() <= low).toList(), gauge);
                    findInversions(
                            points.stream().filter(point -> point.x() >= high).toList(), gauge);
                });
    }

    /** Finds the steps whose slope differs from both slopes next to them by far more than those differ from each other. */
    private void findJumps(List<Point> points, Gauge gauge) {
        double[] slopes = IntStream.range(1, points.size())
                .mapToObj(i -> new Suspect(true, gauge, points.get(i - 1), points.get(i), 0))
                .mapToDouble(step -> step.excess() / step.width())
                .toArray();
        for (int i = 0; slopes.length >= 3 && i < slopes.length; i++) {
            double before = slopes[i > 0 ? i - 1 : i + 2];
            double after = slopes[i + 1 < slopes.length ? i + 1 : i - 2];
            Suspect step = new Suspect(true, gauge, points.get(i), points.get(i + 1), (before + after) / 2);
            if (Math.abs(slopes[i] - step.trend()) > JUMP_OVER_NEIGHBOURS * Math.abs(before - after) / 2
                    && Math.abs(step.excess()) > 1.5 * gauge.tolerance) {
                suspects.add(narrow(step));
            }
        }
    }

    /** Halves the interval while one half has most of the excess. A narrow result is a step, and a wide one a slope. */
    private Suspect narrow(Suspect wide) {
        Suspect suspect = wide;
        for (int i = 0; i < BISECTIONS; i++) {
            Point first = suspect.first();
            Point second = suspect.second();
            double x = curve.parameter().round(Math.sqrt(first.x() * second.x()));
            if (x == first.x() || x == second.x()) {
                break;
            }
            Point middle = run(x, suspect.seconds(), SEED);
            Suspect lower = suspect.between(first, middle);
            Suspect upper = suspect.between(middle, second);
            Suspect larger = lower.excess() / suspect.excess() > upper.excess() / suspect.excess() ? lower : upper;
            if (!(larger.excess() / suspect.excess() > 0.7)) {
                break;
            }
            suspect = larger;
        }
        return suspect;
    }

    /** Runs both ends with other seeds, and tests the paired differences. It stops at a seed that contradicts the suspect. */
    private Optional<Flag> confirm(Suspect suspect) {
        List<Suspect> repeats = new ArrayList<>();
        for (long seed : CONFIRMING_SEEDS) {
            Suspect repeat = suspect.between(
                    run(suspect.first().x(), suspect.seconds(), seed),
                    run(suspect.second().x(), suspect.seconds(), seed));
            if (!(repeat.excess() / suspect.excess() > 0)) {
                return Optional.empty();
            }
            repeats.add(repeat);
        }
        double tolerance = suspect.gauge().tolerance;
        double excess = mean(repeats, Suspect::excess);
        double variance = mean(repeats, repeat -> (repeat.excess() - excess) * (repeat.excess() - excess));
        double standardError = Math.sqrt(variance / (repeats.size() - 1));
        boolean isSignificant = Math.abs(excess) >= Math.max(tolerance, CRITICAL_T * standardError);
        boolean isSteep = Math.abs(mean(repeats, Suspect::gain)) > leastJump(suspect.gauge(), suspect.width());
        return isSignificant && (isSteep || !suspect.isJump()) ? Optional.of(flag(suspect, repeats)) : Optional.empty();
    }

    /** Returns the least gain of a jump between two values whose ratio has this logarithm. */
    static double leastJump(Gauge gauge, double width) {
        return Math.max(gauge.tolerance, MIN_JUMP_SLOPE * Math.abs(width));
    }

    private Flag flag(Suspect suspect, List<Suspect> repeats) {
        Gauge gauge = suspect.gauge();
        List<Suspect> ascending = repeats.stream()
                .map(repeat -> repeat.width() > 0 ? repeat : repeat.between(repeat.second(), repeat.first()))
                .toList();
        double y1 = mean(ascending, repeat -> repeat.first().of(gauge));
        double y2 = mean(ascending, repeat -> repeat.second().of(gauge));
        Kind jump = y2 > y1 ? Kind.RISE : Kind.FALL;
        Suspect ends = ascending.get(0);
        return new Flag(
                curve,
                gauge,
                suspect.isJump() ? jump : Kind.INVERSION,
                ends.first().x(),
                y1,
                ends.second().x(),
                y2,
                suspect.seconds());
    }

    private static double mean(List<Suspect> repeats, ToDoubleFunction<Suspect> value) {
        return repeats.stream().mapToDouble(value).average().orElseThrow();
    }

    /** Returns the grid as a table with one row for each metric, followed by the flags. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(curve.name()).append(row("x", Point::x));
        curve.setup().gauges().forEach(gauge -> text.append(row(gauge.metric, point -> point.of(gauge))));
        flags.forEach(flag -> text.append("\nflag: ").append(flag));
        return text.toString();
    }

    private String row(String name, ToDoubleFunction<Point> value) {
        return grid.stream()
                .mapToDouble(value)
                .mapToObj(y -> String.format(Locale.ROOT, Math.abs(y) < 1e3 ? "%.3g" : "%.0f", y))
                .collect(Collectors.joining(" ", "\n  " + name + ": ", ""));
    }
}
