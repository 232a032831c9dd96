package dev.lockstep.story;

import dev.lockstep.scenario.Violation;
import dev.lockstep.trace.Dispatch;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The causal past of an event under the happened-before relation: the earlier events of its node, the events of each
 * sender up to the send, and so on transitively. For each node this is a prefix of its events, so it is stored like a
 * vector clock.
 */
final class CausalPast {

    private final long[] latest;
    private final long firstKnown;

    private CausalPast(long[] latest, long firstKnown) {
        this.latest = latest;
        this.firstKnown = firstKnown;
    }

    /**
     * Computes the causal past of an event.
     *
     * @param dispatches the retained events of the run, oldest first
     * @param event the number of the event
     * @param involvedNodes nodes whose entire earlier history counts as causal, whether or not messages connect it to the
     *     event
     * @param nodes the number of nodes
     */
    static CausalPast of(List<Dispatch> dispatches, long event, BitSet involvedNodes, int nodes) {
        long[] latest = new long[nodes];
        involvedNodes.stream().filter(node -> node < nodes).forEach(node -> latest[node] = event);
        long first = dispatches.isEmpty() ? 0 : dispatches.get(0).event();
        int at = (int) Math.min(dispatches.size() - 1L, event - first);
        if (at >= 0 && dispatches.get(at).node() >= 0) {
            latest[dispatches.get(at).node()] = event;
        }
        for (; at >= 0; at--) {
            Dispatch dispatch = dispatches.get(at);
            if (dispatch.node() >= 0 && dispatch.event() <= latest[dispatch.node()] && dispatch.cause() >= first) {
                int sender = dispatches.get((int) (dispatch.cause() - first)).node();
                if (sender >= 0) {
                    latest[sender] = Math.max(latest[sender], dispatch.cause());
                }
            }
        }
        return new CausalPast(latest, first);
    }

    /** Returns the causal past of the violation of a run, or of its end if no single event is at fault. */
    static CausalPast of(Recording recording) {
        Violation violation = recording.violation();
        List<Dispatch> dispatches = recording.graph().dispatches();
        BitSet involvedNodes = recording.scope().nodes();
        int nodes = recording.cluster().size();
        Conflict conflict = recording.conflict().orElse(null);
        if (conflict != null) {
            return of(dispatches, conflict.last().event(), involvedNodes, nodes);
        }
        if (violation == null || violation.node() < 0 || recording.stall().isPresent()) {
            return ofEnd(nodes);
        }
        involvedNodes.set(violation.node());
        return of(dispatches, violation.event(), involvedNodes, nodes);
    }

    /** Returns the causal past of the end of a run, which contains every event. */
    static CausalPast ofEnd(int nodes) {
        long[] latest = new long[nodes];
        Arrays.fill(latest, Long.MAX_VALUE);
        return new CausalPast(latest, 0);
    }

    /** Returns whether a node's event is in the causal past. Events older than the retained ones are assumed to be. */
    boolean contains(int node, long event) {
        return node < 0 || event < firstKnown || event <= latest[node];
    }
}
