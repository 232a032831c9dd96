package dev.lockstep.realtime;

import dev.lockstep.host.DiskFate;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The coordinator's view of a node. It holds the intended state, which the node's actor reaches slightly later, between
 * two callbacks.
 */
final class NodeHandle {

    private static final int DOWN = -1;

    private final Actor actor;
    /** The number of starts and crashes, which is odd while the node is up. Also read by the threads that deliver messages. */
    private final AtomicInteger transitions = new AtomicInteger();

    private int pauses;
    private final long[] workBefore = new long[CpuWork.values().length];

    NodeHandle(Actor actor) {
        this.actor = actor;
    }

    Actor actor() {
        return actor;
    }

    boolean isUp() {
        return liveIncarnation() != DOWN;
    }

    /** Returns whether the node is up and in the given incarnation. */
    boolean isCurrent(int incarnation) {
        return liveIncarnation() == incarnation;
    }

    /** Returns the number of earlier crashes, or {@link #DOWN}. */
    private int liveIncarnation() {
        int count = transitions.get();
        return count % 2 == 1 ? count / 2 : DOWN;
    }

    /**
     * Starts the node if it is down. It must be marked as up after the command is queued, so that the command precedes all messages, and
     * before the command runs, so that no reply to its first messages is dropped. Whichever thread comes first marks it.
     */
    void start() {
        if (!isUp()) {
            int before = transitions.get();
            Runnable markUp = () -> transitions.compareAndSet(before, before + 1);
            actor.start(before > 0, markUp);
            markUp.run();
        }
    }

    void crash(DiskFate fate) {
        if (isUp()) {
            transitions.incrementAndGet();
            pauses = 0;
            actor.crash(fate);
        }
    }

    void pause() {
        if (isUp() && pauses++ == 0) {
            actor.pause();
        }
    }

    void resume() {
        if (pauses > 0 && --pauses == 0) {
            actor.resume();
        }
    }

    /** Adds a message from another node to the inbox. Thread-safe. */
    Inbox.Admission deliver(int from, Message message, int windowBytes) {
        int current = liveIncarnation();
        return current == DOWN
                ? Inbox.Admission.RECEIVER_DOWN
                : actor.offer(new InboxItem.Envelope(from, message, current, windowBytes));
    }

    /** Adds a message to the inbox regardless of its capacity, and returns whether the node is up. Thread-safe. */
    boolean receive(int from, Message message) {
        int current = liveIncarnation();
        if (current != DOWN) {
            actor.post(new InboxItem.Envelope(from, message, current));
        }
        return current != DOWN;
    }

    /** Resets the baseline of the work counters. */
    void beginMeasuring() {
        for (CpuWork kind : CpuWork.values()) {
            workBefore[kind.ordinal()] = actor.work(kind);
        }
    }

    /** Returns the units of work since measurement began. */
    long work(CpuWork kind) {
        return actor.work(kind) - workBefore[kind.ordinal()];
    }
}
