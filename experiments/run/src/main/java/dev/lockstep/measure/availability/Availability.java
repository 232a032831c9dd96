package dev.lockstep.measure.availability;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import com.google.common.base.CaseFormat;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.Startup;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Client-observed availability, for any protocol and host. The definitions are in {@code docs/reference/availability.md}.
 * {@link RequestAvailability} counts the requests, {@link Waits} finds the interruptions, and this class reports both.
 *
 * <p>A short wait at the end of a run is open only if the faults may have stopped the group. With a leader, that is so if
 * the leader has changed, or was down or disconnected from a quorum or from all clients. If any replica serves alone, it is
 * so if no client reached a replica. For other protocols, a node that was down or a link that was cut suffices. A Byzantine
 * fault or {@code dropMessages} may stop any protocol.
 */
@Internal
public final class Availability implements Measure {

    /** The fraction of requests that succeeded within the deadline. */
    public static final String FRACTION = "availability";

    /** The availability of read-only requests. */
    public static final String READS = "readAvailability";

    /** The availability of all other requests. */
    public static final String WRITES = "writeAvailability";

    /** The lowest availability of any client. */
    public static final String WORST_CLIENT = "worstClientAvailability";

    /** The kinds of operation that have {@link #ofKind their own metric}. */
    public static final List<String> KINDS = List.of("get", "put", "append", "compare-and-set", "delete");

    /** The longest wait of any client. */
    public static final String LONGEST_UNSERVED = "longestUnservedSeconds";

    /** The longest wait of any group for a successful write. */
    public static final String LONGEST_WITHOUT_WRITE = "longestWithoutWriteSeconds";

    /** The longest {@link Startup} of any group. */
    public static final String STARTUP = "startupSeconds";

    /** The {@link Deadline}. */
    public static final String DEADLINE = "deadlineSeconds";

    /** The number of requests that were still pending at the end and had missed the deadline. */
    public static final String OVERDUE = "operationsOverdue";

    /** The total length of the interruptions of the worst group. */
    public static final String DOWNTIME = "downtimeSeconds";

    /** The length of the longest interruption of any group. */
    public static final String LONGEST = "longestDowntimeSeconds";

    /** The number of outages across all groups. */
    public static final String OUTAGES = "outages";

    /** The number of interruptions across all groups. */
    public static final String INTERRUPTIONS = "interruptions";

    /** The {@linkplain WaitLimits#thresholdNanos threshold} of an interruption. */
    public static final String THRESHOLD = "outageThresholdSeconds";

    /** Interruptions that are closer than this are one outage, as when clients fail over one by one. */
    private static final long OUTAGE_GAP_NANOS = ONE_SECOND_NANOS;

    private final ClientMeasure source;
    private final Deadline deadline;
    private final WaitLimits limits;
    private final ObservedPeriod period;
    private final Waits waits;
    private final RequestAvailability requests;

    /**
     * Creates the observer for one run.
     *
     * @param source observes the operations, and determines the groups and the end of the warm-up
     */
    public Availability(
            ClientMeasure source,
            Disturbances disturbances,
            Workload workload,
            WaitLimits limits,
            Deadline deadline,
            ObservedPeriod period) {
        this.source = source;
        this.deadline = deadline;
        this.limits = limits;
        this.period = period;
        this.waits = new Waits(source, limits, disturbances, period);
        this.requests = new RequestAvailability(source, waits, limits, deadline, new ThinkTimes(workload), period);
        source.tracker().addListener(waits);
        source.tracker().addListener(requests);
    }

    /**
     * Returns the name of the availability metric for one of the {@link #KINDS}, such as
     * {@code compareAndSetAvailability}.
     */
    public static String ofKind(String kind) {
        return CaseFormat.LOWER_HYPHEN.to(CaseFormat.LOWER_CAMEL, kind + "-availability");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of();
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        // Operations come from the tracker.
    }

    public long thresholdNanos() {
        return limits.thresholdNanos();
    }

    public ObservedPeriod period() {
        return period;
    }

    /** Returns the interruptions of all groups in a whole run that ended at {@code endNanos}, sorted by start time. */
    public List<Interruption> interruptions(long endNanos) {
        return waits.interruptions(endNanos);
    }

    /** Returns whether an interruption that overlaps the observed period may extend beyond it. */
    public boolean isTruncated(Interruption interruption) {
        return interruption.isOpen() || period.endsDuring(interruption.fromNanos(), interruption.untilNanos());
    }

