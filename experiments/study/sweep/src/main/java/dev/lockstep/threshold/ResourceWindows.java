package dev.lockstep.threshold;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.scenario.real.ResourceMeans;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.scenario.real.SampleListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalDouble;

/** Groups the resource samples of a run into the windows of a threshold, one sample for each of a window's seconds. */
final class ResourceWindows implements SampleListener {
    private static final long SAMPLE_NANOS = 1_000_000_000;

    private final WindowMonitor monitor;
    private final ResourceFigure figure;
    private final long length;

    /** The samples of the latest {@link #length} seconds. */
    private final Deque<ResourceSample> recent = new ArrayDeque<>();

    private long recentFromNanos;
    private long closedNanos;
    private long samples;

    ResourceWindows(WindowMonitor monitor, ResourceFigure figure) {
        this.monitor = monitor;
        this.figure = figure;
        this.length = monitor.lengthNanos() / SAMPLE_NANOS;
        monitor.begin();
    }

    /**
     * Returns the length of a window.
     *
     * @throws InvalidInputException if the resource has no value for such a window
     */
    static long requireValid(String source, ThresholdMeasure measure, long lengthNanos) {
        // safepoints are reported seconds late
        if (ResourceMetrics.figure(measure.figure())
                .filter(figure -> figure != ResourceFigure.SAFEPOINTS && figure != ResourceFigure.AT_SAFEPOINTS)
                .isEmpty()) {
            throw new InvalidInputException(source + ": " + measure.name()
                    + " has a value only for the whole run; remove 'over', or bound a resource that is sampled, such as "
                    + ResourceValues.name(ResourceFigure.PAUSED));
        } else if (lengthNanos % SAMPLE_NANOS != 0) {
            throw new InvalidInputException(
                    source + ": the window must be whole seconds, because resources are sampled once per second");
        }
        return lengthNanos;
    }

    @Override
    public void sampled(long beganNanos, ResourceSample sample) {
        if (samples++ == 0) {
            recentFromNanos = beganNanos;
            closedNanos = beganNanos;
        }
        recent.add(sample);
        if (recent.size() > length) {
            recentFromNanos = recent.remove().atNanos();
        }
        if (samples % length == 0) {
            close();
        }
    }

    /** A remainder is evaluated together with the seconds before it, because a shorter window would be noisier. */
    @Override
    public void end() {
        if (samples > length && samples % length != 0) {
            close();
        }
        monitor.end(samples * SAMPLE_NANOS);
    }

    private void close() {
        long endNanos = recent.getLast().atNanos();
        Double mean = ResourceMeans.since(recentFromNanos, List.copyOf(recent)).get(figure);
        if (mean != null) {
            monitor.closed(closedNanos, endNanos, OptionalDouble.of(mean));
        }
        closedNanos = endNanos;
    }
}
