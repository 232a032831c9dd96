package dev.lockstep.raft;

/**
 * Options for read-only operations.
 *
 * @param mode how reads are served. All modes except {@code LOCAL_STALE} are linearizable
 * @param clockDriftBound for {@link ReadMode#LEASE}, the largest fraction by which one server's clock may run faster
 *     than another's. A lease lasts {@code electionTimeoutMin / (1 + clockDriftBound)}. Greater drift can cause stale
 *     reads
 */
public record ReadOptions(ReadMode mode, double clockDriftBound) {

    /** The default options, which follow production systems. */
    public static final ReadOptions DEFAULTS = new ReadOptions(
            // The default in etcd, and available in TiKV and MicroRaft. It is linearizable, needs no disk write, and
            // does not rely on clocks.
            ReadMode.READ_INDEX,
            // As in TiKV, which has a 9 s lease for a 10 s election timeout. Real clocks drift by about 0.0001.
            0.1);

    /** Validates the drift bound. */
    public ReadOptions {
        if (!(clockDriftBound >= 0 && clockDriftBound <= 10)) {
            throw new IllegalArgumentException(
                    "reads.clockDriftBound=" + clockDriftBound + " must be between 0 and 10");
        }
    }

    /** Creates options with the default drift bound. */
    public ReadOptions(ReadMode mode) {
        this(mode, DEFAULTS.clockDriftBound);
    }
}
