package dev.lockstep.measure;

/** Latencies that can be summed for the measurement window or for the whole run. Each is recorded only once. */
final class WindowedLatencies {
    private final LatencyCounts inside;
    private final LatencyCounts outside;

    WindowedLatencies(boolean staysPacked) {
        inside = new LatencyCounts(staysPacked);
        outside = new LatencyCounts(staysPacked);
    }

    void add(long latencyNanos, boolean isInWindow) {
        (isInWindow ? inside : outside).add(latencyNanos);
    }

    void addTo(LatencySample sum, Span span) {
        inside.addTo(sum);
        if (span == Span.WHOLE_RUN) {
            outside.addTo(sum);
        }
    }

    enum Span {
        WINDOW,
        WHOLE_RUN
    }
}
