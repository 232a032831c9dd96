package dev.lockstep.metric;

import dev.lockstep.measure.cluster.LeaderMeasure;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MachineUse;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The metrics of shared machines and of the groups on them. */
@Internal
public final class MachineMetrics {

    public static final String CPU_IMBALANCE = "cpuImbalance";
    public static final String LEADER_IMBALANCE = "leaderImbalance";
    public static final String LOAD_IMBALANCE = "loadImbalance";

    private static final String REPLICA_CPU = "replicaCpuMaxShare";
    private static final String LEADERS_MAX = "machineLeadersMax";
    private static final String LOAD_MAX = "machineLoadMax";

    private static final String NO_GROUPS = "there are neither groups nor machines, or no leader role";

    static final List<Metric> ALL = List.of(
            Metric.fraction(REPLICA_CPU, "Fraction of one core that the busiest replica on any shared machine used.")
                    .lowerIsBetter()
                    .absentWhen("there are no machines, or utilization was not measured")
                    .revised(1),
            Metric.count(LEADERS_MAX, "Most leaders on one machine at the end of the run.")
                    .lowerIsBetter()
                    .absentWhen("there are no machines, or no leader role"),
            Metric.of(
                            LOAD_MAX,
                            Metric.Unit.PER_SECOND,
                            "Most operations per second that the leaders on one machine served.")
                    .neutral()
                    .absentWhen("there are no machines, no leader role or no clients")
                    .revised(1),
            Metric.number(CPU_IMBALANCE, "CPU utilization of the busiest machine divided by the mean; 1 is even.")
                    .lowerIsBetter()
                    .absentWhen("there are no machines, or no CPU time was measured")
                    .revised(1),
            Metric.number(LEADER_IMBALANCE, "Most leaders on one machine at the end divided by the mean; 1 is even.")
                    .lowerIsBetter()
                    .absentWhen("there are no machines, or no leaders at the end"),
            Metric.number(LOAD_IMBALANCE, "Load of the busiest machine's leaders divided by the mean; 1 is even.")
                    .lowerIsBetter()
                    .absentWhen("there are no machines, or no leader served an operation"),
            Metric.count(LeaderMeasure.UNAVAILABLE_MAX, "Most groups at once without a leader that reaches a quorum.")
                    .lowerIsBetter()
                    .absentWhen(NO_GROUPS)
                    .revised(1),
            Metric.seconds(
                            LeaderMeasure.UNAVAILABLE_SECONDS,
                            "Time without a leader that reaches a quorum, summed over the groups.")
                    .lowerIsBetter()
                    .absentWhen(NO_GROUPS)
                    .revised(1));

    private MachineMetrics() {}

    /** Returns the metrics that derive from the machines, including the utilization of the busiest. */
    public static Map<String, Number> of(List<MachineUse> machines) {
        Map<String, Number> values = new LinkedHashMap<>();
        put(values, statistics(machines, MachineUse::cpu), "cpuMaxShare", CPU_IMBALANCE);
        put(values, statistics(machines, MachineUse::networkCard), "networkCardMaxShare", null);
        put(values, statistics(machines, MachineUse::disk), "diskMaxShare", null);
        put(values, statistics(machines, MachineUse::busiestReplicaCpu), REPLICA_CPU, null);
        put(values, statistics(machines, MachineUse::leaders), LEADERS_MAX, LEADER_IMBALANCE);
        put(values, statistics(machines, MachineUse::operationsPerSecond), LOAD_MAX, LOAD_IMBALANCE);
        values.computeIfPresent(LEADERS_MAX, (name, count) -> count.longValue());
        return values;
    }

    private static DoubleSummaryStatistics statistics(
            List<MachineUse> machines, Function<MachineUse, @Nullable Number> value) {
        return machines.stream()
                .map(value)
                .filter(Objects::nonNull)
                .mapToDouble(Number::doubleValue)
                .summaryStatistics();
    }

    private static void put(
            Map<String, Number> values, DoubleSummaryStatistics machines, String max, @Nullable String imbalance) {
        if (machines.getCount() > 0) {
            values.put(max, machines.getMax());
        }
        if (imbalance != null && machines.getSum() > 0) {
            values.put(imbalance, machines.getMax() / machines.getAverage());
        }
    }
}
