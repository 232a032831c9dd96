package org.example.microraft;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import java.util.function.LongPredicate;
import org.example.microraft.MicroRaftEvent.Applied;

/** Writes in the order of the log, as the first server tells it that carries one out. */
final class LogOrder implements ExecutionOrder {

    private final ExecutedRequests requests = new ExecutedRequests();
    private long lastIndex;

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Applied applied && applied.index() > lastIndex) {
            lastIndex = applied.index();
            if (applied.command() instanceof Command.Write write && !applied.isRepeated()) {
                requests.executed(write.client(), write.operationId(), 0, write.operation());
            }
        } else if (event instanceof ClientEvent.Succeeded succeeded) {
            requests.answered(succeeded.operationId(), node, succeeded.operationId(), 0);
        }
    }

    @Override
    public void tell(Listener listener) {
        requests.tell(listener);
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
