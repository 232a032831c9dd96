package dev.lockstep.validation;

import dev.lockstep.calibration.fit.Benchmark;
import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import java.util.Comparator;
import java.util.List;

/**
 * What an engineer would predict from the fitted points without a simulator: the asymptotic bounds of a closed loop,
 * {@code min(clients / latency, 1 / serviceTime)}.
 *
 * <ul>
 *   <li>The latency is that of a single client. A serializable read is one round trip, and a linearizable read two. Except
 *       for serializable reads, a follower adds a round trip, and a single member saves one.
 *   <li>The service time follows from the highest throughput of the same operation, or else of any. Reads on all members
 *       scale with their number, and writes do not.
 *   <li>Bytes add to both times, at the rate of the largest write: once per member for a write, and once for a read.
 * </ul>
 */
record CapacityArithmetic(List<BenchmarkPoint> fitted) {

    double throughput(BenchmarkPoint point) {
        BenchmarkPoint busiest = fitted.stream()
                .filter(other -> other.clients() > 1)
                .max(Comparator.comparing((BenchmarkPoint other) -> other.operation() == point.operation())
                        .thenComparingDouble(BenchmarkPoint::throughput))
                .orElseThrow();
        double bytes = copySeconds() * copies(point);
        double service = servers(busiest) / busiest.throughput()
                + bytes * Math.max(0, point.valueBytes() - busiest.valueBytes());
        double latency = latency(point) + bytes * Math.max(0, point.valueBytes() - write().valueBytes());
        return Math.min(point.clients() / latency, servers(point) / service);
    }

    private double latency(BenchmarkPoint point) {
        double roundTrip = fitted.stream()
                .filter(other -> other.clients() == 1 && other.readFraction() == 1)
                .mapToDouble(other -> cycle(other) / roundTrips(other))
                .min()
                .orElse(cycle(write()) / (roundTrips(write()) + 1));
        double storage = cycle(write()) - roundTrips(write()) * roundTrip;
        return roundTrips(point) * roundTrip + (1 - point.readFraction()) * storage;
    }

    private double copySeconds() {
        return fitted.stream()
                .filter(point -> point.operation() == Operation.WRITE
                        && Benchmark.of(point).hasLargeValues())
                .max(Comparator.comparingInt(BenchmarkPoint::valueBytes))
                .map(point -> (cycle(point) - cycle(write())) / point.clients() / point.valueBytes() / copies(point))
                .orElse(0.0);
    }

    private BenchmarkPoint write() {
        return fitted.stream()
                .filter(point -> point.readFraction() < 1)
                .min(Comparator.comparingDouble(CapacityArithmetic::cycle))
                .orElseThrow();
    }

    private static double roundTrips(BenchmarkPoint point) {
        if (point.members() == 1 || point.operation() == Operation.SERIALIZABLE) {
            return 1;
        }
        return switch (point.target()) {
            case LEADER -> 2;
            case FOLLOWER -> 3;
            case ALL -> 3 - 1.0 / point.members();
        };
    }

    private static double copies(BenchmarkPoint point) {
        return point.readFraction() + (1 - point.readFraction()) * point.members();
    }

    private static int servers(BenchmarkPoint point) {
        return point.readFraction() == 1 && point.target() == Target.ALL ? point.members() : 1;
    }

    private static double cycle(BenchmarkPoint point) {
        return point.clients() / point.throughput();
    }
}
