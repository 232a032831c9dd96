package dev.lockstep.node;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A node that runs another node or a hosted library. Debugging tools show the state of that object instead. */
@Internal
public interface NodeWrapper extends Node {

    /** Returns the wrapped node or guest, or null if it has not started or has ended. */
    @Nullable
    Object wrapped();

    /**
     * Returns the objects that hold the static fields of a guest with threads, by the name of their class. Null for any
     * other node, whose static fields belong to the JVM.
     */
    default @Nullable SortedMap<String, Object> statics() {
        return null;
    }

    /** Returns the object inside all wrappers, or null if there is none. */
    static @Nullable Object unwrap(@Nullable Object node) {
        return node instanceof NodeWrapper wrapper ? unwrap(wrapper.wrapped()) : node;
    }
}
