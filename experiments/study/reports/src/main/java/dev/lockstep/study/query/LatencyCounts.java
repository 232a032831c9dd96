package dev.lockstep.study.query;

import dev.lockstep.views.chart.DistributionPlot;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.HdrHistogram.HistogramIterationValue;
import org.HdrHistogram.PackedHistogram;

/** The latencies of any number of requests in bounded memory, rounded up to three digits like the built-in percentiles. */
final class LatencyCounts {
    private final PackedHistogram servedNanos = new PackedHistogram(3);
    private long unserved;
    private long runsWithoutRequests;

    void addServed(long latencyNanos) {
        servedNanos.recordValue(latencyNanos);
    }

    void addUnserved() {
        unserved++;
    }

    /** Adds the requests of a run. */
    void add(LatencyCounts run) {
        servedNanos.add(run.servedNanos);
        unserved += run.unserved;
        runsWithoutRequests += run.isEmpty() ? 1 : 0;
    }

    boolean isEmpty() {
        return servedNanos.getTotalCount() + unserved == 0;
    }

    DistributionPlot.Sample sample(double nanosPerUnit) {
        DoubleStream.Builder values = DoubleStream.builder();
        LongStream.Builder ranks = LongStream.builder();
        for (HistogramIterationValue step : servedNanos.recordedValues()) {
            values.add(step.getValueIteratedTo() / nanosPerUnit);
            ranks.add(step.getTotalCountToThisValue());
        }
        long[] rankOf = ranks.build().toArray();
        return new DistributionPlot.Sample(values.build().toArray(), i -> rankOf[i], unserved, runsWithoutRequests);
    }
}
