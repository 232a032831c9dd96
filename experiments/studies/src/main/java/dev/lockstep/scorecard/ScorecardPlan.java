package dev.lockstep.scorecard;

import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Rate;
import java.util.Collections;
import java.util.List;

/**
 * What a scorecard compares, and under which conditions.
 *
 * @param contenders the columns, which differ only in protocol, options and possibly the number of nodes
 * @param load the workload of the run without faults; other runs use its operations
 * @param sizes the cluster sizes at which scaling is measured, ascending
 * @param isReal whether each protocol also runs on real threads
 * @param notes the parts of the environment that are not used as they are
 */
public record ScorecardPlan(
        List<Contender> contenders,
        OpenLoop load,
        Schedule schedule,
        Seeds seeds,
        List<Integer> sizes,
        boolean isReal,
        List<String> notes) {

    private static final double HIGHEST_FAULT_RATE = 100;
    /** Keeps the cost of a run independent of the timeouts that its length follows. */
    private static final double MOST_FAULT_OPERATIONS = 10_000;

    /** The offered load without faults, in operations per second. */
    public double rate() {
        return ((Rate.Steady) load.rate()).perSecond();
    }

    /** The clients of the runs that measure throughput and scaling: at least one per replica, in case each stays with one. */
    public int saturatingClients() {
        return contenders.stream()
                .mapToInt(contender -> Math.max(
                        contender.scenario().clients(), contender.scenario().nodes()))
                .reduce(Collections.max(sizes), Math::max);
    }

    /** The offered load under faults. A higher one would add little precision, because outages vary more between seeds. */
    public double faultRate() {
        return Math.min(Math.min(rate(), HIGHEST_FAULT_RATE), MOST_FAULT_OPERATIONS / schedule.loadSeconds());
    }

    /** Whether every protocol supports an operation; those that declare none are taken to support get and put. */
    boolean allSupport(OperationKind kind) {
        return contenders.stream()
                .allMatch(contender -> OperationKinds.supported(
                                Protocols.named(contender.name()),
                                contender.scenario().options(),
                                OpenLoop.defaults())
                        .contains(kind));
    }
}
