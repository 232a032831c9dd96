package dev.lockstep.results;

import dev.lockstep.data.DurationText;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Names the deadline under a table with availability, which is 0 for a healthy cluster whose latency exceeds it. */
public final class DeadlineText {

    /** The field of a scenario. */
    static final String FIELD = "deadline";

    private DeadlineText() {}

    /** Returns a phrase such as {@code 200ms or 1s} for ascending deadlines; empty if there are none. */
    public static String of(List<Duration> deadlines) {
        List<String> all = deadlines.stream().map(DurationText::format).toList();
        return all.size() <= 2 ? String.join(" or ", all) : all.get(0) + " to " + all.getLast();
    }

    /** Returns the line for a table with these metrics, or none if it has no availability or the deadline is unknown. */
    public static List<String> legend(Collection<String> metrics, String deadline) {
        return deadline.isEmpty() || metrics.stream().noneMatch(DeadlineText::isAvailability)
                ? List.of()
                : List.of("availability counts the requests that succeeded within the deadline of " + deadline);
    }

    /** Returns the line for some metrics of a table. */
    public static List<String> legend(Frame table, List<Metric> metrics) {
        return legend(
                metrics.stream().map(Metric::name).toList(), table.shared().getOrDefault(FIELD, ""));
    }

    private static boolean isAvailability(String metric) {
        return (metric.equals(Availability.FRACTION) || metric.endsWith("Availability"))
                && MetricRegistry.common().find(metric).isPresent();
    }
}
