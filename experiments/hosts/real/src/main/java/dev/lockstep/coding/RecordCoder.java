package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.google.common.base.Defaults;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Primitives;
import dev.lockstep.node.RecordClass;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one record class as its components. If components were added since a value was stored, it is built by the constructor that
 * takes exactly the stored ones; without such a constructor, the new components are zero, empty or null.
 */
final class RecordCoder extends Serializer<Record> {

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    private static final ImmutableMap<Class<?>, Object> EMPTY_VALUES = ImmutableMap.of(
            String.class,
            "",
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            Map.class,
            Map.of(),
            Optional.class,
            Optional.empty());

    private final Shape shape;
    private final Layout layout;
    private @Nullable Reading reading;

    RecordCoder(Class<?> type, Function<List<Layout.Member>, Layout> layouts) {
        super(false, true);
        shape = SHAPES.get(type);
        layout = layouts.apply(shape.members);
    }

    /** For each stored component, its boxed type (null for a reference) and its constructor argument (-1 if dropped). */
    private record Reading(
            @Nullable Class<?>[] boxes,
            int[] targets,
            @Nullable Object[] defaults,
            MethodHandle constructor) {}

    /** The reflective handles of one class. */
    private record Shape(
            List<Layout.Member> members, Class<?>[] types, MethodHandle[] accessors, MethodHandle constructor) {

        static Shape of(Class<?> type) {
            RecordClass recordClass = RecordClass.of(type);
            Class<?>[] types = recordClass.types();
            try {
                return new Shape(
                        recordClass.components().stream()
                                .map(part -> Layout.Member.of(part.getName(), part.getType()))
                                .toList(),
                        types,
                        recordClass.accessorHandles().toArray(MethodHandle[]::new),
                        spreadConstructor(type, types));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("cannot access the record " + type.getName(), e);
            }
        }
    }

    @Override
    public void write(Kryo kryo, Output output, Record value) {
        layout.write(output);
        for (int i = 0; i < shape.types.length; i++) {
            Object component = part(shape.accessors[i], value);
            Class<?> type = shape.types[i];
            if (type == long.class) {
                output.writeVarLong((Long) component, false);
            } else if (type == int.class) {
                output.writeVarInt((Integer) component, false);
            } else if (type.isPrimitive()) {
                kryo.writeObject(output, component);
            } else {
                kryo.writeClassAndObject(output, component);
            }
        }
    }

    @Override
    public Record read(Kryo kryo, Input input, Class<? extends Record> type) {
        if (reading == null) {
            reading = plan(type, layout.read(input));
        }
        Reading plan = reading;
        @Nullable Object[] arguments = plan.defaults.clone();
        for (int i = 0; i < plan.targets.length; i++) {
            Object component = readComponent(kryo, input, plan.boxes[i]);
            if (plan.targets[i] >= 0) {
                arguments[plan.targets[i]] = component;
            }
        }
        try {
            return (Record) (Object) plan.constructor.invokeExact(arguments);
        } catch (Throwable failure) {
            throw new IllegalArgumentException(
                    "cannot construct " + type.getName() + " from " + Arrays.toString(arguments) + " (" + failure
                            + "); components must keep their types, and a new one may need a constructor without it",
                    failure);
        }
    }

    private static Object readComponent(Kryo kryo, Input input, @Nullable Class<?> box) {
        if (box == Long.class) {
            return input.readVarLong(false);
        } else if (box == Integer.class) {
            return input.readVarInt(false);
        }
        return box == null ? kryo.readClassAndObject(input) : kryo.readObject(input, box);
    }

    private Reading plan(Class<?> type, List<Layout.Member> stored) {
        @Nullable Class<?>[] boxes = new Class<?>[stored.size()];
        for (int i = 0; i < boxes.length; i++) {
            boxes[i] = box(stored.get(i).primitive());
        }
        int[] targets = stored.stream()
                .mapToInt(member -> member.name().isEmpty() ? -1 : layout.indexOf(member))
                .toArray();
        List<Integer> present =
                Arrays.stream(targets).filter(target -> target >= 0).boxed().toList();
        MethodHandle former = present.size() < shape.types.length ? formerConstructor(type, present) : null;
        if (former != null) {
            return new Reading(
                    boxes, Arrays.stream(targets).map(present::indexOf).toArray(), new Object[present.size()], former);
        }
        @Nullable Object[] defaults = new Object[shape.types.length];
        for (int i = 0; i < defaults.length; i++) {
            defaults[i] = emptyValue(shape.types[i]);
        }
        return new Reading(boxes, targets, defaults, shape.constructor);
    }

    /**
     * Returns the constructor that takes these components, or null. Parameters are matched by type, and by name if the
     * class file has names.
     */
    private @Nullable MethodHandle formerConstructor(Class<?> type, List<Integer> components) {
        Class<?>[] types = components.stream().map(index -> shape.types[index]).toArray(Class<?>[]::new);
        try {
            Parameter[] parameters = type.getDeclaredConstructor(types).getParameters();
            for (int i = 0; i < parameters.length; i++) {
                if (parameters[i].isNamePresent()
                        && !parameters[i]
                                .getName()
                                .equals(shape.members.get(components.get(i)).name())) {
                    return null;
                }
            }
            return spreadConstructor(type, types);
        } catch (ReflectiveOperationException absent) {
            return null;
        }
    }

    private static MethodHandle spreadConstructor(Class<?> type, Class<?>[] types) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return MethodHandles.lookup()
                .unreflectConstructor(constructor)
                .asSpreader(Object[].class, types.length)
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    private static @Nullable Class<?> box(String primitive) {
        for (Class<?> type : Primitives.allPrimitiveTypes()) {
            if (type.getName().equals(primitive)) {
                return Primitives.wrap(type);
            }
        }
        return null;
    }

    private static @Nullable Object emptyValue(Class<?> type) {
        if (type.isArray()) {
            return Array.newInstance(type.componentType(), 0);
        }
        return type.isPrimitive() ? Defaults.defaultValue(type) : EMPTY_VALUES.get(type);
    }

    private static Object part(MethodHandle accessor, Record value) {
        try {
            return accessor.invokeExact((Object) value);
        } catch (Throwable failure) {
            throw new IllegalArgumentException(
                    "cannot read a component of " + value.getClass().getName(), failure);
        }
    }
}
