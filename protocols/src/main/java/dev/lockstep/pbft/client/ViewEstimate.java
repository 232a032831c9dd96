package dev.lockstep.pbft.client;

import dev.lockstep.pbft.Quorums;
import java.util.Arrays;

/** A client's estimate of the current view, and hence of the primary: the highest view reached by f + 1 replicas. */
final class ViewEstimate {

    private final Quorums quorums;
    private final long[] views;
    private long estimate;

    ViewEstimate(Quorums quorums) {
        this.quorums = quorums;
        views = new long[quorums.replicas()];
    }

    /** Records the view reported in a replica's reply, and returns whether the estimate has changed. */
    boolean recordView(int replica, long view) {
        long before = estimate;
        if (view > views[replica]) {
            views[replica] = view;
            if (view > estimate) {
                long[] sorted = views.clone();
                Arrays.sort(sorted);
                // f + 1 replicas, and so a correct one, have reached at least this view
                estimate = sorted[sorted.length - quorums.weak()];
            }
        }
        return estimate != before;
    }

    /** Returns the primary of the estimated view. */
    int primary() {
        return quorums.primary(estimate);
    }
}
