package dev.lockstep.replication;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** The execution order of writes: their log order, as reported by the first correct server to apply each. */
final class LogOrder implements ExecutionOrder {

    private record Write(int client, Operation operation) {}

    private final BitSet byzantine = new BitSet();
    private final ExecutedRequests requests = new ExecutedRequests();
    private final TreeMap<Long, Write> unapplied = new TreeMap<>();
    private final Cluster cluster;

    LogOrder(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
        } else if (event instanceof ReplicaEvent.Applied applied && !byzantine.get(node)) {
            Write write = unapplied.remove(applied.operationId());
            if (write != null) {
                requests.executed(write.client(), applied.operationId(), 0, write.operation());
            }
        } else if (event instanceof ClientEvent.Invoked invoked
                && !invoked.operation().isReadOnly()) {
            unapplied.put(invoked.operationId(), new Write(node, invoked.operation()));
        } else if (event instanceof ClientEvent.Succeeded succeeded) {
            requests.answered(succeeded.operationId(), node, succeeded.operationId(), 0);
        }
    }

    /** Reports nothing if a client is Byzantine, because the writes that it sent need not be those that it invoked. */
    @Override
    public void tell(Listener listener) {
        if (byzantine.nextSetBit(cluster.replicas()) < 0) {
            requests.tell(listener);
        }
    }

    @Override
    public boolean isIncremental() {
        return true;
    }

    @Override
    public void retainOnly(LongPredicate isNeeded) {
        requests.retainOnly(isNeeded);
    }
}
