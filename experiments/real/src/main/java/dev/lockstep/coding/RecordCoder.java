package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Writes a record as its components, and reads it by its own constructor. What a class is like is found out once. */
final class RecordCoder extends Serializer<Record> {

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    RecordCoder() {
        super(false, true);
    }

    /** The way in and out of one class. */
    private record Shape(Class<?>[] types, MethodHandle[] accessors, MethodHandle constructor) {

        static Shape of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Class<?>[] types =
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            MethodHandle[] accessors = new MethodHandle[components.length];
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            try {
                for (int i = 0; i < components.length; i++) {
                    components[i].getAccessor().setAccessible(true);
                    accessors[i] = lookup.unreflect(components[i].getAccessor())
                            .asType(MethodType.methodType(Object.class, Object.class));
                }
                Constructor<?> constructor = type.getDeclaredConstructor(types);
                constructor.setAccessible(true);
                return new Shape(
                        types,
                        accessors,
                        lookup.unreflectConstructor(constructor)
                                .asSpreader(Object[].class, types.length)
                                .asType(MethodType.methodType(Object.class, Object[].class)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("cannot look into the record " + type.getName(), e);
            }
        }
    }

    @Override
    public void write(Kryo kryo, Output output, Record value) {
        Shape shape = SHAPES.get(value.getClass());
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
        Shape shape = SHAPES.get(type);
        Object[] components = new Object[shape.types.length];
        for (int i = 0; i < components.length; i++) {
            Class<?> part = shape.types[i];
            if (part == long.class) {
                components[i] = input.readVarLong(false);
            } else if (part == int.class) {
                components[i] = input.readVarInt(false);
            } else if (part.isPrimitive()) {
                components[i] = kryo.readObject(
                        input, MethodType.methodType(part).wrap().returnType());
            } else {
                components[i] = kryo.readClassAndObject(input);
            }
        }
        try {
            return (Record) (Object) shape.constructor.invokeExact(components);
        } catch (Throwable failure) {
            throw new IllegalArgumentException(
                    "cannot make a " + type.getName() + " of " + Arrays.toString(components), failure);
        }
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
