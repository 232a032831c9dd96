package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Operation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Invokes individual operations in addition to those of a workload. It observes the run on behalf of the workload
 * driver and filters out their events, so that a closed loop does not mistake their completions for its own.
 */
@Internal
public final class ManualOperations implements Observer {

    private final WorkloadDriver workload;
    private final Set<Long> ids = new TreeSet<>();

    public ManualOperations(WorkloadDriver workload) {
        this.workload = workload;
    }

    /** Returns the id of the next operation of the client with the given node id. */
    public long nextId(int node) {
        return workload.nextId(node);
    }

    /** Invokes an operation on the client with the given node id. */
    public void invoke(Host host, int node, Operation operation) {
        ids.add(nextId(node));
        workload.invoker().invoke(host, node, operation);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, NodeLifecycle.class);
    }

    @Override
    public boolean isDeferrable() {
        return workload.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof ClientEvent client && ids.contains(client.operationId()))) {
            workload.observe(timeNanos, node, event);
        }
    }
}
