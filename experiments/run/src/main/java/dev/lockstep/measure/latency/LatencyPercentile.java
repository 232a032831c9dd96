package dev.lockstep.measure.latency;

import dev.lockstep.measure.WindowRequests;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A percentile of latency that is no {@link LatencyStatistic}, and is therefore computed only on request. In its metric's name the
 * first two digits are the integer part: {@code latencyP995Millis} is {@code latency.p99.5}, and {@code latencyP05Millis} is
 * {@code latency.p5}.
 *
 * @param access null for all requests
 * @param percent above 0 and below 100, without trailing zeros
 */
@Internal
public record LatencyPercentile(@Nullable Access access, BigDecimal percent) {

    /** Describes the valid names, for error messages. */
    public static final String RANGE = "a percentile must be above 0 and below 100, with at most six decimals";

    private static final Pattern ALIAS =
            Pattern.compile("(?:(read|write)\\.)?latency\\.p0*(\\d{1,2})(?:\\.(\\d{1,6})0*)?");
    private static final Pattern NAME = Pattern.compile("(?:(read|write)L|l)atencyP(\\d\\d)(\\d{0,5}[1-9])?Millis");

    /** Parses an alias such as {@code read.latency.p99.5}, or a metric's name. The result is empty for a fixed percentile. */
    public static Optional<LatencyPercentile> named(String name) {
        if (!name.contains("atency")) {
            return Optional.empty();
        }
        Matcher form = (name.endsWith("Millis") ? NAME : ALIAS).matcher(name);
        if (!form.matches()) {
            return Optional.empty();
        }
        BigDecimal percent =
                new BigDecimal(form.group(2) + (form.group(3) == null ? "" : "." + form.group(3))).stripTrailingZeros();
        String ofAll = new LatencyPercentile(null, percent).name();
        if (percent.signum() == 0
                || Stream.of(LatencyStatistic.values())
                        .anyMatch(fixed -> fixed.metric().equals(ofAll))) {
            return Optional.empty();
        }
        Access access = form.group(1) == null ? null : form.group(1).equals("read") ? Access.READ : Access.WRITE;
        return Optional.of(new LatencyPercentile(access, percent));
    }

    /** Returns the percentile that a metric is. The result is empty for a user's metric that only has such a name. */
    public static Optional<LatencyPercentile> of(Metric metric) {
        return named(metric.name())
                .filter(percentile -> percentile.metric().definition().equals(metric.definition()));
    }

    public String name() {
        String digits = (percent.compareTo(BigDecimal.TEN) < 0 ? "0" : "")
                + percent.toPlainString().replace(".", "");
        return (access == null ? "latency" : access.word() + "Latency") + "P" + digits + "Millis";
    }

    public String alias() {
        return (access == null ? "" : access.word() + ".") + "latency.p" + percent.toPlainString();
    }

    /** Returns a label such as {@code p99.5 read latency}. */
    public String label() {
        return "p" + percent.toPlainString() + (access == null ? "" : " " + access.word()) + " latency";
    }

    public Metric metric() {
        String noun = access == null ? "request" : access.word();
        return Metric.millis(
                        name(), "Time within which " + percent.toPlainString() + " % of the " + noun + "s succeeded.")
                .lowerIsBetter()
                .absentWhen("no " + noun + " ended or became overdue, or an earlier release stored the run")
                .alsoNamed(alias());
    }

    /** Returns the value in milliseconds, which may be a lower bound. It is empty if it is absent. */
    public Optional<Number> valueIn(WindowRequests requests) {
        return StoredLatencies.read(requests).flatMap(this::valueIn);
    }

    public Optional<Number> valueIn(Map<Access, CensoredLatency> latencies) {
        return select(latencies).percentileMillis(percent.doubleValue());
    }

    /** Returns how many milliseconds the value could jump with a few more or fewer slow requests, if that is a cliff. */
    public OptionalDouble cliffIn(WindowRequests requests) {
        return StoredLatencies.read(requests)
                .map(latencies -> LatencyCliffs.at(percent.doubleValue(), select(latencies)))
                .orElse(OptionalDouble.empty());
    }

    /** Returns the budget of an upper bound on this percentile, for at most {@code count} requests. */
    public Optional<ErrorBudget> budget(double boundMillis, long count) {
        return access == null
                ? Optional.of(LatencyStatistic.budget(percent.doubleValue(), boundMillis, count))
                : Optional.empty();
    }

    private CensoredLatency select(Map<Access, CensoredLatency> latencies) {
        return access == null
                ? CensoredLatency.merged(latencies.values())
                : Objects.requireNonNull(latencies.get(access));
    }
}
