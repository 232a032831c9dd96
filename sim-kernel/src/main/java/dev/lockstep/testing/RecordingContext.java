package dev.lockstep.testing;

import dev.lockstep.machine.ExitActions;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.Timer;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@link NodeContext} for unit tests. It records a node's effects in order and gives the test control of the clocks,
 * timers, random values and disk. Nothing happens automatically: to deliver a message, fire a timer or complete a sync,
 * the test invokes the node's callback itself.
 *
 * <p>Not thread-safe.
 */
public final class RecordingContext implements NodeContext {

    private final int id;
    private final RecordingStorage storage;
    private final List<Effect> effects = new ArrayList<>();
    private final Map<String, Long> deadlines = new TreeMap<>();
    private final Map<String, Long> drawCounts = new TreeMap<>();
    private final Deque<Long> plannedDraws = new ArrayDeque<>();
    private final ExitActions exitActions = new ExitActions();
    private final HostServices services = new HostServices() {
        @Override
        public void onExit(Runnable release) {
            exitActions.add(id, release);
        }
    };
    private long monotonicNanos;
    private long clockOffsetNanos;

    /** Creates the context of a node with empty storage. */
    public RecordingContext(int id) {
        this(id, new RecordingStorage());
    }

    /** Creates the context of a node with existing storage, as after a restart. */
    public RecordingContext(int id, RecordingStorage storage) {
        this.id = id;
        this.storage = storage;
        storage.recordTo(effects::add);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public long monotonicNanos() {
        return monotonicNanos;
    }

    @Override
    public long clockNanos() {
        return monotonicNanos + clockOffsetNanos;
    }

    @Override
    public void send(int to, Message message) {
        if (to < 0) {
            throw new IllegalArgumentException("to=" + to + " must be the id of a node, from 0");
        }
        effects.add(new Effect.Sent(to, message));
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (delayNanos < 0) {
            throw new IllegalArgumentException("delayNanos=" + delayNanos + " must be at least 0");
        }
        deadlines.put(timer.name(), monotonicNanos + delayNanos);
        effects.add(new Effect.TimerSet(timer, delayNanos));
    }

    @Override
    public void cancelTimer(Timer timer) {
        deadlines.remove(timer.name());
        effects.add(new Effect.TimerCancelled(timer));
    }

    @Override
    public RecordingStorage storage() {
        return storage;
    }

    @Override
    public long draw(Purpose purpose) {
        Long planned = plannedDraws.poll();
        if (planned != null) {
            return planned;
        }
        long count = drawCounts.merge(purpose.name(), 1L, Long::sum);
        return Mix.key(0, id, purpose.ordinal(), count, 0);
    }

    @Override
    public void charge(CpuWork work, int times) {
        effects.add(new Effect.Charged(work, times));
    }

    @Override
    public void emit(ProtocolEvent event) {
        effects.add(new Effect.Emitted(event));
    }

    @Internal
    @Override
    public HostServices hostServices() {
        return services;
    }

    /**
     * Simulates the exit of the node's process, which releases its non-heap resources, such as the threads of a hosted
     * library.
     */
    public void exit() {
        exitActions.runAll();
    }

    /** Advances both the monotonic clock and the time-of-day clock. Does not fire timers. */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time=" + time + " must not be negative");
        }
        monotonicNanos += time.toNanos();
    }

    /** Steps the time-of-day clock forwards or backwards, leaving the monotonic clock unchanged. */
    public void stepClock(Duration step) {
        clockOffsetNanos += step.toNanos();
    }

    /**
     * Queues values for the next calls of {@link #draw}, regardless of their purpose. Later calls return pseudorandom
     * values again.
     */
    public void planDraws(long... bits) {
        for (long planned : bits) {
            plannedDraws.add(planned);
        }
    }

    /** Returns whether the timer is set. */
    public boolean isSet(Timer timer) {
        return deadlines.containsKey(timer.name());
    }

    /**
     * Returns the time until the timer is due, in nanoseconds; negative if it is overdue.
     *
     * @throws IllegalStateException if the timer is not set
     */
    public long remainingNanos(Timer timer) {
        Long deadline = deadlines.get(timer.name());
        if (deadline == null) {
            throw new IllegalStateException("timer " + timer.name() + " is not set");
        }
        return deadline - monotonicNanos;
    }

    /**
     * Advances the clocks to a timer's deadline and clears the timer. The test should then call
     * {@link dev.lockstep.node.Node#timeout}.
     *
     * @throws IllegalStateException if the timer is not set
     */
    public void expire(Timer timer) {
        monotonicNanos += Math.max(0, remainingNanos(timer));
        deadlines.remove(timer.name());
    }

    /** Returns all effects since the last {@link #clearEffects()}, in order. */
    public List<Effect> effects() {
        return List.copyOf(effects);
    }

    /** Clears the recorded effects. Storage and timers are unaffected. */
    public void clearEffects() {
        effects.clear();
    }

    /** Returns the sent messages with their receivers, in order. */
    public List<Effect.Sent> sent() {
        return effectsOf(Effect.Sent.class);
    }

    /** Returns the messages sent to one node, in order. */
    public List<Message> sentTo(int to) {
        List<Message> messages = new ArrayList<>();
        for (Effect.Sent sent : sent()) {
            if (sent.to() == to) {
                messages.add(sent.message());
            }
        }
        return messages;
    }

    /** Returns the messages of the given type that were sent to one node, in order. A signed value counts as a message. */
    public <M extends Message> List<M> sentTo(int to, Class<M> kind) {
        return sentTo(to).stream()
                .map(message -> Envelope.openUntil(kind, message))
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns the emitted events, in order. */
    public List<ProtocolEvent> emitted() {
        List<ProtocolEvent> events = new ArrayList<>();
        for (Effect.Emitted emitted : effectsOf(Effect.Emitted.class)) {
            events.add(emitted.event());
        }
        return events;
    }

    /** Returns the emitted events of the given type, in order. */
    public <E extends ProtocolEvent> List<E> emitted(Class<E> kind) {
        List<E> events = new ArrayList<>();
        for (ProtocolEvent event : emitted()) {
            if (kind.isInstance(event)) {
                events.add(kind.cast(event));
            }
        }
        return events;
    }

    private <E extends Effect> List<E> effectsOf(Class<E> kind) {
        List<E> found = new ArrayList<>();
        for (Effect effect : effects) {
            if (kind.isInstance(effect)) {
                found.add(kind.cast(effect));
            }
        }
        return found;
    }
}
