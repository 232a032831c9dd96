package dev.lockstep.hosting;

import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.Damaged;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that runs a guest. */
final class HostedNode implements NodeWrapper {

    private final Function<? super Services, ? extends Guest> factory;
    private final CallbackScope scope = new CallbackScope();
    private final HostedExecutor executor;
    private final Disk disk = new Disk(scope);
    private @Nullable Guest guest;

    HostedNode(TaskTurns turns, Function<? super Services, ? extends Guest> factory) {
        executor = new HostedExecutor(scope, turns);
        this.factory = factory;
    }

    @Override
    public @Nullable Object wrapped() {
        return guest;
    }

    @Override
    public void start(NodeContext context) {
        scope.begin(context);
        try {
            context.storage().expectErrors();
            guest = factory.apply(new Services(scope, executor, disk));
            executor.runReady();
        } finally {
            scope.end();
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        scope.begin(context);
        try {
            if (message instanceof HostedTask<?> task) {
                executor.run(task);
            } else if (message instanceof Disk.Flushed flushed) {
                disk.flushed(flushed);
            } else if (guest != null && !(message instanceof Damaged)) {
                guest.receive(from, message);
            }
            executor.runReady();
        } finally {
            scope.end();
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        scope.begin(context);
        try {
            executor.expire();
            executor.runReady();
        } finally {
            scope.end();
        }
    }
}
