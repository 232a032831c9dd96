package dev.lockstep.peers;

import java.util.List;

/**
 * A run that both Lockstep and Kafka's simulation can execute: five voters elect a leader and commit small writes.
 *
 * @param name the label of its row
 * @param entries the number of writes to commit
 * @param writesPerTick the number of writes per {@link #TICK_MILLIS}
 * @param variant the faults and checks
 */
record WriteLoad(String name, int entries, int writesPerTick, Variant variant) {

    static final int VOTERS = 5;

    /** The mean interval between writes in Kafka's own tests. */
    static final int TICK_MILLIS = 3;

    static final int RESTART_AFTER_MILLIS = 1_000;

    enum Variant {
        /** No faults, and each simulator's default checks and snapshots. */
        DEFAULT,
        /** The leader crashes after half of the writes, and restarts after {@link WriteLoad#RESTART_AFTER_MILLIS}. */
        LEADER_CRASH,
        /** No faults, checks or snapshots. */
        UNCHECKED
    }

    static List<WriteLoad> all(Effort effort) {
        return List.of(
                        new WriteLoad("100 entries", 100, 1, Variant.DEFAULT),
                        new WriteLoad("1,000 entries", 1_000, 1, Variant.DEFAULT),
                        new WriteLoad("10,000 entries", 10_000, 1, Variant.DEFAULT),
                        new WriteLoad("1,000, leader crash", 1_000, 1, Variant.LEADER_CRASH),
                        new WriteLoad("1,000, unchecked", 1_000, 1, Variant.UNCHECKED),
                        new WriteLoad("30,000, batched", 30_000, 30, Variant.DEFAULT))
                .stream()
                .filter(load -> load.entries / load.writesPerTick <= effort.maxTicks)
                .toList();
    }
}
