package dev.lockstep.study.query;

import dev.lockstep.measure.RecordedRequest;
import dev.lockstep.measure.RecordedRequest.Ending;
import dev.lockstep.measure.RunRecorder;
import dev.lockstep.measure.WindowBounds;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the requests of one run for {@link RequestRows}: the same ones that the built-in latency metrics count. */
@Internal
public final class RequestRecorder implements RunRecorder {
    /** Requests in the order of their ends, in 24 bytes each, or only their {@link LatencyCounts}. */
    static final class Requests {
        private long[] ids = new long[0];
        private long[] waitsNanos = new long[0];
        private int[] nodes = new int[0];
        private String[] kinds = new String[0];
        private final BitSet unserved = new BitSet();

        /** The unserved requests that wait until the end of the run. Until then, {@link #waitsNanos} has their starts. */
        private final BitSet failed = new BitSet();

        private final List<RecordedRequest> inFlight = new ArrayList<>();
        private int size;
        private boolean isEmpty = true;
        private long omitted;
        private long slowestServedNanos;
        private @Nullable LatencyCounts counts;

        private Requests(boolean hasRows) {
            counts = hasRows ? null : new LatencyCounts();
        }

        private void add(RecordedRequest request) {
            if (request.ending() == Ending.IN_FLIGHT) {
                inFlight.add(request);
            } else {
                append(request);
            }
        }

        private void append(RecordedRequest request) {
            long waitNanos = Math.max(0, request.endNanos() - request.startNanos());
            if (request.ending() == Ending.SUCCEEDED) {
                slowestServedNanos = Math.max(slowestServedNanos, waitNanos);
            }
            if (counts == null) {
                appendRow(request, waitNanos);
            } else if (request.ending() == Ending.SUCCEEDED) {
                counts.addServed(waitNanos);
            } else {
                counts.addUnserved();
            }
            isEmpty = false;
        }

        private void appendRow(RecordedRequest request, long waitNanos) {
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
            nodes[size] = request.node();
            kinds[size++] = request.kind();
        }

        /** As in the built-in metrics, an unserved request ranks slowest, and counts with its wait until the end of the run. */
        private void end(long endNanos) {
            // Every run ends with requests in flight. Only a wait longer than any latency shows something, such as a
            // final stall.
            for (RecordedRequest request : inFlight) {
                if (request.endNanos() - request.startNanos() > slowestServedNanos) {
                    append(request);
                } else {
                    omitted++;
                }
            }
            inFlight.clear();
            resize(size);
            unserved.stream()
                    .forEach(i -> waitsNanos[i] =
                            Math.max(slowestServedNanos, failed.get(i) ? endNanos - waitsNanos[i] : waitsNanos[i]));
        }

        private void resize(int capacity) {
            ids = Arrays.copyOf(ids, capacity);
            waitsNanos = Arrays.copyOf(waitsNanos, capacity);
            nodes = Arrays.copyOf(nodes, capacity);
            kinds = Arrays.copyOf(kinds, capacity);
        }

        /** Returns the counts of a recorder without rows, which the caller pools, and forgets them. */
        Optional<LatencyCounts> takeCounts() {
            Optional<LatencyCounts> taken = Optional.ofNullable(counts);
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

        int node(int index) {
            return nodes[index];
        }

        String kind(int index) {
            return kinds[index];
        }

        Measured latencyMillis(int index) {
            return new Measured(waitsNanos[index] / 1e6, unserved.get(index), 0, false);
        }
    }

    private final Split split;
    private final Requests selected;

    /** All requests of an untimed recording, which count if the window stays empty. Null once it cannot. */
    private @Nullable Requests wholeRun;

    private @Nullable Start start;

    RequestRecorder(Split split, boolean hasRows) {
        this.split = split;
        selected = new Requests(hasRows);
        wholeRun = split.isTimed() ? null : new Requests(hasRows);
    }

    Requests requests() {
        return wholeRun == null ? selected : wholeRun;
    }

    /** Returns whether the requests are those of the whole run, because its window is empty. */
    boolean lacksWindow() {
        return wholeRun != null && !wholeRun.isEmpty;
    }

    @Override
    public void begin(Start run) {
        start = run;
    }

    @Override
    public void request(RecordedRequest request) {
        Start run = Objects.requireNonNull(start);
        if (split.isTimed() ? split.contains(request.startNanos(), run.endNanos()) : request.isMeasured()) {
            selected.add(request);
            if (wholeRun != null && request.ending() != Ending.IN_FLIGHT && hasWindow(run)) {
                wholeRun = null;
            }
        }
        if (wholeRun != null && request.startNanos() >= run.warmUpNanos()) {
            wholeRun.add(request);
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
    public boolean needsMessages() {
        return false;
    }

    @Override
    public boolean readsOnlyTraffic() {
        return true;
    }

    @Override
    public void event(long timeNanos, int node, ProtocolEvent event) {}

    @Override
    public void sent(long timeNanos, int node, int to, Message message) {}
}
