package dev.lockstep.control;

import dev.lockstep.data.NumberFormats;

/** The quantity by which the tuner compares periods. */
enum TuningMetric {
    /** For a closed loop. */
    THROUGHPUT,
    /** Throughput relative to the offered load, for an open loop whose backlog grows or shrinks. */
    SERVED,
    /** For an open loop that keeps up. */
    LATENCY;

    /** Bounds the scores of periods in which nothing succeeded, or operations took no time. */
    private static final double EXTREME = 1e9;

    /** Returns a logarithmic score, so that a difference is a relative gain. Higher is better. */
    double score(TuningPeriod period) {
        double log = StrictMath.log(Math.clamp(value(period), 1 / EXTREME, EXTREME));
        return this == LATENCY ? -log : log;
    }

    /** Describes a change of this metric. */
    String describe(TuningPeriod from, TuningPeriod to) {
        if (to.succeeded() == 0) {
            return "no operation succeeded";
        }
        String change = NumberFormats.significant(value(from), 3) + " to " + NumberFormats.significant(value(to), 3);
        return switch (this) {
            case THROUGHPUT -> "throughput " + change + " op/s";
            case SERVED -> "throughput " + change + " times the offered load";
            case LATENCY -> "latency " + change + " ms";
        };
    }

    private double value(TuningPeriod period) {
        return switch (this) {
            case THROUGHPUT -> period.throughput();
            case SERVED -> period.throughput() / Math.max(period.offeredLoad(), 1 / EXTREME);
            case LATENCY -> period.latencyMillis();
        };
    }
}
