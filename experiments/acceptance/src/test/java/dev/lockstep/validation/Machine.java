package dev.lockstep.validation;

import java.util.Locale;

/**
 * What a request and an fsync cost on the machine of a real cluster. Both are measured apart from the predicted latency, and are
 * inputs of the model, as an operator would take them from etcd's metrics.
 *
 * @param requestMicros median latency of a serializable read, which a member answers without Raft or the disk
 * @param fsyncMicros mean of the member's {@code etcd_disk_wal_fsync_duration_seconds}
 */
record Machine(long requestMicros, long fsyncMicros) {

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "local request %.1f ms, fsync %.1f ms", requestMicros / 1e3, fsyncMicros / 1e3);
    }
}
