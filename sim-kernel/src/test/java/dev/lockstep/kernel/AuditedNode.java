package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The {@link Auditor}'s model of one node. */
final class AuditedNode {

    /** One copy of a message that is in flight or in the inbox. */
    private record Copy(int from, long id, long atNanos, long sequence) {}

    /** A message that has not left, with the time at which it will unless the node pauses. */
    private record Departure(long id, long atNanos) {}

    final AuditedDisk disk = new AuditedDisk();

    /**
     * Counts the copies that arrived while the node was down, and those that arrived at the very instant of a crash or
     * restart.
     */
    long missed;

    long unsure;
    long cpuNanos;

    private final int id;
    private final List<Copy> copies = new ArrayList<>();
    private final List<Departure> outbox = new ArrayList<>();
    /** Deadlines on the node's monotonic clock, by the name of the timer. */
    private final Map<String, Long> deadlines = new TreeMap<>();

    private double cpuFactor = 1;
    private boolean drifted;
    private boolean up;
    private boolean paused;
    private long downSinceNanos = -1;
    private long bootNanos;
    private long startNanos;
    private long freeNanos;
    private long owedNanos;

    /** The CPU time of the last callback, and the factor at which it ran. */
    private long callbackCpuNanos;

    private double callbackFactor = 1;

    AuditedNode(int id) {
        this.id = id;
    }

    /** The model fixes the time of work when it begins. {@code SlowedWorkTest} covers a slowdown that ends during work. */
    boolean canPredict(double newFactor, long nowNanos) {
        boolean isBusy = up && (paused ? owedNanos > 0 : freeNanos > nowNanos);
        return !(isBusy && cpuFactor > 1 && newFactor < cpuFactor);
    }

    void setCpuFactor(double factor) {
        cpuFactor = factor;
    }

    /** Changes the clock's rate, which may round a timer's remaining time by a nanosecond. */
    void drifts() {
        drifted = true;
        deadlines.replaceAll((timer, deadline) -> deadline - 1);
    }

    void underWay(int from, long message, long atNanos, long sequence) {
        copies.add(new Copy(from, message, atNanos, sequence));
    }

    void happens(NodeLifecycle event, long nowNanos) {
        if (event instanceof NodeLifecycle.Crashed crashed) {
            assertThat(up).isTrue();
            boolean wasPaused = paused;
            up = false;
            paused = false;
            downSinceNanos = nowNanos;
            copies.removeIf(copy -> copy.from == id || copy.atNanos < nowNanos);
            assertThat(outbox).allMatch(lost -> wasPaused || lost.atNanos >= nowNanos);
            outbox.clear();
            deadlines.clear();
            disk.crash(nowNanos, crashed.fate());
            refundSlowdown(nowNanos);
        } else if (event instanceof NodeLifecycle.Started) {
            assertThat(up).isFalse();
            up = true;
            freeNanos = nowNanos;
            bootNanos = nowNanos;
            missUntil(nowNanos);
        } else if (event instanceof NodeLifecycle.Paused) {
            assertThat(up && !paused).isTrue();
            paused = true;
            owedNanos = Math.max(0, freeNanos - nowNanos);
        } else if (event instanceof NodeLifecycle.Resumed) {
            assertThat(up && paused).isTrue();
            paused = false;
            long pausedNanos = nowNanos + owedNanos - freeNanos;
            outbox.replaceAll(waiting -> new Departure(waiting.id, waiting.atNanos + pausedNanos));
            freeNanos = nowNanos + owedNanos;
        }
    }

    /** A crash refunds what a slowdown added to the unfinished part of the callback. */
    private void refundSlowdown(long nowNanos) {
        if (callbackFactor > 1) {
            long leftNanos = Math.max(0, startNanos + callbackCpuNanos - nowNanos);
            cpuNanos -= leftNanos - Math.round(leftNanos / callbackFactor);
        }
    }

    private void missUntil(long nowNanos) {
        for (Copy copy : List.copyOf(copies)) {
            boolean counted = copy.from != NodeContext.ENVIRONMENT && copy.atNanos <= nowNanos;
            if (copy.atNanos == downSinceNanos || copy.atNanos == nowNanos) {
                unsure += counted ? 1 : 0;
            } else if (copy.atNanos < nowNanos) {
                missed += counted ? 1 : 0;
                copies.remove(copy);
            }
        }
    }

