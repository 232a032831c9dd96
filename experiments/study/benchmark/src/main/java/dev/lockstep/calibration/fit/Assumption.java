package dev.lockstep.calibration.fit;

import java.util.List;

/**
 * A way to divide the sums that benchmarks determine, and to guess what they do not. A benchmark depends mostly on one
 * sum, so an alternative takes an extreme of every sum at once, and a few alternatives span all ranges.
 *
 * @param messages the fraction of the leader's time per write that its two client messages take
 * @param writeHandling the same for handling a write
 * @param readHandling the same for handling a read
 * @param apply the same for applying. It may run in parallel, so the fractions need not add up to 1
 * @param cpuBytes the CPU's fraction of the time per byte; the disk has the rest
 * @param delayScale the factor on a guessed delay
 * @param byteScale the factor on a guessed time per byte
 */
record Assumption(
        double messages,
        double writeHandling,
        double readHandling,
        double apply,
        double cpuBytes,
        double delayScale,
        double byteScale) {

    /** Predicts about the geometric middle of the alternatives for small values. Its disk keeps up with incoming bytes,
     * because ever longer syncs would cause elections. */
    static final Assumption CENTRAL = new Assumption(0.5, 0.5, 0.1, 0.6, 0.8, 1, 1);

    /** Mostly messages, mostly applying, and mostly the handling of writes. */
    static final List<Assumption> ALTERNATIVES = List.of(
            new Assumption(0.94, 0.03, 0.03, 0.03, 0.95, 1, 3),
            new Assumption(0.2, 0.1, 0.05, 1, 0.4, 0.3, 0.33),
            new Assumption(0.1, 0.87, 0.2, 0.03, 0.8, 2, 1));

    /** A further alternative if no benchmark saturates a CPU. */
    static final Assumption SPARE_CPU = new Assumption(0.12, 0.12, 0.03, 0.15, 0.8, 1, 1);
}
