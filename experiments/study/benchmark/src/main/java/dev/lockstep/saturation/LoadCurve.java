package dev.lockstep.saturation;

import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.MetricSample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The offered loads from 25% to 150% of a saturation rate, and their results over all seeds. */
final class LoadCurve {

    private static final double[] LOAD_FRACTIONS = {0.25, 0.5, 0.75, 0.9, 1, 1.1, 1.5};

    /** The maximum number of load levels. */
    static final int POINTS = LOAD_FRACTIONS.length;

    private LoadCurve() {}

    /** Returns the steps of the curve around one step. On a coarse lattice, several fractions may map to the same. */
    static int[] around(int step, RateLattice lattice) {
        return DoubleStream.of(LOAD_FRACTIONS)
                .mapToInt(fraction -> lattice.near(step, fraction))
                .distinct()
                .toArray();
    }

    /** Summarizes the complete runs of all seeds at one load. */
    static LoadPoint point(SaturationPlan plan, List<Probe> probes) {
        Map<String, Estimate> estimates = new LinkedHashMap<>(CellSample.means(
                plan.scenario(),
                probes.stream().map(probe -> CellSample.valuesOf(probe.run())).toList()));
        if (probes.stream().anyMatch(probe -> probe.isShort(plan))) {
            estimates.put(
                    LoadPoint.SHORT_RUN_SECONDS,
                    MetricSample.mean(
                            Metric.Unit.SECONDS,
                            probes.stream()
                                    .map(probe -> probe.length().toMillis() / 1e3)
                                    .toList()));
        }
        return new LoadPoint(
                probes.get(0).rate(),
                probes.size(),
                probes.stream().filter(Probe::passes).count(),
                estimates);
    }
}
