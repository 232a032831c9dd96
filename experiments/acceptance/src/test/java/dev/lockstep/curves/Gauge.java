package dev.lockstep.curves;

/** A metric, and the least change of it that counts. Changes are relative to the value plus a floor. */
enum Gauge {
    THROUGHPUT("throughput", Sense.HIGHER_IS_BETTER, 0.06, 1e-9),
    MEAN("latency.mean", Sense.LOWER_IS_BETTER, 0.05, 0),
    P99("latency.p99", Sense.LOWER_IS_BETTER, 0.20, 0),
    AVAILABILITY("availability", Sense.HIGHER_IS_BETTER, 0.01, 1),
    DOWNTIME("downtimeSeconds", Sense.LOWER_IS_BETTER, 0.15, 0.5),
    MESSAGES("messagesPerOperation", Sense.COST, 0.10, 0),
    ALL_MESSAGES("messages", Sense.COST, 0.10, 0),
    DELIVERY("deliveryP50Seconds", Sense.LOWER_IS_BETTER, 0.08, 0),
    CONVERGENCE("convergenceAfterHealSeconds", Sense.LOWER_IS_BETTER, 0.15, 0.5),
    FIRST_DETECTION("firstDetectionMeanSeconds", Sense.LOWER_IS_BETTER, 0.08, 0),
    LAST_DETECTION("lastDetectionMeanSeconds", Sense.LOWER_IS_BETTER, 0.08, 0),
    FALSE_POSITIVES("falsePositives", Sense.LOWER_IS_BETTER, 0.20, 5),
    WRONG_VIEWS("lastWrongViewSeconds", Sense.LOWER_IS_BETTER, 0.10, 0.5),
    REACH("deliveryRatio", Sense.HIGHER_IS_BETTER, 0.01, 1),
    RELIABILITY("reliability", Sense.HIGHER_IS_BETTER, 0.01, 1),
    REDUNDANCY("relativeMessageRedundancy", Sense.COST, 0.10, 1);

    enum Sense {
        HIGHER_IS_BETTER,
        LOWER_IS_BETTER,
        /** It cannot be inverted: a slower cluster may well batch more, and so save messages. */
        COST
    }

    final String metric;
    final Sense sense;
    final double tolerance;
    private final double floor;

    Gauge(String metric, Sense sense, double tolerance, double floor) {
        this.metric = metric;
        this.sense = sense;
        this.tolerance = tolerance;
        this.floor = floor;
    }

    /** Returns by how much the second value is better than the first, as the logarithm of a ratio. */
    double gain(double first, double second) {
        return (sense == Sense.HIGHER_IS_BETTER ? 1 : -1) * StrictMath.log((second + floor) / (first + floor));
    }
}
