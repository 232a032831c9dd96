package dev.lockstep.threads;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.threads.files.PageCache;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;

/** The events that wait until earlier file changes have left the {@link PageCache}. A timer runs only while one waits. */
final class DurableEvents {
    /** Bounds the number of early wake-ups on a clock that runs fast. */
    private static final long MIN_DELAY_NANOS = 1_000_000;

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final Timer timer;

    private record Waiting(long position, ProtocolEvent event) {}

    DurableEvents(Timer timer) {
        this.timer = timer;
    }

    /** Emits the event once all changes so far are durable, which may be at once. */
    void add(NodeContext context, ProtocolEvent event) {
        waiting.add(new Waiting(cacheOf(context).lastPosition(), event));
        emitDurable(context);
    }

    void emitDurable(NodeContext context) {
        while (!waiting.isEmpty()) {
            long delayNanos = cacheOf(context).nanosUntilDurable(waiting.element().position);
            if (delayNanos > 0) {
                context.setTimer(timer, Math.max(MIN_DELAY_NANOS, delayNanos));
                return;
            }
            cacheOf(context).reportedDurable(waiting.element().position);
            context.emit(waiting.remove().event);
            context.cancelTimer(timer);
        }
    }

    private static PageCache cacheOf(NodeContext context) {
        return Objects.requireNonNull(PageCache.of(context.storage()));
    }
}
