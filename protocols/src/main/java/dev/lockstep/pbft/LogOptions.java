package dev.lockstep.pbft;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;

/**
 * Configuration of checkpoints and watermarks (OSDI'99 §4.3).
 *
 * @param checkpointInterval the checkpoint period K: a checkpoint is taken at every multiple of this sequence number.
 *     At least 1
 * @param watermarkDistance the log size L: how far a sequence number may exceed the stable checkpoint. Between K and
 *     2^20
 */
public record LogOptions(int checkpointInterval, int watermarkDistance) {

    /** The defaults: K = 128 and L = 2K. */
    public static final LogOptions DEFAULTS = new LogOptions(
            // OSDI'99 §4.3 suggests 100; a power of two divides the ring of slots evenly
            128,
            // twice K (OSDI'99 §4.3), so that ordering does not stall until a checkpoint becomes stable
            256);

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException unless {@code 1 <= checkpointInterval <= watermarkDistance <= 2^20}
     */
    public LogOptions {
        requireAtLeast("log.checkpointInterval", checkpointInterval, 1);
        if (watermarkDistance < checkpointInterval || watermarkDistance > 1 << 20) {
            throw new IllegalArgumentException("log.watermarkDistance=" + watermarkDistance
                    + " must be between log.checkpointInterval=" + checkpointInterval + " and " + (1 << 20)
                    + ", or the log fills before a checkpoint can empty it");
        }
    }
}
