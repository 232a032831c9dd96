package dev.lockstep.measure.recording;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.NameOrder;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Measure;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The metrics reported at the end of a run.
 *
 * @param values the metric values, by name
 * @param failure the failure of the first {@link Measure} that threw an exception, or null
 */
@Internal
public record ReportedMetrics(
        SortedMap<String, Number> values, @Nullable InvariantViolation failure) {

    public static ReportedMetrics of(List<Measure> measures, long endNanos) {
        SortedMap<String, Number> values = new TreeMap<>(NameOrder.INSTANCE);
        InvariantViolation failure = null;
        for (Measure measure : measures) {
            try {
                measure.report(endNanos, values::put);
            } catch (Throwable thrown) {
                failure = failure != null ? failure : FailedCode.ofObserver(measure, thrown);
            }
        }
        values.values().removeIf(value -> Double.isNaN(value.doubleValue()));
        if (!values.containsKey(Availability.FRACTION)) {
            forwardDowntimeNames(values);
        }
        return new ReportedMetrics(values, failure);
    }

    /**
     * Reports leaderless time under the downtime names in runs without clients, which have no availability.
     */
    private static void forwardDowntimeNames(SortedMap<String, Number> values) {
        values.computeIfAbsent(Availability.LONGEST, name -> values.get("longestLeaderlessSeconds"));
        for (String suffix : List.of("", "P50", "P95")) {
            values.computeIfAbsent(Availability.DOWNTIME + suffix, name -> values.get("leaderlessSeconds" + suffix));
        }
    }
}
