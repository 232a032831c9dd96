package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.DefaultSerializers.UUIDSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.MapSerializer;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableRangeMap;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.MinMaxPriorityQueue;
import com.google.common.collect.Multimap;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Coders for the classes of the JDK and Guava, whose fields are inaccessible or transient. */
final class LibraryTypes {

    /** These wrap a map that may be sorted, or a cache with an access order. */
    private static final List<Class<?>> WRAPPERS = List.of(
            Collections.newSetFromMap(new LinkedHashMap<>()).getClass(),
            Collections.synchronizedMap(new LinkedHashMap<>()).getClass());

    private LibraryTypes() {}

    static boolean contains(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("com.google.common.");
    }

    /** Returns whether a class belongs to a library, or to a module that hides its fields. */
    static boolean isForeign(Class<?> type) {
        return contains(type) || !type.getModule().isOpen(type.getPackageName(), LibraryTypes.class.getModule());
    }

    /** Returns the coder of a library's collection of which a copy of the elements would lose a setting, or null. */
    static @Nullable Serializer<?> settingsCoder(Class<?> type, ObjectCoder.Format format, TrialWrites trials) {
        if (type == LinkedHashMap.class) {
            return new LinkedMapCoder(format);
        } else if (type == ConcurrentSkipListSet.class) {
            return new CollectionCoder(type, format);
        } else if (type == MinMaxPriorityQueue.class) {
            // it has no serialized form and hides its maximum size, so it always gets a copy
            return new WrapperCoder(type, format, trials);
        } else if (!Serializable.class.isAssignableFrom(type)) {
            return null;
        }
        boolean isQueueView = Queue.class.isAssignableFrom(type) && !Modifier.isPublic(type.getModifiers());
        if (isQueueView || WRAPPERS.contains(type)) {
            return new WrapperCoder(type, format, trials);
        }
        return BlockingQueue.class.isAssignableFrom(type) || type == Properties.class ? new SerialCoder(format) : null;
    }

    /** Returns the coder of a collection or map that Kryo would fill element by element, or null if that works. */
    static @Nullable Serializer<?> collectionCoder(Class<?> type, ObjectCoder.Format format) {
        if (!contains(type)) {
            Class<?> parent = type.getSuperclass();
            boolean hasEmptyInstance = (parent != Object.class && !Modifier.isAbstract(parent.getModifiers()))
                    || Arrays.stream(type.getDeclaredConstructors()).anyMatch(other -> other.getParameterCount() == 0);
            return hasEmptyInstance && !type.isAnonymousClass() ? null : new CollectionCoder(type, format);
        }
        boolean isPublic = Modifier.isPublic(type.getModifiers());
        if (isPublic
                && Arrays.stream(type.getConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0)) {
            return null;
        }
        // such as EnumMap or a bounded queue, which have more state than their elements
        boolean isSpecial = isPublic
                && Serializable.class.isAssignableFrom(type)
                && !Set.class.isAssignableFrom(type)
                && !ImmutableMap.class.isAssignableFrom(type);
        return isSpecial && format.hasComparators() ? new SerialCoder(format) : new CollectionCoder(type, format);
    }

    /** Returns the coder of a class for which Kryo has none, or null if it is encoded as its fields. */
    static @Nullable Serializer<?> coder(Class<?> type, ObjectCoder.Format format) {
        if (!contains(type)) {
            // such as the implementation of a PublicKey
            return format.isCurrent() && isForeign(type) && Serializable.class.isAssignableFrom(type)
                    ? new SerialCoder(format)
                    : null;
        } else if (!format.hasComparators()) {
            if (Stream.of(Multimap.class, ImmutableRangeSet.class, ImmutableRangeMap.class)
                    .anyMatch(lost -> lost.isAssignableFrom(type))) {
                throw new IllegalArgumentException(
                        "an earlier version stored " + type.getName() + " without its content");
            }
            return null;
        } else if (type == UUID.class) {
            return new UUIDSerializer();
        } else if (ByteBuffer.class.isAssignableFrom(type)) {
            return new Converter<>(Buffer::of, Buffer::toByteBuffer);
        } else if (Map.Entry.class.isAssignableFrom(type) && type != AbstractMap.SimpleEntry.class) {
            return new Converter<Map.Entry<?, ?>, Entry>(
                    entry -> new Entry(entry.getKey(), entry.getValue()),
                    entry -> new AbstractMap.SimpleImmutableEntry<>(entry.key, entry.value));
        }
        return Serializable.class.isAssignableFrom(type) ? new SerialCoder(format) : null;
    }