    void starts(long nowNanos, long stored) {
        begin(nowNanos, nowNanos);
        disk.checkStored(stored);
    }

    void receives(long nowNanos, int from, long message, int sizeBytes, boolean tiesInOrder) {
        // a copy that may have been lost, and would have been handled by now, yields to its duplicate
        Copy received = copies.stream()
                .filter(copy -> copy.id == message && copy.from == from)
                .min(Comparator.comparing((Copy copy) ->
                                isUnsure(copy) && Math.max(freeNanos, copy.atNanos) < nowNanos && !drifted)
                        .thenComparingLong(Copy::atNanos)
                        .thenComparingLong(Copy::sequence))
                .orElseThrow(() -> new AssertionError("message " + message + " came once too often"));
        for (Copy other : copies) {
            assertThat(received.atNanos <= other.atNanos || isUnsure(other))
                    .as("%s before %s", received, other)
                    .isTrue();
            if (tiesInOrder && other.atNanos == received.atNanos && !isInput(other) && !isInput(received)) {
                assertThat(received.sequence <= other.sequence || isUnsure(other))
                        .as("%s before %s", received, other)
                        .isTrue();
            }
        }
        copies.remove(received);
        begin(nowNanos, received.atNanos);
        if (from != id) {
            spend(Chatter.RECEIVE_NANOS + sizeBytes);
        }
    }

    private static boolean isInput(Copy copy) {
        return copy.from == NodeContext.ENVIRONMENT;
    }

    /** Returns whether a copy arrived at the instant of a crash or restart, in which case it may or may not be lost. */
    private boolean isUnsure(Copy copy) {
        return copy.atNanos <= downSinceNanos || copy.atNanos == bootNanos;
    }

    void expires(long nowNanos, Timer timer, long monotonicNanos) {
        Long deadline = deadlines.remove(timer.name());
        assertThat(deadline).isNotNull().isLessThanOrEqualTo(monotonicNanos);
        begin(nowNanos, drifted ? nowNanos : deadline);
        spend(Chatter.TIMEOUT_NANOS);
    }

    void sets(Timer timer, long monotonicDeadline) {
        deadlines.put(timer.name(), monotonicDeadline);
    }

    void cancels(Timer timer) {
        deadlines.remove(timer.name());
    }

    /** Checks that a callback begins as soon as the node is free and its message or timer is due. */
    private void begin(long nowNanos, long dueNanos) {
        assertThat(up && !paused).isTrue();
        assertThat(outbox).as("what the last callback sent has left").isEmpty();
        assertThat(nowNanos).isGreaterThanOrEqualTo(freeNanos);
        if (!drifted) {
            assertThat(nowNanos).isEqualTo(Math.max(freeNanos, dueNanos));
        }
        startNanos = nowNanos;
        freeNanos = nowNanos;
        callbackCpuNanos = 0;
        callbackFactor = cpuFactor;
    }

    long instantNanos() {
        return freeNanos;
    }

    void spend(long nanos) {
        long spent = Math.round(nanos * cpuFactor);
        cpuNanos += spent;
        callbackCpuNanos += spent;
        freeNanos += spent;
    }

    void block(long untilNanos) {
        freeNanos = Math.max(freeNanos, untilNanos);
        outbox.replaceAll(waiting -> new Departure(waiting.id, freeNanos));
    }

    void willSend(long message) {
        outbox.add(new Departure(message, freeNanos));
    }

    /** Checks that a message departs when its own cost and any blocking sync are done, and returns the message. */
    long sends(long nowNanos, long sentNanos) {
        assertThat(up && !paused).isTrue();
        assertThat(outbox).isNotEmpty();
        assertThat(sentNanos).isEqualTo(nowNanos).isEqualTo(outbox.get(0).atNanos);
        return outbox.remove(0).id;
    }

    void close() {
        assertThat(up && !paused).isTrue();
        assertThat(outbox).isEmpty();
        assertThat(deadlines).isEmpty();
        assertThat(copies).allMatch(this::isUnsure);
        assertThat(startNanos).isLessThanOrEqualTo(freeNanos);
    }
}
