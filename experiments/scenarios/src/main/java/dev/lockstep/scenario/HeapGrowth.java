package dev.lockstep.scenario;

import dev.lockstep.measure.LinearizableClients;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/**
 * How much more heap was in use from one collection to the next, without the event record that older results include: a straight line
 * through what was left after each, from the time on when the run was measured.
 *
 * @param mebibytesPerMinute how steep it is
 * @param error half of the interval around it that has the true slope in 95 of 100 cases
 * @param collections how many seconds with a collection it is drawn through
 */
public record HeapGrowth(double mebibytesPerMinute, double error, int collections) {

    private static final double SECONDS_PER_MINUTE = 60;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MEBIBYTE = 1 << 20;
    /** A line through fewer points has an interval that says nothing. */
    private static final int FEWEST = 8;

    /** A sample of all resources and the latencies of a second take about 2 KiB, and this leaves a margin. */
    private static final double SERIES_MEBIBYTES_PER_MINUTE = 0.2;

    /** The linearizability check's batch fills and empties, so up to this much growth over a run may be that batch. */
    private static final double BATCH_MEBIBYTES = 32;

    private static final double BATCH_MEBIBYTES_PER_OPERATION = BATCH_MEBIBYTES / LinearizableClients.BATCH_OPERATIONS;

    /** The growth in a run; nothing if there were too few collections to tell. */
    public static Optional<HeapGrowth> of(RealResult result) {
        HeapUse heap = result.heap();
        double perEvent = heap == null ? 0 : heap.recordBytes() / MEBIBYTE / Math.max(1, result.events());
        Optional<HeapGrowth> growth = of(result.samples(), result.measuredFromSeconds(), perEvent);
        if (perEvent > 0 || !result.verdicts().containsKey(LinearizableClients.NAME)) {
            return growth;
        }
        double minutes = (result.seconds() - result.measuredFromSeconds()) / SECONDS_PER_MINUTE;
        double batch = Math.min(BATCH_MEBIBYTES, result.operations().invoked() * BATCH_MEBIBYTES_PER_OPERATION);
        return growth.map(fit -> new HeapGrowth(fit.mebibytesPerMinute, fit.error + batch / minutes, fit.collections));
    }

    /**
     * The growth from some time on.
     *
     * @param perEvent mebibytes that the record keeps of each event
     */
    static Optional<HeapGrowth> of(List<ResourceSample> samples, double fromSeconds, double perEvent) {
        SimpleRegression line = new SimpleRegression();
        double events = 0;
        double before = 0;
        for (ResourceSample sample : samples) {
            double seconds = sample.atNanos() / NANOS_PER_SECOND;
            events += sample.figures().getOrDefault(ResourceFigure.EVENTS, 0.0) * (seconds - before);
            before = seconds;
            Double left = sample.figures().get(ResourceFigure.HEAP_AFTER_COLLECTION);
            if (left != null && seconds >= fromSeconds) {
                line.addData(seconds / SECONDS_PER_MINUTE, left - events * perEvent);
            }
        }
        return line.getN() < FEWEST
                ? Optional.empty()
                : Optional.of(new HeapGrowth(line.getSlope(), line.getSlopeConfidenceInterval(), (int) line.getN()));
    }

    /** Whether it is more than chance, and more than the series of the run take themselves. */
    public boolean isCertain() {
        return mebibytesPerMinute - error > SERIES_MEBIBYTES_PER_MINUTE;
    }
}
