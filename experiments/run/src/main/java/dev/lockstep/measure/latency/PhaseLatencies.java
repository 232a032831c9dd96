package dev.lockstep.measure.latency;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.PhaseLatency;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accumulates the time that operations spend in each protocol phase. */
public final class PhaseLatencies {

    private final List<String> names;
    private final List<LatencySample> phases = new ArrayList<>();
    private final double[] sumNanos;
    private long operations;

    /** Whether only the operations of the measurement window are summed. Until it has one, all are. */
    private boolean isOfWindow;
    /** The longest phase of the most recently recorded operation, or -1 if it had no phase breakdown. */
    private int lastLongest = -1;

    private long lastLongestNanos;

    public PhaseLatencies(List<String> names) {
        this.names = List.copyOf(names);
        this.sumNanos = new double[names.size()];
        names.forEach(name -> phases.add(new LatencySample()));
    }

    /**
     * Records a successful operation.
     *
     * @param endsNanos the end of each phase except the last, or null if the operation has no phase breakdown
     */
    public void record(long @Nullable [] endsNanos, long startNanos, long endNanos, boolean isInWindow) {
        lastLongest = -1;
        lastLongestNanos = -1;
        if (endsNanos == null) {
            return;
        }
        if (isInWindow && !isOfWindow) {
            isOfWindow = true;
            operations = 0;
            Arrays.fill(sumNanos, 0);
            phases.replaceAll(earlier -> new LatencySample());
        }
        boolean isSummed = isInWindow == isOfWindow;
        operations += isSummed ? 1 : 0;
        long from = startNanos;
        for (int phase = 0; phase < sumNanos.length; phase++) {
            // Clamp decreasing timestamps. They indicate a protocol bug, which an invariant reports more clearly.
            long until = Math.max(from, phase < endsNanos.length ? endsNanos[phase] : endNanos);
            if (isSummed) {
                sumNanos[phase] += until - from;
                phases.get(phase).add(until - from);
            }
            if (until - from > lastLongestNanos) {
                lastLongest = phase;
                lastLongestNanos = until - from;
            }
            from = until;
        }
    }

    /** Returns the longest phase of the most recently recorded operation, or null if it had no phase breakdown. */
    @Nullable
    String lastLongest() {
        return lastLongest < 0 ? null : names.get(lastLongest);
    }

    /** Returns the duration of the phase named by {@link #lastLongest()}. */
    long lastLongestNanos() {
        return lastLongestNanos;
    }

    /** Returns whether an operation of the measurement window has passed through the phases. */
    public boolean isOfWindow() {
        return isOfWindow;
    }

    /** Returns the breakdown so far, which is empty if no operation passed through the phases. */
    public List<PhaseLatency> summary() {
        List<PhaseLatency> summary = new ArrayList<>();
        double total = 0;
        for (double sum : sumNanos) {
            total += sum;
        }
        for (int phase = 0; phase < sumNanos.length && operations > 0; phase++) {
            RecordedLatencies nanos = phases.get(phase).recorded();
            summary.add(new PhaseLatency(
                    names.get(phase),
                    operations,
                    sumNanos[phase] / operations / NANOS_PER_MILLI,
                    total == 0 ? 0 : sumNanos[phase] / total,
                    nanos.percentileNanos(50) / NANOS_PER_MILLI,
                    nanos.percentileNanos(99) / NANOS_PER_MILLI,
                    nanos.maxNanos() / NANOS_PER_MILLI));
        }
        return summary;
    }
}
