package dev.lockstep.metric;

import dev.lockstep.measure.recording.CostListener;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.protocol.LowerBound;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@link ProtocolCost}s of the rows of one run. A replica counts in a row while it is up and has that row's labels: if it
 * leads during 100 of 400 operations, the leader's row divides its bytes of that time by 100.
 */
final class CostColumns implements CostListener {
    /** The sums over the replicas of a row. */
    private static final class Row {
        long allocatedBytes;
        long operations;
        double seconds;
        final LongSummaryStatistics heap = new LongSummaryStatistics();
        boolean isHeapIncomplete;
    }

    /** A period, the measurement window or its fallback. */
    private final class Span {
        final Map<RowKey, Row> rows = new HashMap<>();
        final LongPredicate contains;
        final LongToDoubleFunction secondsUntil;
        long operations;

        /** How much of this span each replica has been counted for. Empty once it has ended. */
        long[] countedOperations = new long[replicas];

        double[] countedSeconds = new double[replicas];

        Span(LongPredicate contains, LongToDoubleFunction secondsUntil) {
            this.contains = contains;
            this.secondsUntil = secondsUntil;
        }

        Row row(RowKey key) {
            return rows.computeIfAbsent(key, first -> new Row());
        }

        void count(int replica, long nowNanos) {
            double seconds = secondsUntil.applyAsDouble(nowNanos);
            if (!down.get(replica) && (seconds > countedSeconds[replica] || operations > countedOperations[replica])) {
                Row row = row(keys.of(replica, ""));
                row.operations += operations - countedOperations[replica];
                row.seconds += seconds - countedSeconds[replica];
            }
            countedOperations[replica] = operations;
            countedSeconds[replica] = seconds;
        }

        void end(long nowNanos) {
            IntStream.range(0, replicas).forEach(replica -> count(replica, nowNanos));
            countedOperations = new long[0];
            countedSeconds = new double[0];
        }
    }

    private final Split split;
    private final RowKeys keys;
    private final int replicas;
    private final long plannedEndNanos;
    private final boolean needsHeap;
    private final BitSet down = new BitSet();

    /** The periods so far, or the window and its fallback. */
    private final List<Span> spans = new ArrayList<>();

    /** The spans that have not ended. */
    private List<Span> open = List.of();

    /** The latest sample of the heaps in each period, by its time. */
    private final Map<Integer, Map.Entry<Long, Map<RowKey, Row>>> heaps = new HashMap<>();

    CostColumns(Split split, RunRecorder.Start run, RowKeys keys, boolean needsHeap) {
        this.split = split;
        this.keys = keys;
        this.replicas = run.cluster().replicas();
        this.plannedEndNanos = run.endNanos();
        this.needsHeap = needsHeap;
        if (!split.isTimed()) {
            SignalWindow window = new SignalWindow(run);
            spans.add(new Span(window::contains, window::seconds));
            spans.add(new Span(window::fallbackContains, window::fallbackSeconds));
            open = List.copyOf(spans);
        }
    }

    @Override
    public List<Long> heapTimesNanos() {
        return !needsHeap
                ? List.of()
                : IntStream.range(0, (int) split.periods(plannedEndNanos))
                        .mapToObj(period -> split.untilNanos(period, plannedEndNanos))
                        .map(nanos -> nanos < plannedEndNanos ? nanos : Long.MAX_VALUE)
                        .toList();
    }

    /** Ends the periods before the present, and returns the open spans. */
    private List<Span> advanceTo(long nowNanos) {
        while (split.isTimed()
                && spans.size() < split.periods(plannedEndNanos)
                && split.fromNanos(spans.size()) <= nowNanos) {
            long fromNanos = split.fromNanos(spans.size());
            long untilNanos = split.untilNanos(spans.size(), plannedEndNanos);
            open.forEach(span -> span.end(fromNanos));
            spans.add(new Span(
                    nanos -> split.contains(nanos, plannedEndNanos),
                    nanos -> (Math.min(nanos, untilNanos) - fromNanos) / 1e9));
            open = List.of(spans.getLast());
        }
        return open;
    }

    @Override
    public void allocated(long timeNanos, int replica, String kind, long bytes) {
        for (Span span : advanceTo(timeNanos)) {
            if (span.contains.test(timeNanos)) {
                span.row(keys.of(replica, kind)).allocatedBytes += bytes;
            }
        }
    }

    @Override
    public void retained(long timeNanos, int replica, long bytes, boolean isComplete) {
        if (needsHeap && split.contains(timeNanos - 1, plannedEndNanos)) {
            Row row = heaps.merge(
                            split.indexOf(timeNanos - 1, plannedEndNanos),
                            Map.entry(timeNanos, new HashMap<>()),
                            (earlier, later) -> earlier.getKey() == timeNanos ? earlier : later)
                    .getValue()
                    .computeIfAbsent(keys.of(replica, ""), first -> new Row());
            row.heap.accept(bytes);
            row.isHeapIncomplete |= !isComplete;
        }
    }

    void succeeded(long timeNanos) {
        for (Span span : advanceTo(timeNanos)) {
            span.operations += span.contains.test(timeNanos) ? 1 : 0;
        }
    }

    /** Counts a replica for its former key. */
    void changing(long timeNanos, int replica) {
        advanceTo(timeNanos).forEach(span -> span.count(replica, timeNanos));
        down.set(replica, !keys.isUp(replica));
    }

    /** Ends the run, and returns the keys of its rows. */
    Set<RowKey> end(long endNanos, boolean hasWindow) {
        advanceTo(endNanos - 1).forEach(span -> span.end(endNanos));
        if (!split.isTimed()) {
            spans.remove(hasWindow ? 1 : 0);
        }
        return Stream.concat(
                        spans.stream().map(span -> span.rows),
                        heaps.values().stream().map(Map.Entry::getValue))
                .flatMap(rows -> rows.keySet().stream())
                .filter(key -> !split.isByKind() || !key.kind().isEmpty())
                .collect(Collectors.toSet());
    }

    @Nullable
    Number value(ProtocolCost cost, int period, RowKey key) {
        Map<RowKey, Row> rows = period < spans.size() ? spans.get(period).rows : Map.of();
        Row ofReplicas = rows.getOrDefault(key.ofAllKinds(), new Row());
        double bytes = (double) rows.getOrDefault(key, new Row()).allocatedBytes;
        return switch (cost) {
            case ALLOCATION_PER_OPERATION ->
                ofReplicas.operations == 0 ? null : (Number) (bytes / ofReplicas.operations);
            case ALLOCATION_RATE -> ofReplicas.seconds == 0 ? null : (Number) (bytes / ofReplicas.seconds);
            case HEAP -> heap(period, key);
        };
    }

    private @Nullable Number heap(int period, RowKey key) {
        Row row = heaps.getOrDefault(period, Map.entry(0L, Map.of())).getValue().get(key);
        return row == null || row.heap.getMin() == UNKNOWN
                ? null
                : LowerBound.when(row.isHeapIncomplete, row.heap.getAverage());
    }
}
