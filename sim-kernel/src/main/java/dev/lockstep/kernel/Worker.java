package dev.lockstep.kernel;

import dev.lockstep.machine.SlowedWork;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a node that spends CPU time on jobs. It slows down, pauses and crashes with its node, and
 * competes for the cores of a shared machine. Waiting jobs count as entries of the node's inbox.
 *
 * <p>Incoming and outgoing jobs each have a FIFO queue, and sending takes precedence. With one queue, a burst of
 * requests would pass each stage as a whole, and nothing would complete in between.
 */
final class Worker {

    /** Receives the slab entry of a finished job. */
    @FunctionalInterface
    interface Stage {
        void accept(int entry, long nowNanos);
    }

    private record Job(long nanos, int entry, Stage next) {}

    /** The time for sending per unit of time for receiving. It exceeds usual fan-outs, yet starves no request. */
    private static final int SEND_WEIGHT = 16;

    private final int node;
    private final int thread;
    private final NodeTable nodes;
    private final NodeLoop nodeLoop;
    private final Queue<Job> incoming = new ArrayDeque<>();
    private final Queue<Job> outgoing = new ArrayDeque<>();
    private final InboxMeter meter = new InboxMeter();
    private final Runnable onDue = this::finish;

    /** The job that has left the queue. During a pause, it has the remaining time. */
    private @Nullable Job current;

    /** The CPU time of the current job, while it runs. */
    private @Nullable SlowedWork running;

    /** How much more weighted time incoming jobs have had than outgoing ones, while both waited. */
    private long incomingLeadNanos;

    private long cpuNanos;

    Worker(int node, int thread, NodeTable nodes, NodeLoop nodeLoop) {
        this.node = node;
        this.thread = thread;
        this.nodes = nodes;
        this.nodeLoop = nodeLoop;
    }

    /** Passes an entry to the next stage after the earlier jobs of its direction and the given CPU time. */
    void submit(long nanos, int entry, Stage next, long nowNanos) {
        if (nanos == 0 && isIdle()) {
            next.accept(entry, nowNanos);
            return;
        }
        Job job = new Job(nanos, entry, next);
        if (isIdle()) {
            current = job;
            proceed(nowNanos);
        } else {
            (nodeLoop.slab.from(entry) == node ? outgoing : incoming).add(job);
            meter.enqueued(0, nowNanos);
            nodes.inboxes.enqueued(node, nowNanos);
        }
    }

    private boolean isIdle() {
        return current == null && incoming.isEmpty() && outgoing.isEmpty();
    }

    private boolean isRunnable() {
        return running == null && !isIdle() && (nodes.flags(node) & NodeTable.PAUSED) == 0;
    }

    /** Runs the next job, or queues for a core. */
    void proceed(long nowNanos) {
        MachineCores cores = nodes.sharedCores(node);
        if (cores == null || cores.isAvailable(nowNanos)) {
            run(nowNanos);
        } else if (isRunnable()) {
            cores.enqueue(node, thread, nodeLoop.agenda, nowNanos);
        }
    }

    /** Runs the next job, if there is one, on a core that is free. */
    void run(long nowNanos) {
        if (!isRunnable()) {
            return;
        }
        if (current == null) {
            current = takeNext();
            meter.dequeued(0, nowNanos);
            nodes.inboxes.dequeued(node, nowNanos);
        }
        double factor = nodes.cpuFactor(node);
        long nanos = Math.round(current.nanos * factor);
        running = new SlowedWork(nowNanos, Math.addExact(nowNanos, nanos), factor);
        cpuNanos += nanos;
        nodeLoop.sender.schedule(running.endNanos(), onDue);
        MachineCores cores = nodes.sharedCores(node);
        if (cores != null) {
            cores.occupy(node, nowNanos, nanos, factor);
        }
    }

    private Job takeNext() {
        if (incoming.isEmpty() || outgoing.isEmpty()) {
            incomingLeadNanos = 0;
            return (incoming.isEmpty() ? outgoing : incoming).remove();
        }
        boolean isIncoming = incomingLeadNanos < 0;
        Job job = (isIncoming ? incoming : outgoing).remove();
        incomingLeadNanos += isIncoming ? SEND_WEIGHT * job.nanos : -job.nanos;
        return job;
    }

    /** An event cannot leave the agenda, so this is also called for work that has since moved. */
    private void finish() {
        long nowNanos = nodeLoop.nowNanos();
        Job job = current;
        if (job != null && running != null && running.endNanos() <= nowNanos) {
            current = null;
            running = null;
            job.next.accept(job.entry, nowNanos);
            proceed(nowNanos);
        }
    }

    /** Shortens the running job if the node's CPU factor has dropped. */
    void factorChanged(long nowNanos) {
        if (running != null) {
            cpuNanos -= running.reschedule(nowNanos, nowNanos, nodes.cpuFactor(node));
            nodeLoop.sender.schedule(running.endNanos(), onDue);
        }
    }

    /** Interrupts the running job until {@link #proceed}. */
    void pause(long nowNanos) {
        if (current != null && running != null) {
            long leftNanos = running.remainingNanos(nowNanos);
            cpuNanos -= leftNanos;
            current = new Job(Math.round(leftNanos / running.factor()), current.entry, current.next);
            running = null;
        }
    }

    /** Discards all jobs. The caller clears the meter of the node's inbox. */
    void crash(long nowNanos) {
        pause(nowNanos);
        if (current != null) {
            nodeLoop.slab.release(current.entry);
            current = null;
        }
        while (!isIdle()) {
            nodeLoop.slab.release(takeNext().entry);
        }
        meter.cleared(0, nowNanos);
    }

    /** Returns the CPU time spent so far. */
    long cpuNanos() {
        return cpuNanos - (running == null ? 0 : running.remainingNanos(nodeLoop.nowNanos()));
    }

    long waitedNanos() {
        return meter.waitedNanos(0, nodeLoop.nowNanos());
    }

    int departures() {
        return meter.departures(0);
    }
}
