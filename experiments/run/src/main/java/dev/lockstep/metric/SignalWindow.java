package dev.lockstep.metric;

import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.WindowBounds;

/**
 * The times whose events count in a row that is not split by time: those of the measurement window. If that has no request, as in
 * a run without clients, a fallback applies: the scenario's {@code window}, or else the whole run.
 */
final class SignalWindow {
    private final WindowBounds bounds;
    private final ObservedPeriod fallback;
    private final boolean hasClients;
    private final long lastNanos;

    SignalWindow(RunRecorder.Start run) {
        bounds = run.bounds();
        fallback = run.observed();
        hasClients = run.cluster().clients() > 0;
        lastNanos = run.endNanos() - 1;
    }

    /** Returns whether the window contains the present. Unlike {@link WindowBounds#contains}, this never fixes the opening. */
    boolean contains(long nowNanos) {
        return nowNanos >= bounds.openingNanos() && bounds.load().contains(nowNanos);
    }

    boolean fallbackContains(long nowNanos) {
        return nowNanos >= fallback.fromNanos() && !fallbackHasClosed(nowNanos);
    }

    /** Returns whether the window has closed for good, so that gauges keep their values. */
    boolean hasClosed(long nowNanos) {
        return fallbackHasClosed(nowNanos) || (hasClients && bounds.hasClosed(Math.min(nowNanos, lastNanos)));
    }

    private boolean fallbackHasClosed(long nowNanos) {
        return Math.min(nowNanos, lastNanos) >= fallback.untilNanos();
    }

    /** Returns the length of the window in a run that ends at this time. */
    double seconds(long endNanos) {
        return bounds.load().nanosBetween(bounds.openingNanos(), endNanos) / 1e9;
    }

    double fallbackSeconds(long endNanos) {
        return Math.max(0, fallback.overlapNanos(0, endNanos)) / 1e9;
    }
}
