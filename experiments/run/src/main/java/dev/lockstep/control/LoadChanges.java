package dev.lockstep.control;

import dev.lockstep.data.NumberFormats;
import java.util.Optional;

/** Detects when the load or the latency has lastingly moved away from that at which the options were tuned. */
final class LoadChanges {

    private static final double THRESHOLD = StrictMath.log(1.3);
    private static final int PERIODS_TO_CONFIRM = 3;

    private double loadScores;
    private double latencyScores;
    private int periods;
    private int deviating;

    /** Forgets the reference. */
    void reset() {
        loadScores = 0;
        latencyScores = 0;
        periods = 0;
        deviating = 0;
    }

    /** Adds a period to the reference, which is a geometric mean. */
    void learn(TuningPeriod period) {
        loadScores += TuningMetric.THROUGHPUT.score(period);
        latencyScores += TuningMetric.LATENCY.score(period);
        periods++;
    }

    /** Describes the change if this period confirms one. Requires a reference. */
    Optional<String> detect(TuningPeriod period) {
        double threshold = THRESHOLD + 1 / Math.sqrt((double) period.succeeded());
        boolean deviates = Math.abs(TuningMetric.THROUGHPUT.score(period) - loadScores / periods) > threshold
                || Math.abs(TuningMetric.LATENCY.score(period) - latencyScores / periods) > threshold;
        deviating = deviates ? deviating + 1 : 0;
        if (deviating < PERIODS_TO_CONFIRM) {
            return Optional.empty();
        }
        return Optional.of("the load changed from "
                + describe(StrictMath.exp(loadScores / periods), StrictMath.exp(-latencyScores / periods)) + " to "
                + describe(period.throughput(), period.latencyMillis()));
    }

    static String describe(double throughput, double latencyMillis) {
        return NumberFormats.significant(throughput, 3) + " op/s at " + NumberFormats.significant(latencyMillis, 3)
                + " ms";
    }
}
