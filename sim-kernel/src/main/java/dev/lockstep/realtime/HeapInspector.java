package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.Storage;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Examines the objects of a run while a heap probe has suspended it. */
@Internal
@FunctionalInterface
public interface HeapInspector {

    /** Returns the size of the part of the heap that grows by design, or empty if it cannot be measured. */
    OptionalLong retainedBytes(Heap heap);

    /**
     * The heap at a probe.
     *
     * @param bytesByClass the size of all live objects by class name; empty if the JVM has no class histogram
     * @param observers the run's checks and metrics
     * @param processes the nodes, by id
     * @param mayContinue receives the number of objects that a traversal has found, and returns whether it may continue
     */
    record Heap(
            long nanos,
            int headerBytes,
            int referenceBytes,
            Map<String, Long> bytesByClass,
            List<Object> observers,
            List<NodeProcess> processes,
            LongPredicate mayContinue) {}

    /** A node, which is null while it is down, and its storage. */
    record NodeProcess(@Nullable Node node, Storage storage) {}
}
