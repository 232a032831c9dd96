package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.measure.Availability;
import dev.lockstep.measure.Availability.Outage;
import dev.lockstep.measure.SuccessTimeline;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.FaultImpact;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Attributes outages and throughput recovery to the faults of a run. */
final class FaultImpactAnalysis {

    private static final long MIN_AFTERMATH_NANOS = Duration.ofSeconds(10).toNanos();

    private final List<Outage> outages;
    private final SuccessTimeline successes;
    private final long startNanos;
    private final long stopNanos;

    /** An outage starts at the last success or an invocation, which can be up to one latency before its cause. */
    private final long leadNanos;

    /**
     * Creates the analysis for a workload that was active from {@code startNanos} to {@code stopNanos}, in a run that
     * ended at {@code endNanos}.
     */
    FaultImpactAnalysis(
            Availability availability, SuccessTimeline successes, long startNanos, long stopNanos, long endNanos) {
        this.outages = availability.outages(endNanos);
        this.leadNanos = availability.ordinaryLatencyNanos();
        this.successes = successes;
        this.startNanos = startNanos;
        this.stopNanos = stopNanos;
    }

    /** Returns the impact of each fault, in the order of the plan. */
    List<FaultImpact> of(FaultPlan plan, Cluster cluster) {
        ListMultimap<Long, Outage> following = outagesByFaultBegin(plan);
        return plan.faults().stream()
                .map(fault -> impact(fault, cluster, following.get(begin(fault))))
                .toList();
    }

    /** Returns the longest outage after any fault, including those that are too late to be part of its impact. */
    double longestOutageSeconds(FaultPlan plan) {
        return outagesByFaultBegin(plan).entries().stream()
                .mapToDouble(entry -> nanosAfter(entry.getKey(), entry.getValue()) / NANOS_PER_SECOND)
                .max()
                .orElse(0);
    }

    private ListMultimap<Long, Outage> outagesByFaultBegin(FaultPlan plan) {
        TreeSet<Long> begins = new TreeSet<>();
        plan.faults().forEach(fault -> begins.add(begin(fault)));
        ListMultimap<Long, Outage> following =
                MultimapBuilder.treeKeys().arrayListValues().build();
        for (Outage outage : outages) {
            Long cause = begins.floor(outage.fromNanos() + Math.min(leadNanos, outage.nanos() / 2));
            begins.subSet(cause == null ? 0 : cause, outage.untilNanos())
                    .forEach(begin -> following.put(begin, outage));
        }
        return following;
    }

    private FaultImpact impact(Fault fault, Cluster cluster, List<Outage> following) {
        long begin = begin(fault);
        Optional<Outage> longest = following.stream()
                .filter(outage -> isAttributable(outage, fault))
                .max(Comparator.comparingLong(outage -> nanosAfter(begin, outage)));
        long resumed = longest.map(Outage::resumedNanos).orElse(begin);
        Double recovery = successes.recoverySeconds(begin, resumed, startNanos, stopNanos);
        return new FaultImpact(
                fault.text(cluster),
                longest.map(outage -> nanosAfter(begin, outage)).orElse(0L) / NANOS_PER_SECOND,
                recovery,
                recovery == null && successes.isLost(begin, resumed, startNanos, stopNanos));
    }

    /** An outage that begins long after a fault has ended is not attributed to it, unless service never resumes. */
    private boolean isAttributable(Outage outage, Fault fault) {
        Duration window = fault.window();
        if (window == null || outage.resumedNanos() > stopNanos) {
            return true;
        }
        long sinceEndNanos = outage.fromNanos() - begin(fault) - window.toNanos();
        return sinceEndNanos <= Math.max(MIN_AFTERMATH_NANOS, window.toNanos());
    }

    private long begin(Fault fault) {
        return Math.max(startNanos, fault.at().toNanos());
    }

    private static long nanosAfter(long beginNanos, Outage outage) {
        return outage.untilNanos() - Math.max(beginNanos, outage.fromNanos());
    }
}