    private record Entry(@Nullable Object key, @Nullable Object value) {}

    @SuppressWarnings("ArrayRecordComponent")
    private record Buffer(byte[] bytes, int position, boolean isBigEndian) {
        static Buffer of(ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.limit()];
            buffer.get(0, bytes);
            return new Buffer(bytes, buffer.position(), buffer.order().equals(ByteOrder.BIG_ENDIAN));
        }

        ByteBuffer toByteBuffer() {
            return ByteBuffer.wrap(bytes)
                    .position(position)
                    .order(isBigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Encodes an object as a record, whose class is part of the storage format. */
    private static final class Converter<T, R extends Record> extends Serializer<T> {
        private final Function<T, R> toRecord;
        private final Function<R, T> fromRecord;

        Converter(Function<T, R> toRecord, Function<R, T> fromRecord) {
            this.toRecord = toRecord;
            this.fromRecord = fromRecord;
        }

        @Override
        public void write(Kryo kryo, Output out, T value) {
            kryo.writeClassAndObject(out, toRecord.apply(value));
        }

        @Override
        @SuppressWarnings("unchecked")
        public T read(Kryo kryo, Input in, Class<? extends T> type) {
            return fromRecord.apply((R) kryo.readClassAndObject(in));
        }
    }

    /** Refers to an object that Kryo encodes, from a form of {@link SerialCoder}. Its name is part of the storage format. */
    record Element(int index) implements Serializable {}

    /** Encodes a wrapper with what it wraps, or a copy of its elements if that is not plain data. */
    private static final class WrapperCoder extends Serializer<Object> {
        private final Serializer<Object> whole;
        private final Serializer<Object> copy;
        private final TrialWrites trials;

        WrapperCoder(Class<?> type, ObjectCoder.Format format, TrialWrites trials) {
            whole = new SerialCoder(format);
            copy = new CollectionCoder(type, format);
            this.trials = trials;
        }

        @Override
        public void write(Kryo kryo, Output out, Object wrapper) {
            boolean isWhole = wrapper instanceof Serializable && trials.canWrite(whole, wrapper);
            if (!isWhole) {
                trials.beforeCopy();
            }
            out.writeBoolean(isWhole);
            trials.write(isWhole ? whole : copy, kryo, out, wrapper);
        }

        @Override
        public Object read(Kryo kryo, Input in, Class<?> type) {
            return (in.readBoolean() ? whole : copy).read(kryo, in, type);
        }
    }

    /** Encodes a map as its entries, unless it has an access order. */
    @SuppressWarnings({"rawtypes", "unchecked"})
    private static final class LinkedMapCoder extends Serializer<LinkedHashMap> {
        private final Serializer entries = new MapSerializer<>();
        private final Serializer whole;

        LinkedMapCoder(ObjectCoder.Format format) {
            whole = new SerialCoder(format);
        }

        @Override
        public void write(Kryo kryo, Output out, LinkedHashMap map) {
            boolean hasAccessOrder = CollectionSettings.mayHaveAccessOrder(map);
            out.writeBoolean(hasAccessOrder);
            (hasAccessOrder ? whole : entries).write(kryo, out, map);
        }

        @Override
        public LinkedHashMap read(Kryo kryo, Input in, Class<? extends LinkedHashMap> type) {
            return (LinkedHashMap) (in.readBoolean() ? whole : entries).read(kryo, in, type);
        }
    }
}
