package dev.lockstep.gossip;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A context that records the messages and events of one callback, and the timers that are set. */
@Internal
public final class Effects extends ForwardingContext {
    private static final long NOT_SET = -1;

    private final List<Sent> sent = new ArrayList<>();
    private final List<ProtocolEvent> emitted = new ArrayList<>();
    private long[] deadlinesNanos = {};
    private long startNanos;

    /** A message and its receiver. */
    public record Sent(int to, Message message) {}

    void begin(NodeContext context) {
        use(context);
        startNanos = context.monotonicNanos();
        sent.clear();
        emitted.clear();
    }

    @Override
    public void send(int to, Message message) {
        sent.add(new Sent(to, message));
        super.send(to, message);
    }

    @Override
    public void emit(ProtocolEvent event) {
        emitted.add(event);
        super.emit(event);
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        int known = deadlinesNanos.length;
        if (timer.ordinal() >= known) {
            deadlinesNanos = Arrays.copyOf(deadlinesNanos, timer.ordinal() + 1);
            Arrays.fill(deadlinesNanos, known, deadlinesNanos.length, NOT_SET);
        }
        deadlinesNanos[timer.ordinal()] = monotonicNanos() + delayNanos;
        super.setTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(Timer timer) {
        unset(timer);
        super.cancelTimer(timer);
    }

    void unset(Timer timer) {
        if (isSet(timer)) {
            deadlinesNanos[timer.ordinal()] = NOT_SET;
        }
    }

    public boolean isSet(Timer timer) {
        return deadlineNanos(timer) != NOT_SET;
    }

    /** Returns whether a timer is set, and expires within the given time. */
    public boolean expiresWithin(Timer timer, long nanos) {
        return isSet(timer) && deadlineNanos(timer) - monotonicNanos() <= nanos;
    }

    /** Returns the monotonic time at which a timer expires, or -1 if it is not set. */
    public long deadlineNanos(Timer timer) {
        return timer.ordinal() < deadlinesNanos.length ? deadlinesNanos[timer.ordinal()] : NOT_SET;
    }

    /** Returns the monotonic time at the start of the callback. */
    public long startNanos() {
        return startNanos;
    }

    public List<Sent> sent() {
        return sent;
    }

    public List<ProtocolEvent> emitted() {
        return emitted;
    }

    /** Returns the number of messages of a type. */
    public int count(Class<? extends Message> type) {
        int count = 0;
        for (int i = 0; i < sent.size(); i++) {
            count += type.isInstance(sent.get(i).message()) ? 1 : 0;
        }
        return count;
    }

    /** Returns the first message of a type to a node, or null. */
    public <M extends Message> @Nullable M find(int to, Class<M> type) {
        for (int i = 0; i < sent.size(); i++) {
            Sent one = sent.get(i);
            if (one.to() == to && type.isInstance(one.message())) {
                return type.cast(one.message());
            }
        }
        return null;
    }

    public boolean hasSent(int to, Class<? extends Message> type) {
        return find(to, type) != null;
    }

    public boolean hasEmitted(Class<? extends ProtocolEvent> type) {
        for (int i = 0; i < emitted.size(); i++) {
            if (type.isInstance(emitted.get(i))) {
                return true;
            }
        }
        return false;
    }
}
