package dev.lockstep.measure.cluster;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.FailedCode;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Records the outcomes of administrative actions. */
public final class AdministrationLog implements Observer {

    private final SortedMap<Integer, ActionOutcome> outcomes = new TreeMap<>();
    private final IntUnaryOperator groupOfNode;

    /** Creates the log of a run without groups. */
    public AdministrationLog() {
        this.groupOfNode = node -> 0;
    }

    /** Creates the log of a run with these groups. */
    @Internal
    public AdministrationLog(GroupIds ids) {
        this.groupOfNode = node -> node < 0 ? 0 : ids.groupOf(node);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(AdministrationEvent.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof AdministrationEvent administration)) {
            return;
        }
        double seconds = timeNanos / NANOS_PER_SECOND;
        int request = administration.requestId();
        if (event instanceof AdministrationEvent.Requested requested) {
            outcomes.put(request, ActionOutcome.requested(requested.action(), groupOfNode.applyAsInt(node), seconds));
            return;
        }
        ActionOutcome open = outcomes.get(request);
        if (open == null || open.outcome() != ActionOutcome.Kind.PENDING) {
            throw FailedCode.ofCompletion(
                    node,
                    "request " + request + " was completed twice or was never made: " + event + " at node " + node);
        }
        outcomes.put(
                request,
                event instanceof AdministrationEvent.Refused refused
                        ? open.ended(ActionOutcome.Kind.REFUSED, seconds, refused.reason())
                        : open.ended(ActionOutcome.Kind.DONE, seconds, null));
    }

    /** Returns the outcome of each requested action, in scenario order. */
    public List<ActionOutcome> outcomes() {
        return new ArrayList<>(outcomes.values());
    }
}
