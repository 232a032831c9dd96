package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.measure.Availability;
import dev.lockstep.measure.Availability.Outage;
import dev.lockstep.measure.OutageCauses;
import dev.lockstep.measure.SuccessTimeline;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.FaultImpact;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Attributes outages and throughput recovery to the faults of a run. */
final class FaultImpactAnalysis {

    private static final long MIN_AFTERMATH_NANOS = Duration.ofSeconds(10).toNanos();

    private final Availability availability;
    private final boolean isLastFaultUndecided;
    private final long thresholdNanos;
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
        this.availability = availability;
        this.isLastFaultUndecided = availability.isLastFaultUndecided(endNanos);
        this.thresholdNanos = availability.thresholdNanos();
        this.outages = availability.outages(endNanos);
        this.leadNanos = availability.ordinaryLatencyNanos();
        this.successes = successes;
        this.startNanos = startNanos;
        this.stopNanos = stopNanos;
    }

    /** Returns the impact of each fault, in the order of the plan. */
    List<FaultImpact> of(FaultPlan plan, Cluster cluster) {
        ListMultimap<Long, Outage> following = outagesByFaultBegin(plan);
        long lastBegin = plan.faults().stream()
                .filter(fault -> FaultType.of(fault).scope() != FaultType.Scope.PLAN)
                .mapToLong(this::begin)
                .max()
                .orElse(0);
        return plan.faults().stream()
                .map(fault -> impact(
                        fault, cluster, following.get(begin(fault)), isLastFaultUndecided && begin(fault) == lastBegin))
                .toList();
    }

    /** Returns the longest outage in the observed period after any fault, including those that are not attributed to it. */
    Number longestOutageSeconds(FaultPlan plan) {
        long longestNanos = 0;
        boolean isOpen = isLastFaultUndecided;
        for (Map.Entry<Long, Outage> entry : outagesByFaultBegin(plan).entries()) {
            Outage outage = entry.getValue();
            long nanos = availability
                    .period()
                    .overlapNanos(Math.max(entry.getKey(), outage.fromNanos()), outage.untilNanos());
            longestNanos = Math.max(longestNanos, nanos);
            isOpen |= nanos > 0 && availability.isTruncated(outage);
        }
        return LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND);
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

    private FaultImpact impact(Fault fault, Cluster cluster, List<Outage> following, boolean isUndecided) {
        long begin = begin(fault);
        Optional<Outage> longest = following.stream()
                .filter(outage -> isAttributable(outage, fault))
                .max(Comparator.comparingLong(outage -> nanosAfter(begin, outage)));
        boolean isOpen = following.stream().anyMatch(availability::isOpen);
        long resumed =
                isOpen ? Availability.NEVER : longest.map(Outage::resumedNanos).orElse(begin);
        Double recovery = successes.recoverySeconds(begin, resumed, startNanos, stopNanos);
        return new FaultImpact(
                fault.text(cluster),
                longest.map(outage -> nanosAfter(begin, outage)).orElse(0L) / NANOS_PER_SECOND,
                recovery,
                recovery == null && successes.isLost(begin, resumed, startNanos, stopNanos),
                isOpen || isUndecided);
    }

    /** An outage that begins after service has continued under a fault must differ from the run's background delays. */
    private boolean isAttributable(Outage outage, Fault fault) {
        if (outage.resumedNanos() == Availability.NEVER) {
            return availability.isOpen(outage);
        }
        OutageCauses causes = availability.causes();
        boolean isImmediate = outage.servedNanos() <= begin(fault) + thresholdNanos;
        return isBeforeEndOfAftermath(outage, fault)
                && (isImmediate
                        || causes.standsOut(outage)
                        || (degradesServiceAt(outage.fromNanos(), fault) && causes.exceedsHealthyWaits(outage)));
    }

    /** Returns whether a fault is active, and can delay any request instead of only those at its start and end. */
    private boolean degradesServiceAt(long timeNanos, Fault fault) {
        Duration window = fault.window();
        FaultType type = FaultType.of(fault);
        return switch (type.category()) {
            case CRASHES, PAUSES, CUTS, CLOCKS -> false;
            case SLOWNESS, DEGRADATION, FILTERS, ATTACKS, OTHER ->
                type.nodeState() != FaultType.NodeState.DOWN
                        && type.end() != FaultType.End.INSTANT
                        && (window == null || timeNanos - fault.at().toNanos() <= window.toNanos());
        };
    }

    /** An outage that begins long after a fault has ended is not attributed to it, unless it outlasts the load. */
    private boolean isBeforeEndOfAftermath(Outage outage, Fault fault) {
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
