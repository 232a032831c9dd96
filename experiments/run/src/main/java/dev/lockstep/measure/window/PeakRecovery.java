package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.workload.Peak;
import java.util.List;

/**
 * Measures the time to drain the backlog after a load peak: from the end of the peak until a success leaves no more
 * operations in flight than the maximum in the second before the peak. The metric is the longest such time. It is a lower
 * bound if a backlog persists, or is only given up, until one second before the next peak or until the end of the run.
 */
public final class PeakRecovery implements Measure {

    /** The name of the metric. */
    public static final String NAME = "peakRecoverySeconds";

    private static final long BEFORE_NANOS = 1_000_000_000L;

    private final List<Peak> peaks;
    private int next;
    private long inFlight;
    private long baseline;
    private long longestNanos;
    private boolean isCutOff;

    /** When the last operation ended, if it did not succeed; otherwise 0. */
    private long failureNanos;

    /**
     * Creates the observer for one run.
     *
     * @param peaks the peaks of the workload, in time order
     */
    public PeakRecovery(List<Peak> peaks) {
        this.peaks = List.copyOf(peaks);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof ClientEvent)) {
            return;
        }
        inFlight += event instanceof ClientEvent.Invoked ? 1 : -1;
        boolean isSuccess = event instanceof ClientEvent.Succeeded;
        if (!(event instanceof ClientEvent.Invoked)) {
            failureNanos = isSuccess ? 0 : timeNanos;
        }
        if (next < peaks.size()) {
            follow(timeNanos, peaks.get(next), isSuccess);
        }
    }

    private void follow(long timeNanos, Peak peak, boolean isSuccess) {
        if (timeNanos < peak.fromNanos()) {
            if (timeNanos >= peak.fromNanos() - BEFORE_NANOS) {
                baseline = Math.max(baseline, inFlight);
            }
        } else if (isSuccess && timeNanos >= peak.untilNanos() && inFlight <= baseline) {
            longestNanos = Math.max(longestNanos, recoveryNanos(timeNanos));
            baseline = 0;
            next++;
            isCutOff |= next < peaks.size() && timeNanos >= peaks.get(next).fromNanos() - BEFORE_NANOS;
        }
    }

    /** Returns the time since the end of the current peak, without any that the next peak may have added. */
    private long recoveryNanos(long nowNanos) {
        long untilNanos =
                next + 1 < peaks.size() ? Math.min(nowNanos, peaks.get(next + 1).fromNanos()) : nowNanos;
        return untilNanos - peaks.get(next).untilNanos();
    }

    @Override
    public void report(long endNanos, Report report) {
        long openNanos = next < peaks.size() ? recoveryNanos(inFlight > 0 ? endNanos : failureNanos) : 0;
        boolean isOpen = isCutOff || openNanos > 0;
        if (isOpen || (!peaks.isEmpty() && next == peaks.size())) {
            report.put(NAME, LowerBound.when(isOpen, Math.max(longestNanos, openNanos) / NANOS_PER_SECOND));
        }
    }
}