    /** Returns whether the run ended before a request could show the effect of a fault that may have stopped a group. */
    public boolean isLastFaultUndecided(long endNanos) {
        return waits.isLastFaultUndecided(endNanos);
    }

    /** Returns the seconds of the longest wait in which writes alone were down, possibly as a {@link LowerBound}. */
    public Optional<Number> longestWriteOutage(long endNanos) {
        return waits.longestWriteOutage(endNanos).seconds();
    }

    Waits waits() {
        return waits;
    }

    @Override
    public void report(long endNanos, Report report) {
        Startup startup = source.bounds().startup();
        List<Interruption> interruptions = interruptions(endNanos);
        boolean wasUnderLoad = waits.nowNanos() >= Math.max(startup.firstInvokedNanos(), source.fromNanos());
        if ((!wasUnderLoad && interruptions.isEmpty()) || endNanos < period.fromNanos()) {
            return;
        }
        requests.report(endNanos, report);
        report.put(DEADLINE, deadline.nanos() / NANOS_PER_SECOND);
        startup.longestNanos().ifPresent(nanos -> report.put(STARTUP, nanos / NANOS_PER_SECOND));
        report.put(LONGEST_UNSERVED, waits.longestOfClient(endNanos).seconds().orElse(0.0));
        waits.longestForWrite(endNanos).seconds().ifPresent(seconds -> report.put(LONGEST_WITHOUT_WRITE, seconds));
        List<Interruption> observed =
                interruptions.stream().filter(each -> observedNanos(each) > 0).toList();
        boolean isUndecided = isLastFaultUndecided(endNanos);
        reportDowntime(observed, isUndecided, report);
        reportOutages(observed, isUndecided, report);
    }

    private long observedNanos(Interruption interruption) {
        return period.overlapNanos(interruption.fromNanos(), interruption.untilNanos());
    }

    private void reportDowntime(List<Interruption> interruptions, boolean isUndecided, Report report) {
        long[] downNanos = new long[source.tracker().groups()];
        LongestWait longest = new LongestWait();
        longest.add(0, isUndecided);
        boolean isTotalOpen = isUndecided;
        for (Interruption each : interruptions) {
            downNanos[each.group()] += observedNanos(each);
            longest.add(observedNanos(each), isTruncated(each));
            // the total within a window is exact, even if an interruption continues after it
            isTotalOpen |= each.isOpen() && !period.endsDuring(each.fromNanos(), each.untilNanos());
        }
        report.put(
                DOWNTIME,
                LowerBound.when(isTotalOpen, Arrays.stream(downNanos).max().orElseThrow() / NANOS_PER_SECOND));
        report.put(LONGEST, longest.seconds().orElseThrow());
        report.put(INTERRUPTIONS, (long) interruptions.size());
        report.put(THRESHOLD, limits.thresholdNanos() / NANOS_PER_SECOND);
    }

    private void reportOutages(List<Interruption> interruptions, boolean isUndecided, Report report) {
        List<LongestWait> outages = outagesOf(interruptions);
        DurationSpread lengths = new DurationSpread();
        if (isUndecided && interruptions.stream().noneMatch(Interruption::isOpen)) {
            lengths.markOpen(0);
        }
        for (LongestWait outage : outages) {
            lengths.add(outage.nanos());
            if (outage.isOpen()) {
                lengths.markOpen(outage.nanos());
            }
        }
        report.put(OUTAGES, (long) outages.size());
        report.put(DOWNTIME + "P50", lengths.censoredPercentileSeconds(50));
        report.put(DOWNTIME + "P95", lengths.censoredPercentileSeconds(95));
    }

    /** Combines each group's interruptions into outages, each as long as its longest interruption. */
    private List<LongestWait> outagesOf(List<Interruption> interruptions) {
        List<LongestWait> outages = new ArrayList<>();
        LongestWait[] current = new LongestWait[source.tracker().groups()];
        long[] untilNanos = new long[current.length];
        for (Interruption each : interruptions) {
            int group = each.group();
            if (current[group] == null || each.fromNanos() - untilNanos[group] >= OUTAGE_GAP_NANOS) {
                current[group] = new LongestWait();
                outages.add(current[group]);
            }
            current[group].add(observedNanos(each), isTruncated(each));
            untilNanos[group] = each.untilNanos();
        }
        return outages;
    }
}
