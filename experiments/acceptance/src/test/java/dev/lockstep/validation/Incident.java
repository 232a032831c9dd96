package dev.lockstep.validation;

import java.util.List;
import java.util.Locale;

/**
 * The incidents, with the values that the real trial and the simulation share. Member 0 is the leader when the load
 * starts. Times are in milliseconds from then. A change here outdates the saved samples.
 */
enum Incident {
    /** Each fsync of the leader takes 5 s. */
    DISK_STALL(10_000, 12_000),
    /** A spike of large writes offers four times what the leader's link can replicate. */
    OVERLOAD(3_000, 12_000),
    /** Member 2 is killed and returns with its disk from before the load. Then member 1 is down for the duration. */
    STALE_DISK(4_000, 12_000),
    /** Member 2 is cut off from the other members. */
    ISOLATED_MEMBER(9_000, 17_000),
    /** Member 2 is cut off from the leader only. */
    PARTIAL_PARTITION(9_000, 17_000),
    /** Each member in turn gets SIGTERM, and is started again after the duration. */
    ROLLING_RESTART(1_500, 12_000);

    /** Three members with etcd's default timers. Pre-vote is left to the version's default. */
    static final Setup CLUSTER = new Setup(3, 10, 100, 1_000, false, "lan", 30);

    static final long FAULT_MILLIS = 1_000;
    static final long STALLED_FSYNC_MILLIS = 5_000;
    static final long RESTORE_MILLIS = 500;
    static final long SECOND_CRASH_MILLIS = 3_500;
    static final long RESTART_GAP_MILLIS = 2_000;

    /** A write that has no response this long after the load has failed. */
    static final long DRAIN_MILLIS = 20_000;

    /** A period of Poisson arrivals, with their total rate per second. */
    record Phase(long startMillis, long stopMillis, int rate) {}

    final long durationMillis;
    final long loadMillis;

    Incident(long durationMillis, long loadMillis) {
        this.durationMillis = durationMillis;
        this.loadMillis = loadMillis;
    }

    List<Phase> load() {
        if (this != OVERLOAD) {
            return List.of(new Phase(0, loadMillis, CLUSTER.rate()));
        }
        long calmMillis = FAULT_MILLIS + durationMillis;
        return List.of(
                new Phase(0, FAULT_MILLIS, 30),
                new Phase(FAULT_MILLIS, calmMillis, 200),
                new Phase(calmMillis, loadMillis, 30));
    }

    int valueBytes() {
        return this == OVERLOAD ? 10_000 : 100;
    }

    /** What each member can send in total, or 0 for no limit. */
    long linkBytesPerSecond() {
        return this == OVERLOAD ? 1_000_000 : 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
