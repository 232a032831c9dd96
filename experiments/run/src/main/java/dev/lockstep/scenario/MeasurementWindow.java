package dev.lockstep.scenario;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.Quantities;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that latency, throughput, success and costs describe. It does not change the run or its checks,
 * except that a load which is still waiting for the cluster starts at {@code from}.
 *
 * @param from the time since the start of the run at which the window opens; null for the end of the start-up
 * @param until the time at which it closes; null for the end of the load
 */
public record MeasurementWindow(
        @Nullable Duration from, @Nullable Duration until) {
    /**
     * Validates the times.
     *
     * @throws IllegalArgumentException if the window is empty or reversed
     */
    public MeasurementWindow {
        if (from != null) {
            Quantities.requireNotNegative("from", from);
        }
        if (until != null) {
            Quantities.requireAbove("until", until, "from", from == null ? Duration.ZERO : from);
        }
    }

    /** Returns the window from the end of the start-up to the end of the load. */
    public static MeasurementWindow defaults() {
        return new MeasurementWindow(null, null);
    }

    /** Returns the periods of a workload that are in this window and between two times. */
    @Internal
    public LoadPeriods periods(Workload workload, Duration earliest, Duration latest) {
        return LoadPeriods.of(
                workload,
                from == null ? earliest : Comparators.max(from, earliest),
                until == null ? latest : Comparators.min(until, latest));
    }

    /** Returns the assignments, each as {@code path=value}, that do not set the window. */
    @Internal
    public static List<String> omittedFrom(List<String> assignments) {
        return assignments.stream()
                .filter(assignment -> !assignment.startsWith("window=") && !assignment.startsWith("window."))
                .toList();
    }
}
