package dev.lockstep.realtime;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DropReason;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import org.jspecify.annotations.Nullable;

/**
 * A node as the conducting thread sees it: the state that it is meant to be in, which its actor reaches a little later,
 * between two callbacks.
 */
final class NodeHandle {

    private static final int DOWN = -1;

    private final int node;
    private final Actor actor;
    /** Number of crashes before the life that the node has, or {@link #DOWN}. Whoever brings messages reads it, too. */
    private volatile int life = DOWN;

    private int crashes;
    private int pauses;
    private final long[] workBefore = new long[CpuWork.values().length];

    NodeHandle(int node, Actor actor) {
        this.node = node;
        this.actor = actor;
    }

    int node() {
        return node;
    }

    Actor actor() {
        return actor;
    }

    boolean isUp() {
        return life != DOWN;
    }

    /** Whether this is what the node that runs now did, and not one before a crash. */
    boolean isPresent(int incarnation) {
        return life == incarnation;
    }

    /** Starts the node if it is down. */
    void start() {
        if (!isUp()) {
            actor.start(crashes > 0);
            // not before the order to start, which comes first then
            life = crashes;
        }
    }

    void crash(DiskFate fate) {
        if (isUp()) {
            life = DOWN;
            crashes++;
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

    /** Puts a message of another node into the inbox. Returns why a message is lost, or null. Any thread may do so. */
    @Nullable
    DropReason deliver(int from, Message message, Runnable release) {
        int present = life;
        if (present == DOWN) {
            release.run();
            return DropReason.RECEIVER_DOWN;
        }
        return actor.offer(new Mail.Letter(from, message, present, release)) ? null : DropReason.QUEUE_FULL;
    }

    /** Puts a message into the node's inbox; says whether the node is up. Any thread may do so. */
    boolean receive(int from, Message message) {
        int present = life;
        if (present != DOWN) {
            actor.post(new Mail.Letter(from, message, present));
        }
        return present != DOWN;
    }

    /** Counts work from now on. */
    void beginMeasuring() {
        for (CpuWork kind : CpuWork.values()) {
            workBefore[kind.ordinal()] = actor.work(kind);
        }
    }

    /** Units of work since measuring began. */
    long work(CpuWork kind) {
        return actor.work(kind) - workBefore[kind.ordinal()];
    }
}
