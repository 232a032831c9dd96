package dev.lockstep.story;

import static dev.lockstep.node.TimeUnits.ONE_MILLI_NANOS;

import dev.lockstep.data.DurationText;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.trace.Dispatch;
import java.util.List;

/** Finds the peer that had been unusually silent when a node's timer expired. */
final class SilenceDetector {

    /** A peer counts as silent after this multiple of its mean message interval. */
    private static final int SILENCE_FACTOR = 3;

    private static final int MIN_MESSAGES = 4;

    /** The number of past events from which message intervals are estimated. */
    private static final int LOOKBACK_EVENTS = 50_000;

    private final List<Dispatch> dispatches;
    private final Cluster cluster;

    SilenceDetector(List<Dispatch> dispatches, Cluster cluster) {
        this.dispatches = dispatches;
        this.cluster = cluster;
    }

    /**
     * Returns a clause such as {@code , having received nothing from node 0 for 412ms}, or an empty string if no peer
     * was silent.
     */
    String before(Dispatch timeout) {
        int[] counts = new int[cluster.size()];
        long[] first = new long[cluster.size()];
        long[] last = new long[cluster.size()];
        int end = (int) (timeout.event() - dispatches.get(0).event());
        for (int i = Math.max(0, end - LOOKBACK_EVENTS); i < end; i++) {
            Dispatch dispatch = dispatches.get(i);
            int from = dispatch.from();
            boolean isFromPeer = dispatch.kind() == Dispatch.Kind.MESSAGE && cluster.isReplica(from);
            if (dispatch.node() == timeout.node() && isFromPeer && from != timeout.node()) {
                first[from] = counts[from]++ == 0 ? dispatch.timeNanos() : first[from];
                last[from] = dispatch.timeNanos();
            }
        }
        int silentPeer = -1;
        for (int peer = 0; peer < cluster.replicas(); peer++) {
            long meanInterval =
                    counts[peer] < MIN_MESSAGES ? Long.MAX_VALUE : (last[peer] - first[peer]) / (counts[peer] - 1);
            boolean isSilent = meanInterval < Long.MAX_VALUE / SILENCE_FACTOR
                    && timeout.timeNanos() - last[peer] > SILENCE_FACTOR * meanInterval;
            if (isSilent && (silentPeer < 0 || counts[peer] > counts[silentPeer])) {
                silentPeer = peer;
            }
        }
        if (silentPeer < 0) {
            return "";
        }
        long millis = Math.max(1, (timeout.timeNanos() - last[silentPeer]) / ONE_MILLI_NANOS);
        return ", having received nothing from " + cluster.nameOf(silentPeer, "node") + " for "
                + DurationText.formatNanos(millis * ONE_MILLI_NANOS);
    }
}
