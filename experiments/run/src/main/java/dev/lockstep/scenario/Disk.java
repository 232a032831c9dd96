package dev.lockstep.scenario;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.DiskModel;
import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * The disk model of a replica.
 *
 * @param fsync the latency of one fsync
 * @param writeByteNanos the time to write one byte, in nanoseconds; 1 corresponds to 1 GB/s
 */
public record Disk(DurationDistribution fsync, double writeByteNanos) {
    /** Two syncs in a row must fit virtual time. */
    private static final int MAX_FSYNC_DAYS = 50_000;

    /**
     * Validates the cost per byte.
     *
     * @throws IllegalArgumentException unless {@code 0 <= writeByteNanos < 1e12}
     */
    public Disk {
        if (fsync instanceof DurationDistribution.Constant constant
                && constant.value().toDays() > MAX_FSYNC_DAYS) {
            throw new IllegalArgumentException("fsync=" + fsync + " must be at most " + MAX_FSYNC_DAYS + "d");
        }
        if (!(writeByteNanos >= 0 && writeByteNanos < 1e12)) {
            throw new IllegalArgumentException(
                    "writeByteNanos=" + writeByteNanos + " must be at least 0 and below 1e12 nanoseconds");
        }
    }

    /** Returns the SSD of a cloud server: a median fsync latency of 500 us, and 250 MB/s. */
    public static Disk defaults() {
        return new Disk(DurationDistribution.logNormal(Duration.ofNanos(500_000), Duration.ofNanos(750_000)), 4);
    }

    /** Returns a disk whose writes and syncs take no time. */
    public static Disk instant() {
        return new Disk(DurationDistribution.ZERO, 0);
    }

    /** Returns a copy with this fsync latency. */
    public Disk withFsync(DurationDistribution time) {
        return new Disk(time, writeByteNanos);
    }

    @Internal
    public DiskModel model() {
        return new DiskModel(fsync.nanos(), writeByteNanos);
    }
}
