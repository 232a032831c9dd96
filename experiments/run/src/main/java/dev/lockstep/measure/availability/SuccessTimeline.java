package dev.lockstep.measure.availability;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.PackedCounts;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A timeline of successful operations in 100 ms bins, used to detect when throughput has recovered. A bin takes about five bytes.
 */
public final class SuccessTimeline implements Observer {

    private static final long BIN_NANOS = 100_000_000;

    /** The number of bins before a fault that define the baseline throughput. */
    private static final int BASELINE_BINS = 100;
    /** The expected number of operations per step, large enough that noise does not decide the result. */
    private static final double EXPECTED_IN_STEP = 25;

    private static final int MAX_BINS_IN_STEP = 100;
    /** With fewer expected operations even in the longest step, a shortfall may be noise. */
    private static final double MIN_IN_STEP = 10;

    /** The number of consecutive steps over which throughput must have recovered. */
    private static final int STEPS = 5;

    private static final double RECOVERED_SHARE = 0.8;

    private final PackedCounts counts = new PackedCounts();
    private final PackedCounts offered = new PackedCounts();

    /** The time of each bin's first success, from the start of the bin. */
    private final PackedCounts firstNanos = new PackedCounts();

    private final boolean isLoadIndependent;
    private int maxBinsInStep = MAX_BINS_IN_STEP;

    /** Creates a timeline that expects throughput to return to its earlier level, whatever the load. */
    public SuccessTimeline() {
        this(false);
    }

    /**
     * Creates a timeline.
     *
     * @param isLoadIndependent whether the offered load does not react to the cluster. Operations that were not offered are then not missed
     */
    @Internal
    public SuccessTimeline(boolean isLoadIndependent) {
        this.isLoadIndependent = isLoadIndependent;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return isLoadIndependent
                ? List.of(ClientEvent.Succeeded.class, ClientEvent.Invoked.class)
                : List.of(ClientEvent.Succeeded.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Succeeded) {
            succeeded(timeNanos);
        } else if (event instanceof ClientEvent.Invoked) {
            offered.increment(Math.toIntExact(timeNanos / BIN_NANOS));
        }
    }

    private void succeeded(long timeNanos) {
        int bin = Math.toIntExact(timeNanos / BIN_NANOS);
        if (counts.get(bin) == 0) {
            firstNanos.set(bin, timeNanos % BIN_NANOS);
        }
        counts.increment(bin);
    }

    /** Shortens the steps over which a low throughput is assessed. That suits evenly spaced operations, which have no noise. */
    @Internal
    public SuccessTimeline withLongestStep(Duration step) {
        maxBinsInStep = Math.clamp(step.toNanos() / BIN_NANOS, 1, MAX_BINS_IN_STEP);
        return this;
    }

    /**
     * Returns the time from a fault until throughput recovers to at least 80% of its level in the preceding 10 s,
     * sustained over five steps. A step is 100 ms, or longer below 250 operations per second. A burst that drains a
     * backlog does not compensate for steps without successes.
     *
     * @param fromNanos the start of the fault
     * @param resumedNanos the first success after an outage, before which throughput cannot recover
     * @param startNanos the start of the workload
     * @param untilNanos the end of the workload
     * @return the time in seconds, or null if throughput did not recover or there was none before the fault
     */
    @Internal
    public @Nullable Double recoverySeconds(long fromNanos, long resumedNanos, long startNanos, long untilNanos) {
        Baseline baseline = baseline(fromNanos, startNanos);
        int end = (int) (untilNanos / BIN_NANOS);
        if (baseline == null || resumedNanos > untilNanos) {
            return null;
        }
        int last = end - STEPS * baseline.binsInStep;
        int first = Math.max(baseline.end, Math.min(last, (int) (resumedNanos / BIN_NANOS)));
        long[] succeeded = new long[STEPS];
        long[] offers = new long[STEPS];
        for (int bin = first; bin <= last; bin++) {
            slide(succeeded, counts, first, bin, baseline.binsInStep);
            if (isLoadIndependent) {
                slide(offers, offered, first, bin, baseline.binsInStep);
            }
            if (hasRecovered(succeeded, offers, baseline.perStep)) {
                long recoveredNanos = bin == baseline.end ? fromNanos : firstSuccessNanos(bin);
                return (Math.max(recoveredNanos, resumedNanos) - fromNanos) / NANOS_PER_SECOND;
            }
        }
        return null;
    }

