package dev.lockstep.calibration.input;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the measurements of all files, and checks each point against Little's law: in a closed loop, throughput
 * times mean latency equals the number of clients.
 */
final class MeasurementCollector {

    // Limits on the requests in flight per client. Rounding and short runs give 0.7 to 1.15 in published results.
    static final double CLIENT_LIMITED = 0.5;
    private static final double DOUBTFUL = 1.3;
    private static final double IMPOSSIBLE = 2;

    private static final double MAX_FAILED_FRACTION = 0.01;
    private static final Duration MIN_FSYNC = Duration.ofNanos(5_000);

    private final List<BenchmarkPoint> points = new ArrayList<>();
    private final List<Duration> roundTrips = new ArrayList<>();
    private final List<Duration> fsyncs = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Adds a point, as a lower bound if its clients were mostly idle. Rejects an impossible one. */
    void add(BenchmarkPoint point) {
        Duration latency = point.latency();
        if (latency == null) {
            points.add(point);
            return;
        }
        double inFlight = point.throughput() * latency.toNanos() / 1e9;
        double perClient = inFlight / point.clients();
        String finding = "throughput times latency is " + rounded(inFlight) + " requests in flight for clients="
                + point.clients();
        if (perClient > IMPOSSIBLE) {
            throw new InvalidInputException(point.source() + ": " + finding
                    + ", which is impossible; check the units and the number of clients");
        } else if (perClient > DOUBTFUL) {
            warn(point.source(), finding + "; check that the latency is the mean");
        }
        boolean isClientLimited = perClient < CLIENT_LIMITED && !point.isLowerBound();
        if (isClientLimited) {
            warn(
                    point.source(),
                    finding
                            + ", so the benchmark client was the limit, or a unit is wrong; the throughput is only a lower bound");
        }
        points.add(isClientLimited ? point.asLowerBound() : point);
    }

    void addRoundTrip(Duration mean) {
        roundTrips.add(mean);
    }

    void addFsync(String source, Duration mean) {
        if (mean.compareTo(MIN_FSYNC) < 0) {
            warn(
                    source,
                    "not used, because a sync of " + DurationText.format(mean)
                            + " did not wait for a disk; use --ioengine=sync without --direct, on the disk of the log");
        } else {
            fsyncs.add(mean);
        }
    }

    void warn(String source, String message) {
        warnings.add(source + ": " + message);
    }

    /** Returns whether a run had few enough failed requests to be used. Warns of any. */
    boolean acceptsFailures(String source, double failures, double requests) {
        boolean isAccepted = failures <= MAX_FAILED_FRACTION * requests;
        if (failures > 0) {
            warn(
                    source,
                    (isAccepted ? "" : "not used, because ") + (long) failures + " of " + (long) requests
                            + " requests failed");
        }
        return isAccepted;
    }

    /** Returns whether a rate limit, 0 for none, may have capped the throughput, and warns if so. */
    boolean checkRateLimit(String source, double throughput, int limit) {
        // Limiters fall well short of high rates, because they oversleep.
        boolean isLimited = limit > 0 && throughput > limit / 2.0;
        if (isLimited) {
            warn(source, "the rate was limited to " + limit + "/s, so the throughput is only a lower bound");
        }
        return isLimited;
    }

    int size() {
        return points.size() + roundTrips.size() + fsyncs.size();
    }

    Measurements measurements() {
        if (size() == 0 && !warnings.isEmpty()) {
            throw new InvalidInputException(String.join("; ", warnings));
        }
        Duration roundTrip = mean("ping", roundTrips);
        Duration fsync = mean("fio", fsyncs);
        return new Measurements(points, roundTrip, fsync, List.copyOf(warnings));
    }

    private @Nullable Duration mean(String tool, List<Duration> results) {
        if (results.size() > 1) {
            warn(
                    tool,
                    "using the mean of " + results.size() + " results, which range from "
                            + DurationText.format(Collections.min(results)) + " to "
                            + DurationText.format(Collections.max(results)));
        }
        return results.isEmpty()
                ? null
                : results.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(results.size());
    }

    private static String rounded(double value) {
        return BigDecimal.valueOf(Math.min(value, Long.MAX_VALUE))
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }
}
