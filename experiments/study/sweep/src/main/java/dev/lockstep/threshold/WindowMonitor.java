package dev.lockstep.threshold;

import dev.lockstep.measure.window.LoadWindow;
import dev.lockstep.measure.window.WindowListener;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Evaluates one windowed threshold during one run, and raises its alerts. */
final class WindowMonitor implements WindowListener {

    static final int MAX_BREACHES = 100;

    /** Odd, so that the last alert is a crossing and does not suggest that all is well. */
    private static final int MAX_ALERTS = 11;

    private static final double NANOS_PER_SECOND = 1e9;

    private final WindowRule rule;
    private final Consumer<ThresholdAlert> alerts;
    private final List<Interval> intervals = new ArrayList<>();
    private @Nullable Interval latest;
    private long breachCount;
    private long windows;
    private OptionalDouble worst = OptionalDouble.empty();
    /** Negative until the run has ended. */
    private volatile long loadNanos;

    private long changes;
    /** Outlasts a repetition of the run, which has the same changes again. */
    private long alerted;

    private volatile boolean isCrossed;

    private static final class Interval {
        final long fromNanos;
        long untilNanos;
        OptionalDouble worst;

        Interval(long fromNanos, OptionalDouble worst) {
            this.fromNanos = fromNanos;
            this.worst = worst;
        }
    }

    WindowMonitor(WindowRule rule, Consumer<ThresholdAlert> alerts) {
        this.rule = rule;
        this.alerts = alerts;
    }

    @Override
    public long lengthNanos() {
        return rule.lengthNanos();
    }

    @Override
    public boolean endsWithLoad() {
        return rule.isRate();
    }

    @Override
    public void begin() {
        intervals.clear();
        latest = null;
        breachCount = 0;
        windows = 0;
        worst = OptionalDouble.empty();
        loadNanos = -1;
        changes = 0;
        isCrossed = false;
    }

    @Override
    public void closed(LoadWindow window) {
        if (rule.appliesTo(window)) {
            closed(window.operations().startNanos(), window.operations().endNanos(), rule.value(window));
        }
    }

    /** Evaluates the value of the next window. */
    void closed(long startNanos, long endNanos, OptionalDouble value) {
        worst = windows++ == 0 ? value : rule.worse(worst, value);
        boolean isMet = rule.isMetBy(value);
        if (!isMet) {
            addToBreach(startNanos, endNanos, value);
        }
        if (isMet == isCrossed) {
            isCrossed = !isMet;
            if (++changes > alerted && changes <= MAX_ALERTS) {
                alerted = changes;
                double seconds = endNanos / NANOS_PER_SECOND;
                alerts.accept(
                        new ThresholdAlert(rule.text(), !isMet, seconds, rule.text(value), changes == MAX_ALERTS));
            }
        }
    }

    private void addToBreach(long startNanos, long endNanos, OptionalDouble value) {
        Interval interval = latest;
        if (interval == null || interval.untilNanos != startNanos) {
            interval = new Interval(startNanos, value);
            latest = interval;
            if (breachCount++ < MAX_BREACHES) {
                intervals.add(interval);
            }
        }
        interval.untilNanos = endNanos;
        interval.worst = rule.worse(interval.worst, value);
    }

    @Override
    public void end(long loadNanos) {
        this.loadNanos = loadNanos;
    }

    boolean hasEnded() {
        return loadNanos >= 0;
    }

    WindowRule rule() {
        return rule;
    }

    /** Returns whether the latest window crossed the threshold. May be called from any thread. */
    boolean isCrossed() {
        return isCrossed;
    }

    /** Returns the value of the worst window, or empty for the reason that {@link #whyAbsent} gives. */
    OptionalDouble worst() {
        if (!hasEnded()) {
            throw new IllegalStateException("the run that threshold " + rule.text() + " watches has not ended");
        }
        return loadNanos < rule.lengthNanos() ? OptionalDouble.empty() : worst;
    }

    String whyAbsent() {
        if (loadNanos < rule.lengthNanos()) {
            return "no complete window, the measured load lasted " + Breach.time(loadNanos / NANOS_PER_SECOND);
        }
        if (rule.resource().isPresent()) {
            return "no window had a value";
        }
        return windows == 0 ? "no window had load" : WindowRule.NO_SUCCESS;
    }

    long breachCount() {
        return breachCount;
    }

    List<Breach> breaches(String run) {
        return intervals.stream()
                .map(interval -> new Breach(
                        run,
                        interval.fromNanos / NANOS_PER_SECOND,
                        interval.untilNanos / NANOS_PER_SECOND,
                        interval.worst.isEmpty() ? null : interval.worst.getAsDouble(),
                        rule.text(interval.worst)))
                .toList();
    }
}
