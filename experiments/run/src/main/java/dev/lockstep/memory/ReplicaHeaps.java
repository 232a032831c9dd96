package dev.lockstep.memory;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.realtime.HeapInspector.Heap;
import dev.lockstep.realtime.HeapInspector.NodeProcess;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Measures the replicas of a run on real threads, in this JVM's layout. */
public final class ReplicaHeaps {

    private final Heap heap;
    private final HeapLayout layout;
    private final List<NodeProcess> replicas;
    private final boolean hasPayloads;

    /**
     * The heaps of the replicas that are up, without their storage. An object that several share counts for each.
     *
     * @param absentFraction the fraction of their true size for which they have allocated no payload
     */
    public record Sizes(double meanBytes, long maxBytes, double absentFraction, Map<Integer, Long> bytesByReplica) {}

    /** The parts of the live heap that the replicas refer to, and that only their storage refers to. */
    public record Shares(long replicaBytes, long storageBytes) {}

    /** Without payloads, the size of a value is only a number, and does not count. */
    public ReplicaHeaps(Heap heap, int replicas, boolean hasPayloads) {
        this.heap = heap;
        this.layout = new HeapLayout(heap.headerBytes(), heap.referenceBytes(), false);
        this.replicas = heap.processes().subList(0, replicas);
        this.hasPayloads = hasPayloads;
    }

    /** Returns empty if no replica is up, or a part of any cannot be read. */
    public Optional<Sizes> sizes() {
        Map<Integer, Long> byReplica = new TreeMap<>();
        long allocatedBytes = 0;
        long absentBytes = 0;
        for (int id = 0; id < replicas.size(); id++) {
            Node node = replicas.get(id).node();
            if (node == null) {
                continue;
            }
            ObjectGraph graph = NodeSizes.withinNodes(layout);
            OptionalLong objectBytes =
                    add(graph, node) ? measure(graph, NodeSizes.MAX_REFERENCES) : OptionalLong.empty();
            if (objectBytes.isEmpty()) {
                return Optional.empty();
            }
            HeldPayloads payloads = new HeldPayloads(layout, graph.objects());
            long allocated = objectBytes.getAsLong() + payloads.ownBytes(id);
            long absent = payloads.absentBytes(id);
            byReplica.put(id, hasPayloads ? allocated + absent : allocated);
            allocatedBytes += allocated;
            absentBytes += absent;
        }
        double absentFraction = (double) absentBytes / (absentBytes + allocatedBytes);
        LongSummaryStatistics sizes =
                byReplica.values().stream().mapToLong(Long::longValue).summaryStatistics();
        return sizes.getCount() == 0
                ? Optional.empty()
                : Optional.of(new Sizes(sizes.getAverage(), sizes.getMax(), absentFraction, byReplica));
    }

    /** Counts each object once. Returns empty if a part cannot be read, or the free heap is too small for the traversal. */
    public Optional<Shares> shares() {
        OptionalLong ofReplicas = totalBytes(false);
        OptionalLong withStorage = ofReplicas.isEmpty() ? ofReplicas : totalBytes(true);
        return withStorage.isEmpty()
                ? Optional.empty()
                : Optional.of(new Shares(ofReplicas.getAsLong(), withStorage.getAsLong() - ofReplicas.getAsLong()));
    }

    private OptionalLong totalBytes(boolean includesStorage) {
        ObjectGraph graph = NodeSizes.withinNodes(layout);
        for (NodeProcess replica : replicas) {
            Node node = replica.node();
            if (node != null && !add(graph, node)) {
                return OptionalLong.empty();
            }
            if (includesStorage) {
                graph.add("", replica.storage());
            }
        }
        return measure(graph, Long.MAX_VALUE).stream()
                .map(bytes -> bytes + new HeldPayloads(layout, graph.objects()).allocatedBytes())
                .findAny();
    }

    /** Returns false if the node has threads, whose local variables cannot be read. */
    private static boolean add(ObjectGraph graph, Node node) {
        Optional.ofNullable(NodeWrapper.unwrap(node)).ifPresent(state -> graph.add("", state));
        return !NodeSizes.hasThreads(node);
    }

    private OptionalLong measure(ObjectGraph graph, long maxReferences) {
        return graph.measure(heap.mayContinue().and(references -> references < maxReferences)).stream()
                .filter(size -> size.unread().isEmpty())
                .mapToLong(FieldSize::totalBytes)
                .findAny();
    }
}
