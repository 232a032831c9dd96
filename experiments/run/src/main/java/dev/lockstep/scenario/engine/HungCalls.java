package dev.lockstep.scenario.engine;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.hosting.WaitingThread;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports the calls into threaded libraries that had not returned when a run ended. A node cannot detect such a hang
 * itself, because its next message might end the wait.
 */
final class HungCalls {
    /** A call is suspicious once it has waited this long, or for half of a shorter run. */
    private static final long SUSPICIOUS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_NODES = 5;
    private static final int MAX_THREADS_PER_NODE = 6;

    private final SortedMap<Integer, List<WaitingThread>> byNode;
    private final Cluster cluster;

    HungCalls(SortedMap<Integer, List<WaitingThread>> byNode, Cluster cluster) {
        this.cluster = cluster;
        this.byNode = byNode;
    }

    /** Returns the violation for a run in which no event is left that could end a wait. */
    Optional<InvariantViolation> deadlock() {
        return firstStalled(0)
                .map(call -> new InvariantViolation(
                                FailedCode.DEADLOCK,
                                cluster.nameOf(call.getKey())
                                        + " has a call that waits forever: no thread, timer or message"
                                        + " is left that could wake it" + stacksOf(call.getKey()))
                        .rule(siteOf(call.getValue()))
                        .nodes(call.getKey()));
    }

    /** Returns the undecided result for a run of this length in which a call has waited suspiciously long. */
    Optional<Undecided> suspicion(long runNanos) {
        return firstStalled(Math.min(SUSPICIOUS_NANOS, runNanos / 2)).map(call -> {
            WaitingThread thread = call.getValue();
            return new Undecided(
                    FailedCode.DEADLOCK,
                    cluster.nameOf(call.getKey()),
                    0,
                    "a call was still waiting in " + siteOf(thread) + " when the run ended, and may never return");
        });
    }

    /** Returns the undecided result for the first of these busy loops, which are given as a method by node. */
    Optional<Undecided> unfinishedSpin(SortedMap<Integer, String> spins) {
        return spins.entrySet().stream()
                .findFirst()
                .map(spin -> new Undecided(
                        FailedCode.DEADLOCK,
                        cluster.nameOf(spin.getKey()),
                        0,
                        "a thread was still spinning in " + spin.getValue()
                                + " when its process or the run ended, and might never have stopped"));
    }

    /** Adds the waiting threads to a violation of the progress check. Returns any other violation unchanged. */
    InvariantViolation withStacks(InvariantViolation violation) {
        if (!violation.invariant().equals(Watchdog.NAME)) {
            return violation;
        }
        List<String> nodes = byNode.keySet().stream()
                .sorted((left, right) -> Boolean.compare(hasStalledCall(right), hasStalledCall(left)))
                .map(this::stacksOf)
                .filter(stacks -> !stacks.isEmpty())
                .toList();
        String shown = String.join("", nodes.subList(0, Math.min(nodes.size(), MAX_NODES)));
        String omitted = nodes.size() > MAX_NODES
                ? "\n  ... and " + NumberFormats.counted(nodes.size() - MAX_NODES, "more node")
                : "";
        return nodes.isEmpty() ? violation : violation.withDetail(violation.detail() + shown + omitted);
    }

    private boolean hasStalledCall(int node) {
        return byNode.getOrDefault(node, List.of()).stream().anyMatch(WaitingThread::isStalledCall);
    }

    private Optional<Map.Entry<Integer, WaitingThread>> firstStalled(long minNanos) {
        return byNode.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(thread -> thread.isStalledCall() && thread.waitedNanos() >= minNanos)
                        .map(thread -> Map.entry(node.getKey(), thread)))
                .findFirst();
    }

    /** Describes the threads of a node, except idle workers and those with the same stack as an earlier one. */
    private String stacksOf(int node) {
        List<String> seen = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (WaitingThread thread : byNode.getOrDefault(node, List.of())) {
            WaitingThread.Stack stack = thread.stack().get();
            if (!stack.site().isEmpty() && !seen.contains(stack.frames())) {
                seen.add(stack.frames());
                text.append(seen.size() <= MAX_THREADS_PER_NODE ? describe(node, thread) : "");
            }
        }
        int omitted = seen.size() - MAX_THREADS_PER_NODE;
        return omitted > 0
                ? text + "\n  ... and " + NumberFormats.counted(omitted, "more stack") + " on " + cluster.nameOf(node)
                : text.toString();
    }

    private String describe(int node, WaitingThread thread) {
        return "\n  \"" + thread.name() + "\" of " + cluster.nameOf(node) + " waits"
                + thread.stack().get().frames();
    }

    private static String siteOf(WaitingThread thread) {
        String site = thread.stack().get().site();
        return site.isEmpty() ? "unknown" : site;
    }
}
