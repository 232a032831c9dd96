package dev.lockstep.catalog;

import dev.lockstep.data.RecordCopy;

/**
 * How the trials of an election experiment start and what they measure. The scenario defines the servers, timeouts,
 * network and disk.
 *
 * @param start the event that triggers the election
 * @param logs whether all servers are electable
 * @param isolated number of additional servers that are isolated for the whole trial; they still count toward the
 *     majority
 * @param measured when the measurement ends
 * @param stableHeartbeats with {@code STABLE_LEADER}: the number of heartbeat intervals for which a leader must last
 */
public record ElectionSetup(Start start, Logs logs, int isolated, Measured measured, int stableHeartbeats) {

    private static final int NONE_ISOLATED = 0;

    /** The set-up of the Raft paper's §9.3. */
    public static final ElectionSetup DEFAULTS =
            new ElectionSetup(Start.LEADER_CRASH, Logs.DIFFERENT, NONE_ISOLATED, Measured.LAST_HEARTBEAT, 2);

    /** Checks the numbers. */
    public ElectionSetup {
        if (isolated < 0) {
            throw new IllegalArgumentException("isolated=" + isolated + " must be at least 0");
        }
        if (stableHeartbeats < 0) {
            throw new IllegalArgumentException("stableHeartbeats=" + stableHeartbeats + " must be at least 0");
        }
    }

    /** This set-up with another start. */
    public ElectionSetup withStart(Start other) {
        return new ElectionSetup(other, logs, isolated, measured, stableHeartbeats);
    }

    /** This set-up with other logs. */
    public ElectionSetup withLogs(Logs other) {
        return new ElectionSetup(start, other, isolated, measured, stableHeartbeats);
    }

    /** This set-up with another number of isolated servers. */
    public ElectionSetup withIsolated(int other) {
        return new ElectionSetup(start, logs, other, measured, stableHeartbeats);
    }

    /** This set-up with another end of the measurement. */
    public ElectionSetup withMeasured(Measured other) {
        return new ElectionSetup(start, logs, isolated, other, stableHeartbeats);
    }

    /**
     * Checks that a leader can be elected at all.
     *
     * @param servers size of the cluster
     * @throws IllegalArgumentException if the remaining servers are not a majority
     */
    void requireMajority(int servers) {
        int allowed = servers - (servers / 2 + 1) - crashed();
        if (isolated > allowed) {
            String others = start == Start.LEADER_CRASH ? " in addition to the crashed leader" : "";
            throw new IllegalArgumentException("experiment.isolated=" + isolated
                    + (allowed < 0
                            ? " leaves no majority: nodes=" + servers + " must include more connected servers" + others
                            : " must be at most " + allowed + others + ", or no majority of nodes=" + servers
                                    + " is left to elect a leader"));
        }
    }

    /** This set-up, measured until the first server is elected, however briefly. */
    ElectionSetup untilFirstLeader() {
        return RecordCopy.with(withMeasured(Measured.STABLE_LEADER), "stableHeartbeats", 0);
    }

    /** Number of servers that crash. */
    int crashed() {
        return start == Start.LEADER_CRASH ? 1 : 0;
    }

    /** The event that triggers the election and starts the measurement. */
    public enum Start {
        /**
         * The leader has sent a heartbeat to all servers at the same time, and crashes at a uniformly random time in the
         * heartbeat interval that follows. Servers wait for their election timeouts from when that heartbeat reaches them.
         */
        LEADER_CRASH,
        /** All servers start as followers, each with an election timeout that begins now. */
        FRESH_TIMERS
    }

    /** What the servers have in their logs. */
    public enum Logs {
        /** All have the same log: any server is electable. */
        EQUAL,
        /**
         * No two have a log of the same length, and they are assigned at random in each trial; a crashed leader had the
         * longest. A server gets votes only from those whose logs are shorter than its own (§5.4.1).
         */
        DIFFERENT
    }

    /** When the measurement ends. */
    public enum Measured {
        /**
         * Every server that is neither crashed nor isolated is a new leader, or a first AppendEntries of one has arrived
         * there. A server that is in a higher term by then rejects it, and there will be another election.
         */
        LAST_HEARTBEAT,
        /** A server became leader that then stays leader of the newest term for a number of heartbeat intervals. */
        STABLE_LEADER
    }
}
