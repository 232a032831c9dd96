package dev.lockstep.control;

import dev.lockstep.random.Mix;

/** Detects the windows in which leaders changed, or replicas stopped or started. */
final class ClusterChanges {

    /** Among many groups, some are always changing. */
    private static final double TOLERATED_FRACTION = 0.05;

    private long[] states = new long[0];

    /** Returns whether many groups differ from the previous call. */
    boolean occurredIn(Window window) {
        boolean isFirst = states.length == 0;
        if (isFirst) {
            states = new long[window.groups()];
        }
        int changed = 0;
        for (int group = 0; group < states.length; group++) {
            long state = window.leaderOf(group).orElse(-1);
            for (int replica : window.replicasOf(group)) {
                state = Mix.mix(state, window.isUp(replica) ? 1 : 0);
            }
            changed += state == states[group] ? 0 : 1;
            states[group] = state;
        }
        return !isFirst && changed > TOLERATED_FRACTION * states.length;
    }
}
