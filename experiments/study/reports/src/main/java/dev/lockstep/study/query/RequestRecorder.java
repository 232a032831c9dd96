package dev.lockstep.study.query;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.measure.recording.RecordedRequest.Ending;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.metric.RowKey;
import dev.lockstep.metric.RowKeys;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.sweep.Measured;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Records the requests of one run for {@link RequestRows}: the same ones that the built-in latency metrics count. */
@Internal
public final class RequestRecorder extends WaitRecorder {
    /** Requests in the order of their ends, in 20 bytes each, or only their {@link LatencyCounts}. */
    static final class Requests {
        private long[] ids = new long[0];
        private long[] waitsNanos = new long[0];
        private RowKey[] keys = new RowKey[0];
        private final Interner<RowKey> distinctKeys = Interners.newStrongInterner();
        private final BitSet unserved = new BitSet();

        /** The unserved requests that wait until the end of the run. Until then, {@link #waitsNanos} has their starts. */
        private final BitSet failed = new BitSet();

        private final Map<RecordedRequest, RowKey> inFlight = new LinkedHashMap<>();
        private int size;
        private boolean isEmpty = true;
        private long omitted;
        private long slowestServedNanos;
        private @Nullable Map<RowKey, LatencyCounts> counts;

        Requests(boolean hasRows) {
            counts = hasRows ? null : new HashMap<>();
        }

        void add(RecordedRequest request, RowKey key) {
            if (request.ending() == Ending.IN_FLIGHT) {
                inFlight.put(request, key);
            } else {
                append(request, key);
            }
        }

        /** Counts a wait that has no row. */
        void omit() {
            omitted++;
        }

        private void append(RecordedRequest request, RowKey key) {
            long waitNanos = Math.max(0, request.endNanos() - request.startNanos());
            if (request.ending() == Ending.SUCCEEDED) {
                slowestServedNanos = Math.max(slowestServedNanos, waitNanos);
            }
            if (counts == null) {
                appendRow(request, key, waitNanos);
            } else if (request.ending() == Ending.SUCCEEDED) {
                counts.computeIfAbsent(key, first -> new LatencyCounts()).addServed(waitNanos);
            } else {
                counts.computeIfAbsent(key, first -> new LatencyCounts()).addUnserved();
            }
            isEmpty = false;
        }

        private void appendRow(RecordedRequest request, RowKey key, long waitNanos) {
            RequestRows.requireRows(size + 1L);
            if (size == ids.length) {
                resize(16 + size + size / 2);
            }
            boolean hasFailed = request.ending() == Ending.FAILED || request.ending() == Ending.ABANDONED;
            if (request.ending() != Ending.SUCCEEDED) {
                unserved.set(size);
                failed.set(size, hasFailed);
            }
            ids[size] = request.id();
            waitsNanos[size] = hasFailed ? request.startNanos() : waitNanos;
            keys[size++] = distinctKeys.intern(key);
        }

        /** As in the built-in metrics, an unserved request ranks slowest, and counts with its wait until the end of the run. */
        void end(long endNanos) {
            // Every run ends with requests in flight. Only a wait longer than any latency shows something, such as a
            // final stall.
            inFlight.forEach((request, key) -> {
                if (request.endNanos() - request.startNanos() > slowestServedNanos) {
                    append(request, key);
                } else {
                    omit();
                }
            });
            inFlight.clear();
            resize(size);
            unserved.stream()
                    .forEach(i -> waitsNanos[i] =
                            Math.max(slowestServedNanos, failed.get(i) ? endNanos - waitsNanos[i] : waitsNanos[i]));
        }

        private void resize(int capacity) {
            ids = Arrays.copyOf(ids, capacity);
            waitsNanos = Arrays.copyOf(waitsNanos, capacity);
            keys = Arrays.copyOf(keys, capacity);
        }

        /** Returns the counts of a recorder without rows, which the caller pools, and forgets them. */
        Map<RowKey, LatencyCounts> takeCounts() {
            Map<RowKey, LatencyCounts> taken = counts == null ? Map.of() : counts;
            counts = null;
            return taken;
        }

        int size() {
            return size;
        }

        /** Returns the number of requests that were in flight at the end, and have no row. */
        long omitted() {
            return omitted;
        }

        long id(int index) {
            return ids[index];
        }

        RowKey key(int index) {
            return keys[index];
        }

        Measured value(int index, double nanosPerUnit) {
            return new Measured(waitsNanos[index] / nanosPerUnit, unserved.get(index), 0, false);
        }
    }

    private final Split split;
    private final Requests selected;

    /** All requests of an untimed recording, which count if the window stays empty. Null once it cannot. */
    private @Nullable Requests wholeRun;

    private @Nullable Start start;
    private @Nullable RowKeys keys;

    RequestRecorder(Split split, boolean hasRows) {
        this.split = split;
        selected = new Requests(hasRows);
        wholeRun = split.isTimed() ? null : new Requests(hasRows);
    }

    @Override
    Requests requests() {
        return wholeRun == null ? selected : wholeRun;
    }

    @Override
    boolean lacksWindow() {
        return wholeRun != null && !wholeRun.isEmpty;
    }

    @Override
    public void begin(Start run) {
        start = run;
        keys = new RowKeys(split, run);
    }

    @Override
    public void request(RecordedRequest request) {
        Start run = Objects.requireNonNull(start);
        RowKey key = Objects.requireNonNull(keys).of(request.node(), request.kind());
        if (split.isTimed() ? split.contains(request.startNanos(), run.endNanos()) : request.isMeasured()) {
            selected.add(request, key);
            if (wholeRun != null && request.ending() != Ending.IN_FLIGHT && hasWindow(run)) {
                wholeRun = null;
            }
        }
        if (wholeRun != null && request.startNanos() >= run.warmUpNanos()) {
            wholeRun.add(request, key);
        }
    }

    private static boolean hasWindow(Start run) {
        WindowBounds bounds = run.bounds();
        return bounds.load().nanosBetween(bounds.openingNanos(), run.endNanos()) > 0;
    }

    @Override
    public void end(long endNanos, long windowFromNanos) {
        requests().end(endNanos);
    }

    @Override
    public boolean needsEvents() {
        return false;
    }

    @Override
    public boolean readsOnlyTraffic() {
        return true;
    }

    @Override
    public void event(long timeNanos, int node, ProtocolEvent event) {}
}
