package dev.lockstep.scorecard;

import dev.lockstep.protocol.OperationKind;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Rate;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The protocols that a scorecard compares, and the conditions of the comparison.
 *
 * @param contenders the columns, which differ only in protocol, options and possibly the number of nodes
 * @param load the workload of the fault-free run; other runs use its operation mix
 * @param fullRate the rate of the load, unless that was lowered for a large cluster
 * @param sizes the cluster sizes at which scaling is measured, in ascending order
 * @param hasOwnSizes whether the user chose the sizes
 * @param hasAllRows whether to measure the costly rows that the summary omits: scaling, and the leader crash under load
 * @param isReal whether each protocol also runs on real threads
 * @param notes the parts of the environment that are ignored or adapted
 */
public record ScorecardPlan(
        List<Contender> contenders,
        OpenLoop load,
        double fullRate,
        Schedule schedule,
        Seeds seeds,
        List<Integer> sizes,
        boolean hasOwnSizes,
        boolean hasAllRows,
        boolean isReal,
        List<String> notes) {

    private static final double HIGHEST_FAULT_RATE = 100;
    /** Bounds the cost of a run, whose length grows with the protocols' timeouts. */
    private static final double MAX_FAULT_OPERATIONS = 10_000;

    /** In a cluster of this size, a protocol with all-to-all phases sends about 500 messages per operation. */
    private static final int LARGEST_SMALL_CLUSTER = 16;

    /**
     * Returns whether a cluster is so large that an unbatched operation can cost thousands of messages. Operations
     * whose timing is not measured are then invoked in bursts.
     */
    boolean isLarge(Scenario cluster) {
        // all columns get the same workload
        return cluster.nodes() > LARGEST_SMALL_CLUSTER
                || contenders.stream()
                        .anyMatch(contender -> contender.scenario().nodes() > LARGEST_SMALL_CLUSTER);
    }

    /** Returns the cell by which a {@link RunLog} names each column. */
    public List<Cell> cells() {
        return IntStream.range(0, contenders.size())
                .mapToObj(column -> RunLog.labelled(
                        column,
                        contenders.get(column).name(),
                        contenders.get(column).scenario()))
                .toList();
    }

    /** Returns the sizes at which scaling is measured, or none. The others still set the load and the clients, so that no other row depends on it. */
    public List<Integer> measuredSizes() {
        return hasAllRows ? sizes : List.of();
    }

    /** Returns whether a seed also measures the leader crash under load. */
    boolean crashesUnderLoad(long seed) {
        return hasAllRows && seed == seeds.at(0);
    }

    /** Returns the offered load without faults, in operations per second. */
    public double rate() {
        return ((Rate.Steady) load.rate()).perSecond();
    }

    /**
     * Returns the number of clients for throughput and scaling runs. There is at least one per replica, in case each
     * client sticks to a single replica.
     */
    public int saturatingClients() {
        return contenders.stream()
                .mapToInt(contender -> Math.max(
                        contender.scenario().clients(), contender.scenario().nodes()))
                .reduce(Collections.max(sizes), Math::max);
    }

    /**
     * Returns the highest rate that one column gets. Stale reads and lost writes grow with the load, so a protocol must not
     * appear to have none because another is expensive to simulate.
     */
    public double ownRate(Contender contender) {
        return Math.max(
                rate(), Math.min(fullRate, DefaultRate.of(contender.scenario()).perSecond()));
    }

    /** Returns whether a column's fault runs have less than their usual load because of its rate. */
    public boolean hasLightFaultLoad(Contender contender) {
        return ownRate(contender) < HIGHEST_FAULT_RATE;
    }

    /**
     * Returns the offered load of a column under faults. A higher load would add little precision, because the variation of outages
     * between seeds dominates.
     */
    public double faultRate(Contender contender) {
        return Math.min(
                Math.min(ownRate(contender), HIGHEST_FAULT_RATE), MAX_FAULT_OPERATIONS / schedule.loadSeconds());
    }

    /**
     * Returns whether every protocol supports an operation. Protocols that declare none are assumed to support get and
     * put.
     */
    boolean allSupport(OperationKind kind) {
        return contenders.stream()
                .allMatch(contender -> OperationKinds.supported(
                                Protocols.named(contender.scenario().protocol()),
                                contender.scenario().options(),
                                OpenLoop.defaults())
                        .contains(kind));
    }
}
