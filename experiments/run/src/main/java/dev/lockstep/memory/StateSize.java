package dev.lockstep.memory;

import com.google.common.primitives.Primitives;
import dev.lockstep.node.Derived;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Value;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the data that a node holds in memory, by walking its fields. It counts primitives, strings and the modeled size of
 * values, but no references or object headers, so the result does not depend on the JVM. Objects of the JDK count only if they
 * are containers, strings, numbers or bit sets.
 */
@Internal
public final class StateSize {

    private final ObjectWalk walk = new ObjectWalk();
    private long bytes;

    private StateSize() {}

    /** Returns the size in bytes, or null if the node is down or a module denies access to its fields. */
    public static @Nullable Long of(@Nullable Node node) {
        if (node == null) {
            return null;
        }
        StateSize size = new StateSize();
        size.add(node);
        try {
            while (size.walk.hasNext()) {
                size.visit(size.walk.next());
            }
        } catch (IllegalAccessException | InaccessibleObjectException denied) {
            return null;
        }
        return size.bytes;
    }

    private void add(@Nullable Object object) {
        if (object instanceof Number && ClassLayout.isJdk(object.getClass())) {
            // Small boxed values are cached, so they cannot be deduplicated by identity.
            Class<?> type = Primitives.unwrap(object.getClass());
            bytes += type.isPrimitive() ? HeapLayout.primitiveBytes(type) : Long.BYTES;
        } else if (object != null && !leadsToHost(object)) {
            walk.add(object);
        }
    }

    private static boolean leadsToHost(Object object) {
        return object instanceof NodeContext || object instanceof Storage || object instanceof Cluster;
    }

    private void visit(Object object) throws IllegalAccessException {
        Class<?> type = object.getClass();
        if (object instanceof Value value) {
            bytes += value.sizeBytes();
        } else if (object instanceof String text) {
            bytes += text.length();
        } else if (object instanceof BitSet bits) {
            bytes += bits.toByteArray().length;
        } else if (object instanceof Object[] array) {
            Arrays.asList(array).forEach(this::add);
        } else if (type.isArray()) {
            bytes += (long) Array.getLength(object) * HeapLayout.primitiveBytes(type.getComponentType());
        } else if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(this::add);
            map.values().forEach(this::add);
        } else if (object instanceof Collection<?> elements) {
            elements.forEach(this::add);
        } else {
            visitFields(object);
        }
    }

    private void visitFields(Object object) throws IllegalAccessException {
        for (Class<?> type = object.getClass(); type != null && !ClassLayout.isJdk(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) || field.isAnnotationPresent(Derived.class)) {
                    continue;
                } else if (field.getType().isPrimitive()) {
                    bytes += HeapLayout.primitiveBytes(field.getType());
                } else {
                    field.setAccessible(true);
                    add(field.get(object));
                }
            }
        }
    }
}
