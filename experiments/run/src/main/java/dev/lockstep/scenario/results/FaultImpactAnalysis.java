package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.measure.availability.Interruption;
import dev.lockstep.measure.availability.SuccessTimeline;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.faults.FaultEnds;
import dev.lockstep.workload.Peak;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the impact of each fault: the longest interruption between its start and the next fault, and the recovery of throughput. */
final class FaultImpactAnalysis {

    private final Availability availability;
    private final FaultPlan plan;
    private final FaultEnds ends;
    private final NavigableSet<Long> peaksNanos = new TreeSet<>();
    private final boolean isLastFaultUndecided;
    private final List<Interruption> interruptions;
    private final SuccessTimeline successes;
    private final long startNanos;
    private final long stopNanos;

    /** The start of the load, or of an outage for which the load was held back. */
    private final long earliestNanos;

    private final NavigableSet<Long> beginsNanos = new TreeSet<>();

    /**
     * Creates the analysis for a workload that was active from {@code startNanos} to {@code stopNanos}, in a run that
     * ended at {@code endNanos}.
     */
    FaultImpactAnalysis(
            Availability availability,
            SuccessTimeline successes,
            FaultPlan plan,
            List<Peak> peaks,
            long startNanos,
            long stopNanos,
            long endNanos) {
        this.availability = availability;
        this.plan = plan;
        this.ends = new FaultEnds(plan);
        peaks.forEach(peak -> peaksNanos.add(peak.fromNanos()));
        this.isLastFaultUndecided = availability.isLastFaultUndecided(endNanos);
        this.interruptions = availability.interruptions(endNanos);
        this.successes = successes;
        this.startNanos = startNanos;
        this.stopNanos = stopNanos;
        this.earliestNanos = interruptions.isEmpty()
                ? startNanos
                : Math.min(startNanos, interruptions.get(0).fromNanos());
        plan.faults().forEach(fault -> beginsNanos.add(begin(fault)));
    }

    /** Returns the impact of each fault, in the order of the plan. */
    List<FaultImpact> impacts(Cluster cluster) {
        ListMultimap<Long, Interruption> parts = partsByFaultBegin();
        long lastBegin = plan.faults().stream()
                .filter(fault -> FaultType.of(fault).scope() != FaultType.Scope.PLAN)
                .mapToLong(this::begin)
                .max()
                .orElse(0);
        return plan.faults().stream()
                .map(fault -> impact(
                        fault,
                        cluster,
                        beforeNextPeak(fault, parts.get(begin(fault))),
                        isLastFaultUndecided && begin(fault) == lastBegin))
                .toList();
    }

    /** Returns the longest interruption in the observed period after the first fault. Later faults do not divide it. */
    Number longestOutageSeconds() {
        long longestNanos = 0;
        boolean isOpen = isLastFaultUndecided;
        for (Interruption interruption : interruptions) {
            long fromNanos = Math.max(beginsNanos.first(), interruption.fromNanos());
            long nanos = availability.period().overlapNanos(fromNanos, interruption.untilNanos());
            longestNanos = Math.max(longestNanos, nanos);
            isOpen |= nanos > 0 && availability.isTruncated(interruption);
        }
        return LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND);
    }

    /** Divides the interruptions at the start of each fault. */
    private ListMultimap<Long, Interruption> partsByFaultBegin() {
        ListMultimap<Long, Interruption> parts =
                MultimapBuilder.treeKeys().arrayListValues().build();
        for (Interruption whole : interruptions) {
            long first = Objects.requireNonNullElse(beginsNanos.floor(whole.fromNanos()), 0L);
            for (long begin : beginsNanos.subSet(first, whole.untilNanos())) {
                long from = Math.max(begin, whole.fromNanos());
                long next = Objects.requireNonNullElse(beginsNanos.higher(begin), ObservedPeriod.NEVER);
                // a wait begins at the last success, shortly before the fault that causes it
                if (next >= whole.untilNanos() || next - from > availability.thresholdNanos()) {
                    long until = Math.min(next, whole.untilNanos());
                    parts.put(begin, new Interruption(whole.group(), from, until, whole.resumedNanos()));
                }
            }
        }
        return parts;
    }

    /** A load peak that begins after a fault has ended is a disturbance of its own. */
    private List<Interruption> beforeNextPeak(Fault fault, List<Interruption> parts) {
        Duration end = ends.of(fault);
        Long peakNanos = end == null ? null : peaksNanos.ceiling(end.toNanos());
        return parts.stream()
                .filter(part -> peakNanos == null || part.fromNanos() < peakNanos)
                .toList();
    }

    private FaultImpact impact(Fault fault, Cluster cluster, List<Interruption> parts, boolean isUndecided) {
        long begin = Math.max(startNanos, begin(fault));
        Optional<Interruption> longest = parts.stream().max(Comparator.comparingLong(Interruption::nanos));
        boolean isOpen = parts.stream().anyMatch(Interruption::isOpen);
        long resumed = isOpen
                ? ObservedPeriod.NEVER
                : Math.max(begin, longest.map(Interruption::resumedNanos).orElse(begin));
        Double recovery = successes.recoverySeconds(begin, resumed, startNanos, stopNanos);
        return new FaultImpact(
                fault.text(cluster),
                longest.map(Interruption::nanos).orElse(0L) / NANOS_PER_SECOND,
                recovery,
                recovery == null && successes.isConclusive(begin, resumed, startNanos, stopNanos),
                isOpen || isUndecided);
    }

    private long begin(Fault fault) {
        return Math.max(earliestNanos, fault.at().toNanos());
    }
}
