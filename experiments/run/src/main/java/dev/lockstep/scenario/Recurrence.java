package dev.lockstep.scenario;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/** An alternating renewal process for each node: a gap, a fault, another gap, and so on. All times are in nanoseconds. */
final class Recurrence {

    /** The same limit as for other kinds of generated faults. */
    static final int MAX_FAULTS = 100_000;

    private static final int ESTIMATE_SAMPLES = 1_000;
    private static final int FIRST_GAP_SAMPLES = 10_000;

    private final long gapKey;
    private final long lengthKey;
    private final long phaseKey;
    private final RenewalTimes gaps;
    private final RenewalTimes lengths;

    interface Sink {
        void accept(long atNanos, long lengthNanos);
    }

    /** The name of the scenario's field keys the randomness. */
    Recurrence(String field, RenewalTimes gaps, RenewalTimes lengths) {
        this.gapKey = ContentHash.hash(field + " every");
        this.lengthKey = ContentHash.hash(field + " lasts");
        this.phaseKey = ContentHash.hash(field + " begin");
        this.gaps = gaps;
        this.lengths = lengths;
    }

    double estimatedCount(int nodes, long spanNanos) {
        double gapNanos = 0;
        double lengthNanos = 0;
        for (int i = 0; i < ESTIMATE_SAMPLES; i++) {
            gapNanos += gaps.sample(Mix.mix(gapKey, i));
            lengthNanos += lengths.sample(Mix.mix(lengthKey, i));
        }
        if (Double.isFinite(gaps.mean())) {
            // the sample lacks a heavy tail
            gapNanos = Math.max(gapNanos, ESTIMATE_SAMPLES * gaps.mean());
        }
        return (double) nodes * spanNanos * ESTIMATE_SAMPLES / (gapNanos + lengthNanos);
    }

    /**
     * Returns each node's time until its first fault, if the run begins at a random instant of its gaps. That instant is
     * ten times as likely to be in a gap of 10 s as in one of 1 s (the inspection paradox).
     */
    IntToDoubleFunction residualGaps(long seed, int revision) {
        return RuntimeFeature.EXACT_FIRST_GAP.isIn(revision)
                ? node -> gaps.residual(Mix.key(seed, phaseKey, node, 0, 0))
                : sampledResidualGaps(seed);
    }

    /** As in revision 8: the instant is within a fixed sample of gaps, which lacks a heavy tail. */
    private IntToDoubleFunction sampledResidualGaps(long seed) {
        double[] ends = new double[FIRST_GAP_SAMPLES];
        double total = 0;
        for (int i = 0; i < ends.length; i++) {
            total += Math.min(gaps.sample(Mix.mix(gapKey, i)), (double) Long.MAX_VALUE);
            ends[i] = total;
        }
        return node -> {
            double instant = phase(seed, node) * ends[ends.length - 1];
            int found = Arrays.binarySearch(ends, instant);
            return ends[found < 0 ? -found - 1 : found] - instant;
        };
    }

    /** Like {@link #residualGaps}, as in revisions up to 7: every gap is equally likely, so faults crowd the start. */
    IntToDoubleFunction unweightedResidualGaps(long seed) {
        return node -> phase(seed, node) * gaps.sample(Mix.key(seed, phaseKey, node, 1, 0));
    }

    /** Generates the faults of one node that begin before {@code endNanos}. None is longer than that. */
    void generate(long seed, int node, double firstNanos, long endNanos, Sink sink) {
        double atNanos = firstNanos;
        for (int i = 0; atNanos < endNanos; i++) {
            double nanos = Math.min(lengths.sample(Mix.key(seed, lengthKey, node, i, 0)), (double) endNanos);
            sink.accept((long) atNanos, (long) nanos);
            atNanos += nanos + gaps.sample(Mix.key(seed, gapKey, node, i, 0));
        }
    }

    private double phase(long seed, int node) {
        return Draws.unit(Mix.key(seed, phaseKey, node, 0, 0));
    }
}
