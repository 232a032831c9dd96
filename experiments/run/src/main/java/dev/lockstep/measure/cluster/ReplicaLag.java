package dev.lockstep.measure.cluster;

import dev.lockstep.fault.ClusterHealth;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.HealTimer;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures replica lag and catch-up times in all groups of a run. */
@Internal
public final class ReplicaLag implements ClusterHealth {

    static final String MAX = "replicaLagMax";
    static final String CATCH_UP = "catchUpSecondsMax";
    static final String LAGGING = "laggingReplicasAtEnd";
    static final int INTERVALS = 200;

    private static final String UNREPORTED = "nothing was applied, or the protocol does not report it";

    public static final Metric MAX_METRIC = Metric.count(
                    MAX, "Most log entries (PBFT: batches) by which a member was behind the most advanced replica.")
            .lowerIsBetter()
            .acrossGroups(Metric.Aggregation.MAX)
            .absentWhen(UNREPORTED);
    public static final Metric CATCH_UP_METRIC = Metric.seconds(
                    CATCH_UP,
                    "Longest time that a member took to catch up after it restarted or joined, or a fault ended.")
            .lowerIsBetter()
            .acrossGroups(Metric.Aggregation.MAX)
            .absentWhen("no member had to catch up, or one was still behind at the end");
    public static final Metric LAGGING_METRIC = Metric.count(
                    LAGGING, "Members, running or not, that had not caught up when the run ended.")
            .lowerIsBetter()
            .absentWhen(UNREPORTED);

    /** More series than this make a chart unreadable. */
    private static final int MAX_SERIES = 8;

    record Sampling(long intervalNanos, boolean isPerReplica) {}

    private final Sampling sampling;
    private final List<GroupLag> groups;
    private final Measure measure;

    /**
     * Creates the observers of a run.
     *
     * @param isReadDuringRun whether faults may ask for the cluster's health, so that events must not arrive late
     */
    public ReplicaLag(GroupIds ids, Duration duration, boolean isReadDuringRun) {
        int size = ids.one().replicas();
        this.sampling = new Sampling(
                Math.max(1, duration.toNanos() / INTERVALS), ids.all().replicas() <= MAX_SERIES);
        this.groups = IntStream.range(0, ids.groups())
                .mapToObj(group -> new GroupLag(size, group * size, sampling, !isReadDuringRun))
                .toList();
        this.measure = ids.combined(
                List.copyOf(groups), List.of(MAX_METRIC, CATCH_UP_METRIC, LAGGING_METRIC, HealTimer.METRIC));
    }

    /** Returns the observer, which also reports the metrics. */
    public Measure measure() {
        return measure;
    }

    /** Returns the lag over time. Call this after the metrics have been reported. */
    public LagOverTime overTime() {
        Map<String, List<Long>> series = new LinkedHashMap<>();
        for (int group = 0; group < groups.size(); group++) {
            long[][] peaks = groups.get(group).peaks();
            for (int i = 0; i < peaks.length; i++) {
                String label = sampling.isPerReplica() ? "node " + (group * peaks.length + i) : "worst replica";
                series.merge(label, Arrays.stream(peaks[i]).boxed().toList(), ReplicaLag::highest);
            }
        }
        return new LagOverTime(sampling.intervalNanos() / 1e9, series);
    }

    private static List<Long> highest(List<Long> some, List<Long> others) {
        return IntStream.range(0, Math.min(some.size(), others.size()))
                .mapToObj(i -> Math.max(some.get(i), others.get(i)))
                .toList();
    }

    @Override
    public void mark() {
        groups.forEach(GroupLag::mark);
    }

    @Override
    public @Nullable String whyUnhealthy() {
        return groups.stream()
                .map(GroupLag::whyUnhealthy)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
