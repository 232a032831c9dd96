package dev.lockstep.sweep;

/**
 * Thrown when a run of a sweep ends with an exception other than a violation. This indicates a defect in a protocol, a
 * model or the kernel.
 */
public final class SweepFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Cell cell;
    private final long seed;

    SweepFailedException(Cell cell, long seed, Throwable cause) {
        super(cell.text() + ", seed " + seed + ": " + cause.getMessage(), cause);
        this.cell = cell;
        this.seed = seed;
    }

    /** Returns the cell of the failed run. */
    public Cell cell() {
        return cell;
    }

    /** Returns the seed of the failed run. */
    public long seed() {
        return seed;
    }
}
