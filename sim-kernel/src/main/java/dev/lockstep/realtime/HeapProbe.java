package dev.lockstep.realtime;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the live heap of a suspended run, and the part of it that grows by design: the state of observers and
 * checks, the contents of the nodes' storage, and the data that the workload writes. Growth of the rest is a leak.
 */
final class HeapProbe {

    private static final double MEBIBYTE = 1 << 20;
    /** An upper bound for the traversal's identity set while it is resized, and its stack. */
    private static final int TRAVERSAL_BYTES_PER_OBJECT = 64;

    private final Termination termination;
    private final List<Object> observers = new ArrayList<>();
    private final HeapInspector inspector;
    private final List<NodeHandle> handles;
    private final @Nullable RecordReader reader;

    HeapProbe(
            RealTimeHostBuilder builder,
            HeapInspector inspector,
            Termination termination,
            List<NodeHandle> handles,
            @Nullable RecordReader reader) {
        this.termination = termination;
        this.inspector = inspector;
        this.handles = handles;
        this.reader = reader;
        observers.addAll(builder.observers);
        if (builder.recordObserver != null) {
            observers.add(builder.recordObserver);
        }
    }

    /**
     * Takes the measurements, omitting those that are unavailable. Called by the coordinator while the clock is
     * suspended.
     */
    Map<ResourceFigure, Double> measure(long nowNanos) {
        Map<ResourceFigure, Double> figures = new EnumMap<>(ResourceFigure.class);
        if (reader != null) {
            reader.awaitIdle(termination::isOver);
        }
        if (!termination.isOver()) {
            LiveHeap live = LiveHeap.measure();
            figures.put(ResourceFigure.LIVE_HEAP, live.bytes() / MEBIBYTE);
            retainedBytes(live, nowNanos)
                    .ifPresent(bytes -> figures.put(ResourceFigure.RETAINED_HEAP, bytes / MEBIBYTE));
        }
        return figures;
    }

    private OptionalLong retainedBytes(LiveHeap live, long nowNanos) {
        try {
            return inspector.retainedBytes(heap(nowNanos, live, observers, handles, termination::isOver));
        } catch (ConcurrentModificationException unreadable) {
            // a long callback is still running
            return OptionalLong.empty();
        }
    }

    /** Describes the heap for a traversal, which must stop before it exhausts the free memory. */
    static HeapInspector.Heap heap(
            long nowNanos, LiveHeap live, List<Object> observers, List<NodeHandle> handles, BooleanSupplier isStopped) {
        long maxObjects = (Runtime.getRuntime().maxMemory() - live.bytes()) / TRAVERSAL_BYTES_PER_OBJECT;
        return new HeapInspector.Heap(
                nowNanos,
                LiveHeap.isSet("UseCompactObjectHeaders") ? 8 : 12,
                LiveHeap.isSet("UseCompressedOops") ? 4 : 8,
                live.bytesByClass(),
                observers,
                handles.stream()
                        .map(handle -> new HeapInspector.NodeProcess(
                                handle.actor().node(), handle.actor().storage()))
                        .toList(),
                objects -> objects < maxObjects && !isStopped.getAsBoolean());
    }
}