    /**
     * Returns whether throughput conclusively failed to recover, in the sense of {@link #recoverySeconds}. The result
     * is false if there was none before the fault, if too little time or no load remains after it, or if clients are still served
     * at a rate too low to distinguish from noise.
     *
     * <p>It always failed if an outage outlasts the workload.
     */
    @Internal
    public boolean isLost(long fromNanos, long resumedNanos, long startNanos, long untilNanos) {
        return recoverySeconds(fromNanos, resumedNanos, startNanos, untilNanos) == null
                && isConclusive(fromNanos, resumedNanos, startNanos, untilNanos);
    }

    /** Returns whether the absence of a {@linkplain #recoverySeconds recovery} shows that throughput is lost. */
    @Internal
    public boolean isConclusive(long fromNanos, long resumedNanos, long startNanos, long untilNanos) {
        Baseline baseline = baseline(fromNanos, startNanos);
        if (baseline == null) {
            return false;
        }
        if (resumedNanos > Math.max(fromNanos, untilNanos)) {
            return true;
        }
        int end = (int) (untilNanos / BIN_NANOS);
        if (baseline.end >= end || (isLoadIndependent && offered.sum(baseline.end, end) == 0)) {
            return false;
        }
        int lastSteps = end - STEPS * baseline.binsInStep;
        return lastSteps >= baseline.end && (baseline.perStep >= MIN_IN_STEP || counts.sum(lastSteps, end) == 0);
    }

    /**
     * Returns the baseline throughput before a fault and the first bin to search for recovery, or null if there was no
     * throughput.
     */
    private @Nullable Baseline baseline(long fromNanos, long startNanos) {
        int until = (int) (fromNanos / BIN_NANOS);
        int from = Math.max(until - BASELINE_BINS, (int) Math.ceilDiv(startNanos, BIN_NANOS));
        double perBin = from >= until ? 0 : (double) counts.sum(from, until) / (until - from);
        if (perBin == 0) {
            return null;
        }
        int binsInStep = (int) Math.min(maxBinsInStep, Math.max(1, Math.ceil(EXPECTED_IN_STEP / perBin)));
        return new Baseline(Math.toIntExact(Math.ceilDiv(fromNanos, BIN_NANOS)), binsInStep, perBin * binsInStep);
    }

    private record Baseline(int end, int binsInStep, double perStep) {}

    /** Updates the sums of consecutive steps, so that the first begins at {@code bin}. Each bin after {@code first} moves them by one. */
    private static void slide(long[] sums, PackedCounts of, int first, int bin, int binsInStep) {
        for (int step = 0; step < STEPS; step++) {
            int start = bin + step * binsInStep;
            sums[step] += bin == first
                    ? of.sum(start, start + binsInStep)
                    : of.get(start + binsInStep - 1) - of.get(start - 1);
        }
    }

    private boolean hasRecovered(long[] succeeded, long[] offers, double expected) {
        double credited = 0;
        double demanded = 0;
        for (int step = 0; step < STEPS; step++) {
            credited += Math.min(expected, succeeded[step]);
            demanded += isLoadIndependent ? Math.min(expected, offers[step]) : expected;
        }
        // far more successes than offers come from a backlog, so their rate is all that the cluster can serve
        boolean isDraining = RECOVERED_SHARE * credited > demanded;
        return credited > 0 && credited >= RECOVERED_SHARE * (isDraining ? STEPS * expected : demanded);
    }

    /** Returns the time of the first success in or after a bin. There must be one. */
    private long firstSuccessNanos(int from) {
        int bin = from;
        while (counts.get(bin) == 0) {
            bin++;
        }
        return bin * BIN_NANOS + firstNanos.get(bin);
    }
}
