package dev.lockstep.calibration;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.realtime.TurnProbe;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Counts the work of one node's callbacks by message kind, and times the callbacks if it has a clock. */
final class NodeProbe implements TurnProbe {

    // Indexes of the per-callback regressors.
    static final int RECEIVED_BYTES = 0;
    static final int SENT_BYTES = 1;
    static final int SNAPSHOT_KIB = 2;
    static final int APPLIED = 3;
    static final int SENT = 4;
    static final int CALLBACKS = 5;
    static final int REGRESSORS = 6;

    /** The pseudo message kind for timer callbacks. */
    static final String TIMER = "";

    private final @Nullable LongSupplier cpuClock;
    private final Map<String, Kind> kinds = new HashMap<>();
    private final Histogram wakeUpDelayNanos = new Histogram(2);
    private final double[] regressors = new double[REGRESSORS];
    private volatile boolean isMeasuring;
    private long startNanos;

    /** The statistics of the callbacks for one message kind. */
    static final class Kind {
        final double[] totals = new double[REGRESSORS];
        final LeastSquares timed = new LeastSquares(REGRESSORS);
        boolean isOwn;
    }

    NodeProbe(@Nullable LongSupplier cpuClock) {
        this.cpuClock = cpuClock;
    }

    @Override
    public void measuringBegins() {
        isMeasuring = true;
    }

    @Override
    public void woke(long nanos) {
        if (isMeasuring) {
            wakeUpDelayNanos.recordValue(nanos);
        }
    }

    @Override
    public void begins() {
        Arrays.fill(regressors, 0);
        if (cpuClock != null) {
            // Reading the clock costs as much as a short callback, so read it twice and subtract that overhead.
            long firstNanos = cpuClock.getAsLong();
            startNanos = 2 * cpuClock.getAsLong() - firstNanos;
        }
    }

    @Override
    public void sends(Message message) {
        regressors[SENT]++;
        regressors[SENT_BYTES] += message.sizeBytes();
    }

    @Override
    public void charges(CpuWork work, int times) {
        regressors[APPLIED] += work == CpuWork.APPLY ? times : 0;
        regressors[SNAPSHOT_KIB] += work == CpuWork.SNAPSHOT_KIB ? times : 0;
    }

    @Override
    public void handled(Message message, boolean isOwn) {
        regressors[RECEIVED_BYTES] = isOwn ? 0 : message.sizeBytes();
        end(message.kindName(), isOwn);
    }

    @Override
    public void timedOut() {
        end(TIMER, true);
    }

    Map<String, Kind> kinds() {
        return kinds;
    }

    /** Returns the histogram of the thread's wake-up delays. */
    Histogram wakeUpDelayNanos() {
        return wakeUpDelayNanos;
    }

    double callbacks() {
        return kinds.values().stream()
                .mapToDouble(kind -> kind.totals[CALLBACKS])
                .sum();
    }

    private void end(String name, boolean isOwn) {
        if (!isMeasuring) {
            return;
        }
        long nanos = cpuClock == null ? 0 : cpuClock.getAsLong() - startNanos;
        Kind kind = kinds.computeIfAbsent(name, first -> new Kind());
        kind.isOwn = isOwn;
        regressors[CALLBACKS] = 1;
        for (int i = 0; i < REGRESSORS; i++) {
            kind.totals[i] += regressors[i];
        }
        if (cpuClock != null) {
            kind.timed.add(regressors, (double) nanos);
        }
    }
}
