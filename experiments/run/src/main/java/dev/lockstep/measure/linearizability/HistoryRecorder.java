package dev.lockstep.measure.linearizability;

import dev.lockstep.check.History;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import java.util.List;

/**
 * Records the operation history of a run. Every operation is retained, at about 50 bytes plus its request and response.
 */
public final class HistoryRecorder implements Observer {

    private final History<Operation, Outcome> history = new History<>();

    /** Returns the operation history so far. */
    public History<Operation, Outcome> history() {
        return history;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            history.invoke(invoked.operationId(), node, timeNanos, invoked.operation());
        } else if (event instanceof ClientEvent.Succeeded succeeded) {
            history.ok(succeeded.operationId(), timeNanos, succeeded.outcome());
        } else if (event instanceof ClientEvent.Failed failed) {
            history.fail(failed.operationId(), timeNanos);
        } else if (event instanceof ClientEvent.Abandoned abandoned) {
            history.unknown(abandoned.operationId());
        }
    }
}
