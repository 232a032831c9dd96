package org.example.microraft;

import io.microraft.executor.RaftNodeExecutor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Adapts the node's simulated executor to MicroRaft's interface. */
final class NodeExecutor implements RaftNodeExecutor {

    private final ScheduledExecutorService executor;

    NodeExecutor(ScheduledExecutorService executor) {
        this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public void submit(Runnable task) {
        executor.execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        var _ = executor.schedule(task, delay, unit);
    }
}
