package dev.lockstep.scenario.engine;

import dev.lockstep.memory.ReplicaHeaps;
import dev.lockstep.realtime.HeapInspector.Heap;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.PayloadMode;
import dev.lockstep.scenario.real.HeapGrowth;
import dev.lockstep.scenario.real.MissingPayloads;
import dev.lockstep.scenario.real.PayloadPlan;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the heap metrics of the replicas on real threads, from the probes and the end of a run. */
final class ReplicaHeapMeter {

    private static final double MEBIBYTE = 1 << 20;

    private final int replicas;
    private final boolean hasPayloads;
    private final long neededMebibytes;
    private final SortedMap<Double, Double> meanMebibytesBySecond = new TreeMap<>();
    private long maxBytes;
    private Map<Integer, Long> finalBytes = Map.of();

    ReplicaHeapMeter(int replicas, PayloadPlan plan) {
        this.replicas = replicas;
        this.hasPayloads = plan.mode() != PayloadMode.NONE;
        this.neededMebibytes = plan.neededMebibytes();
    }

    void probe(Heap heap) {
        new ReplicaHeaps(heap, replicas, hasPayloads).sizes().ifPresent(sizes -> {
            meanMebibytesBySecond.put(heap.nanos() / 1e9, sizes.meanBytes() / MEBIBYTE);
            maxBytes = Math.max(maxBytes, sizes.maxBytes());
        });
    }

    /** Adds the metrics that say whether values had their bytes. */
    void addPlan(Map<String, Number> metrics) {
        metrics.put(ResourceValues.PAYLOADS, hasPayloads ? 1 : 0);
        if (neededMebibytes > 0) {
            metrics.put(ResourceValues.NEEDED_HEAP, neededMebibytes);
        }
    }

    /** Adds the sizes. The live heap is null if no collection was forced. */
    void finish(Heap heap, @Nullable HeapUse live, Map<String, Number> metrics) {
        ReplicaHeaps heaps = new ReplicaHeaps(heap, replicas, hasPayloads);
        ReplicaHeaps.Sizes sizes = neededMebibytes > 0 ? null : heaps.sizes().orElse(null);
        if (sizes == null) {
            return;
        }
        finalBytes = sizes.bytesByReplica();
        metrics.put(ResourceValues.HEAP_PER_REPLICA, sizes.meanBytes() / MEBIBYTE);
        metrics.put(ResourceValues.LARGEST_REPLICA_HEAP, Math.max(maxBytes, sizes.maxBytes()) / MEBIBYTE);
        metrics.put(ResourceValues.ABSENT, sizes.absentFraction());
        HeapGrowth.ofSeries(meanMebibytesBySecond).ifPresent(growth -> {
            metrics.put(ResourceValues.HEAP_GROWTH_PER_REPLICA, growth.mebibytesPerMinute());
            metrics.put(ResourceValues.HEAP_GROWTH_ERROR, growth.error());
        });
        heaps.shares().ifPresent(shares -> {
            metrics.put(ResourceValues.REPLICAS_HEAP, shares.replicaBytes() / MEBIBYTE);
            metrics.put(ResourceValues.STORAGE_HEAP, shares.storageBytes() / MEBIBYTE);
            if (live != null) {
                long otherBytes = live.bytes() - shares.replicaBytes() - shares.storageBytes();
                metrics.put(ResourceValues.OTHER_HEAP, Math.max(0, otherBytes) / MEBIBYTE);
            }
        });
        metrics.keySet().removeIf(name -> MissingPayloads.invalidate(name, metrics));
    }

    /** Returns the heap of each replica that was measured at the end. */
    Map<Integer, Long> finalBytes() {
        return finalBytes;
    }
}
