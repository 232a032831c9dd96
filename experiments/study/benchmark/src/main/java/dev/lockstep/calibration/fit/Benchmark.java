package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The conditions of a {@link BenchmarkPoint}, without its result. */
public record Benchmark(
        int members, Operation operation, Target target, int clients, int valueBytes, double readFraction) {

    private static final int SMALL_BYTES = 256;
    private static final int LARGE_BYTES = 1_000_000;
    private static final int MANY_CLIENTS = 1_000;

    /** From this size, bytes typically cost more than the request. */
    static final int MIN_LARGE_BYTES = 8_000;

    /** Fewer clients mostly wait for the network and the disk. */
    static final int MIN_CONCURRENT_CLIENTS = 8;

    public static Benchmark of(BenchmarkPoint point) {
        return new Benchmark(
                point.members(),
                point.operation(),
                point.target(),
                point.clients(),
                point.valueBytes(),
                point.readFraction());
    }

    /** Returns the benchmarks that determine the delay, fsync, the cost per request and the cost per byte. */
    public static List<Benchmark> essential(int members) {
        return List.of(
                pure(members, Operation.SERIALIZABLE, Target.LEADER, 1, SMALL_BYTES),
                pure(members, Operation.WRITE, Target.LEADER, 1, SMALL_BYTES),
                pure(members, Operation.WRITE, Target.LEADER, MANY_CLIENTS, SMALL_BYTES),
                pure(members, Operation.WRITE, Target.LEADER, 1, LARGE_BYTES));
    }

    /** Returns the essential benchmarks, and those that divide the sums which these determine. */
    static List<Benchmark> informative(int members) {
        return Stream.concat(
                        essential(members).stream(),
                        Stream.of(
                                pure(members, Operation.WRITE, Target.ALL, MANY_CLIENTS, SMALL_BYTES),
                                pure(members, Operation.LINEARIZABLE, Target.LEADER, MANY_CLIENTS, SMALL_BYTES),
                                pure(members, Operation.LINEARIZABLE, Target.LEADER, 1, SMALL_BYTES),
                                pure(members, Operation.LINEARIZABLE, Target.LEADER, 1, LARGE_BYTES)))
                .toList();
    }

    private static Benchmark pure(int members, Operation operation, Target target, int clients, int valueBytes) {
        return new Benchmark(members, operation, target, clients, valueBytes, operation == Operation.WRITE ? 0 : 1);
    }

    boolean writes() {
        return readFraction < 1;
    }

    boolean reads() {
        return readFraction > 0;
    }

    public boolean hasLargeValues() {
        return valueBytes >= MIN_LARGE_BYTES;
    }

    boolean isConcurrent() {
        return clients >= MIN_CONCURRENT_CLIENTS;
    }

    /** Returns a noun phrase, such as "1 writer of 256 B on the leader of 3". */
    public String description() {
        String client = switch (operation) {
            case WRITE -> "writer";
            case LINEARIZABLE -> "linearizable reader";
            case SERIALIZABLE -> "serializable reader";
            case MIXED -> "client";
        };
        String place = switch (target) {
            case LEADER -> "the leader of " + members;
            case FOLLOWER -> "a follower of " + members;
            case ALL -> "all " + members + " members";
        };
        return String.format(
                Locale.ROOT,
                "%,d %s%s%s of %,d B on %s",
                clients,
                client,
                clients == 1 ? "" : "s",
                operation == Operation.MIXED ? " (" + Math.round(100 * readFraction) + "% reads)" : "",
                valueBytes,
                members == 1 ? "1 member" : place);
    }
}
