package dev.lockstep.measure.latency;

/** Latencies that can be summed for the measurement window or for the whole run. Each is recorded only once. */
public final class WindowedLatencies {
    private final LatencySample inside = new LatencySample();
    private final LatencySample outside = new LatencySample();

    public void add(long latencyNanos, boolean isInWindow) {
        (isInWindow ? inside : outside).add(latencyNanos);
    }

    public void addTo(LatencySample sum, Span span) {
        inside.addTo(sum);
        if (span == Span.WHOLE_RUN) {
            outside.addTo(sum);
        }
    }

    public enum Span {
        WINDOW,
        WHOLE_RUN
    }
}
