package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/** Estimates the parameters by arithmetic. All times are in nanoseconds. */
final class Estimates {

    private static final double GUESSED_REQUEST = 40e3;
    private static final double GUESSED_DELAY = 200e3;
    private static final double GUESSED_FSYNC = 1e6;

    /** Three times the default costs, which are those of plain copies. */
    private static final double GUESSED_BYTE = 9;

    /** A longer wait is more likely due to distance than to a disk. */
    private static final double MAX_GUESSED_FSYNC = 10e6;

    /** The leader receives and sends a value, and a follower receives it. */
    private static final int COPIES = 3;

    /** The part of handling a write that remains for the leader if a follower has received it. */
    private static final double PROPOSAL_FRACTION = 0.1;

    private final List<BenchmarkPoint> points;
    private final Parameters floors;

    /** Creates estimates that exceed the floors. Ignores lower bounds, which measure the load generator. */
    Estimates(List<BenchmarkPoint> points, Parameters floors) {
        this.points = points.stream().filter(point -> !point.isLowerBound()).toList();
        this.floors = floors;
    }

    Parameters under(Assumption assumption) {
        double request = request();
        double known = 2 * floors.get(Parameter.MEMBER_DELAY) + floors.get(Parameter.FSYNC);
        double write = loneWrite().orElse(known + GUESSED_FSYNC + 4 * GUESSED_DELAY);
        double open = remainder(write, known + 2 * request);
        OptionalDouble read =
                fastest(benchmark -> isLone(benchmark) && benchmark.operation() == Operation.SERIALIZABLE);
        double client = read.isPresent()
                ? remainder(read.getAsDouble(), request) / 2
                : assumption.delayScale() * Math.min(GUESSED_DELAY, open / 8);
        double commit = remainder(open, 2 * client);
        double network = Math.min(2 * client, commit / 2);
        if (floors.get(Parameter.MEMBER_DELAY) == 0) {
            network = Math.max(network, commit - Math.max(MAX_GUESSED_FSYNC, floors.get(Parameter.FSYNC)));
        }
        // scaling the odds keeps both parts positive
        double odds = assumption.delayScale() * assumption.delayScale() * network / (commit - network);
        double perByte = perByte(write).orElse(assumption.byteScale() * GUESSED_BYTE);
        return Parameters.of(parameter -> floors.get(parameter)
                + switch (parameter) {
                    case CLIENT_DELAY -> client;
                    case MEMBER_DELAY -> commit * odds / (1 + odds) / 2;
                    case FSYNC -> commit / (1 + odds);
                    case MESSAGE -> assumption.messages() * request / 2;
                    case APPLY -> assumption.apply() * request;
                    case WRITE_HANDLING -> assumption.writeHandling() * request;
                    case READ_HANDLING -> assumption.readHandling() * request;
                    case PROPOSAL_HANDLING -> PROPOSAL_FRACTION * assumption.writeHandling() * request;
                    case CPU_BYTE -> assumption.cpuBytes() * perByte / COPIES;
                    case DISK_BYTE -> (1 - assumption.cpuBytes()) * perByte;
                });
    }

    /** Returns the time per request of a busy leader, from writes to one member if possible. */
    private double request() {
        return points.stream()
                .filter(point -> Benchmark.of(point).isConcurrent()
                        && !Benchmark.of(point).hasLargeValues())
                .max(Comparator.comparing(
                                (BenchmarkPoint point) -> Benchmark.of(point).writes())
                        .thenComparing(point -> point.target() != Target.ALL)
                        .thenComparingDouble(BenchmarkPoint::throughput))
                .map(point -> remainder(
                                cycle(point),
                                Benchmark.of(point).writes() ? loneWrite().orElse(0) : 0)
                        / point.clients())
                .orElse(GUESSED_REQUEST);
    }

    private OptionalDouble perByte(double smallWrite) {
        return points.stream()
                .filter(point -> Benchmark.of(point).hasLargeValues()
                        && Benchmark.of(point).writes())
                .mapToDouble(point -> remainder(cycle(point), smallWrite) / point.clients() / point.valueBytes())
                .average();
    }

    private OptionalDouble loneWrite() {
        return fastest(benchmark -> isLone(benchmark) && benchmark.writes());
    }

    private OptionalDouble fastest(Predicate<Benchmark> filter) {
        return points.stream()
                .filter(point -> filter.test(Benchmark.of(point)))
                .min(Comparator.comparing((BenchmarkPoint point) -> point.members() == 1)
                        .thenComparingDouble(Estimates::cycle))
                .stream()
                .mapToDouble(Estimates::cycle)
                .findFirst();
    }

    private static boolean isLone(Benchmark benchmark) {
        return !benchmark.isConcurrent() && !benchmark.hasLargeValues();
    }

    /** Returns the time between two requests of a client, by Little's law. */
    static double cycle(BenchmarkPoint point) {
        return 1e9 * point.clients() / point.throughput();
    }

    /** Subtracts, but leaves a positive value for the search to scale. */
    private static double remainder(double total, double part) {
        return Math.max(total - part, total / 50);
    }
}
