package dev.lockstep.calibration.input;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of one closed-loop benchmark of a real cluster.
 *
 * @param members the number of voting members
 * @param clients the number of clients, each with at most one request in flight
 * @param valueBytes the size of the value that a request writes or reads
 * @param throughput successful operations per second
 * @param latency the mean, if it is known
 * @param isLowerBound whether a rate limit or the load generator limited the throughput
 * @param isHeldOut whether the point is reserved for evaluating a fit
 * @param source the origin, as {@code file:line}
 * @param readFraction the fraction of requests that are reads
 */
public record BenchmarkPoint(
        int members,
        Operation operation,
        Target target,
        int clients,
        int valueBytes,
        double throughput,
        @Nullable Duration latency,
        boolean isLowerBound,
        boolean isHeldOut,
        String source,
        double readFraction) {

    /** The type of the requests. */
    public enum Operation {
        WRITE,
        LINEARIZABLE,
        SERIALIZABLE,
        /** Writes and linearizable reads, in the ratio of {@link BenchmarkPoint#readFraction}. */
        MIXED
    }

    /** The members that the clients connect to. */
    public enum Target {
        LEADER,
        FOLLOWER,
        ALL
    }

    public BenchmarkPoint {
        checkArgument(members >= 1, "members=%s must be at least 1", members);
        checkArgument(members > 1 || target != Target.FOLLOWER, "target=follower must have at least 2 members");
        checkArgument(clients >= 1, "clients=%s must be at least 1", clients);
        checkArgument(valueBytes >= 0, "valueBytes=%s must be at least 0", valueBytes);
        checkArgument(throughput > 0 && Double.isFinite(throughput), "throughput=%s must be positive", throughput);
        checkArgument(latency == null || latency.compareTo(Duration.ZERO) > 0, "latency must be positive");
        checkArgument(
                operation == Operation.MIXED
                        ? readFraction > 0 && readFraction < 1
                        : readFraction == readFractionOf(operation),
                "readFraction=%s must match operation=%s",
                readFraction,
                operation);
    }

    /** Creates a point with only reads or only writes. */
    public BenchmarkPoint(
            int members,
            Operation operation,
            Target target,
            int clients,
            int valueBytes,
            double throughput,
            @Nullable Duration latency,
            boolean isLowerBound,
            boolean isHeldOut,
            String source) {
        this(
                members,
                operation,
                target,
                clients,
                valueBytes,
                throughput,
                latency,
                isLowerBound,
                isHeldOut,
                source,
                readFractionOf(operation));
    }

    BenchmarkPoint asLowerBound() {
        return new BenchmarkPoint(
                members,
                operation,
                target,
                clients,
                valueBytes,
                throughput,
                latency,
                true,
                isHeldOut,
                source,
                readFraction);
    }

    private static double readFractionOf(Operation operation) {
        return operation == Operation.WRITE ? 0 : 1;
    }
}
