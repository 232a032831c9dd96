package dev.lockstep.threads.scheduler;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.hosting.WaitingThread;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the threads of an incarnation that cannot continue although they form no {@linkplain Deadlocks cycle}, because
 * they wait for a future, latch, condition or notification. Called by the host, when all threads are blocked.
 */
public final class Hangs {
    private static final int MAX_STACKS = 10;

    private final Incarnation incarnation;
    private final Collection<GuestThread> threads;

    /** Creates a view of the incarnation's threads. */
    public Hangs(Incarnation incarnation) {
        this.incarnation = incarnation;
        threads = incarnation.scheduler.threads();
    }

    /**
     * Returns a violation if only a message could wake any thread, or null. The caller must know that no message will be
     * delivered, because the guest's {@code start} has not returned.
     */
    public @Nullable InvariantViolation ofStart() {
        if (incarnation.scheduler.nextDeadline() != Incarnation.NEVER || waitsForOutside()) {
            return null;
        }
        StringBuilder text = new StringBuilder(incarnation.name()
                + " never returns from start: no thread, timer, sync or socket is left that could wake it");
        String rule = null;
        int count = 0;
        for (GuestThread thread : List.copyOf(threads)) {
            StackTraceElement[] stack = incarnation.stackOf(thread);
            String site = CallSites.innermostMethod(stack);
            rule = rule == null ? site : rule;
            if (!site.equals(CallSites.UNKNOWN) && ++count <= MAX_STACKS) {
                text.append("\n  \"" + thread.getName() + "\" waits" + CallSites.format(stack));
            }
        }
        text.append(count > MAX_STACKS ? "\n  ... and " + (count - MAX_STACKS) + " more threads" : "");
        return rule == null
                ? null
                : new InvariantViolation(FailedCode.DEADLOCK, text.toString())
                        .rule(rule)
                        .nodes(incarnation.node());
    }

    /**
     * Implements {@link dev.lockstep.hosting.ThreadedProcess#waitingThreads}.
     *
     * @param isStarting whether {@code start} has not returned, so that it is the only call
     * @param undeliveredNanos the time of the first message that is held back until it returns, or {@link
     *     Incarnation#NEVER}
     */
    public List<WaitingThread> atEnd(long nowNanos, boolean isStarting, long undeliveredNanos) {
        // a server may stay in its main method for as long as it serves sockets
        boolean isServing = isStarting && waitsForOutside();
        List<GuestThread> sorted = new ArrayList<>(threads);
        sorted.removeIf(thread -> !thread.isBlocked || !(thread.isCall || thread.deadline == Incarnation.NEVER));
        sorted.sort(Comparator.comparing(thread -> !thread.isCall));
        List<WaitingThread> waiting = new ArrayList<>();
        for (GuestThread thread : sorted) {
            boolean isIndefinite = thread.deadline == Incarnation.NEVER && !thread.waitsForOutside;
            long sinceNanos = Math.min(isIndefinite ? thread.blockedNanos : Incarnation.NEVER, undeliveredNanos);
            boolean isStalled = thread.isCall && !isServing && sinceNanos != Incarnation.NEVER;
            thread.recordsFinalStack = true;
            waiting.add(new WaitingThread(
                    thread.getName(),
                    isStalled,
                    Math.max(0, nowNanos - (isStalled ? sinceNanos : thread.blockedNanos)),
                    () -> finalStackOf(thread)));
        }
        return waiting;
    }

    /** Implements {@link dev.lockstep.hosting.ThreadedProcess#unfinishedSpin}. */
    public @Nullable String unfinishedSpin() {
        GuestThread thread = incarnation.scheduler.unfinishedSpinner();
        if (thread == null) {
            return null;
        }
        String site = finalStackOf(thread).site();
        return site.isEmpty() ? CallSites.UNKNOWN : site;
    }

    private boolean waitsForOutside() {
        return threads.stream().anyMatch(thread -> thread.waitsForOutside);
    }

    private static WaitingThread.Stack finalStackOf(GuestThread thread) {
        StackTraceElement[] stack =
                thread.finalStack == null ? new StackTraceElement[0] : thread.finalStack.getStackTrace();
        String site = CallSites.innermostMethod(stack);
        return new WaitingThread.Stack(site.equals(CallSites.UNKNOWN) ? "" : site, CallSites.format(stack));
    }
}
