package dev.lockstep.measure.latency;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.SlowOperation;
import dev.lockstep.measure.latency.WindowedLatencies.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records latency by kind of operation, and the slowest operations. */
public final class KindMeasure {

    /** Bounds the number of kinds, since a third-party protocol may give every operation a distinct name. */
    private static final int MAX_KINDS = 50;

    private static final int SLOWEST = 10;

    private final TreeMap<String, Kind> kinds = new TreeMap<>();
    private final PriorityQueue<SlowOperation> slowest =
            new PriorityQueue<>(Comparator.comparingDouble(SlowOperation::latencyMillis));

    private static final class Kind {
        private final ReadPathLatencies latencies = new ReadPathLatencies();
        private long failed;
        private long abandoned;
        private long failedInWindow;
        private long abandonedInWindow;
    }

    /**
     * Records a completed operation.
     *
     * @param phases the phase breakdown, already updated for this operation; null if the protocol reports no phases
     */
    public void ended(
            int client,
            OperationSummary operation,
            long endNanos,
            boolean isInWindow,
            @Nullable PhaseLatencies phases) {
        Kind kind = kind(operation.kind);
        if (operation.isSuccess()) {
            long nanos = endNanos - operation.startNanos;
            if (operation.isReadOnly) {
                kind.latencies.recordRead(operation.detail, nanos, isInWindow);
            } else {
                kind.latencies.recordWrite(nanos, isInWindow);
            }
            if (slowest.size() < SLOWEST
                    || nanos / NANOS_PER_MILLI > slowest.element().latencyMillis()) {
                addSlowest(client, operation, nanos, phases);
            }
        } else if (operation.status == OperationSummary.Status.FAILED) {
            kind.failed++;
            kind.failedInWindow += isInWindow ? 1 : 0;
        } else {
            kind.abandoned++;
            kind.abandonedInWindow += isInWindow ? 1 : 0;
        }
    }

    private Kind kind(String name) {
        Kind known = kinds.get(name);
        if (known == null) {
            known = kinds.computeIfAbsent(kinds.size() < MAX_KINDS ? name : "others", key -> new Kind());
        }
        return known;
    }

    private void addSlowest(int client, OperationSummary operation, long nanos, @Nullable PhaseLatencies phases) {
        String phase = phases == null ? null : phases.lastLongest();
        slowest.add(new SlowOperation(
                operation.startNanos / NANOS_PER_SECOND,
                client,
                operation.kind,
                operation.key(),
                nanos / NANOS_PER_MILLI,
                phase,
                phase == null || phases == null ? null : phases.lastLongestNanos() / NANOS_PER_MILLI,
                List.of()));
        if (slowest.size() > SLOWEST) {
            slowest.remove();
        }
    }

    /** Returns the kinds that have a completed operation, sorted by name. */
    public List<KindLatency> kinds(Span span) {
        List<KindLatency> all = new ArrayList<>();
        kinds.forEach((name, kind) -> all.add(
                span == Span.WINDOW
                        ? kind.latencies.summary(name, kind.failedInWindow, kind.abandonedInWindow, span)
                        : kind.latencies.summary(name, kind.failed, kind.abandoned, span)));
        return all;
    }

    /** Returns the latencies of the successful reads or writes, of all kinds. */
    public LatencySample total(Access access, Span span) {
        LatencySample total = new LatencySample();
        kinds.values().forEach(kind -> kind.latencies.addTo(total, access, span));
        return total;
    }

    /** Returns the slowest operations in descending order of latency, with ties broken by start time. */
    public List<SlowOperation> slowest() {
        return slowest.stream()
                .sorted(Comparator.comparingDouble(SlowOperation::latencyMillis)
                        .reversed()
                        .thenComparingDouble(SlowOperation::atSeconds)
                        .thenComparingInt(SlowOperation::client))
                .toList();
    }
}
