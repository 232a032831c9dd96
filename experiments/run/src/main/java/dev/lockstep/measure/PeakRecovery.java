package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.workload.Peak;
import java.util.List;

/**
 * Measures the time to drain the backlog after a load peak: from the end of the peak until the number of in-flight
 * operations is back at or below its maximum in the second before the peak. The metric is the longest such time. It is
 * omitted if there are no peaks, or if a backlog persists until one second before the next peak or until the end of the
 * run.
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
    private boolean hasFailed;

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
        if (next < peaks.size()) {
            follow(timeNanos, peaks.get(next));
        }
    }

    private void follow(long timeNanos, Peak peak) {
        if (timeNanos < peak.fromNanos()) {
            if (timeNanos >= peak.fromNanos() - BEFORE_NANOS) {
                baseline = Math.max(baseline, inFlight);
            }
        } else if (timeNanos >= peak.untilNanos() && inFlight <= baseline) {
            longestNanos = Math.max(longestNanos, timeNanos - peak.untilNanos());
            baseline = 0;
            next++;
            hasFailed |= next < peaks.size() && timeNanos >= peaks.get(next).fromNanos() - BEFORE_NANOS;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        if (!peaks.isEmpty() && next == peaks.size() && !hasFailed) {
            report.put(NAME, longestNanos / NANOS_PER_SECOND);
        }
    }
}
