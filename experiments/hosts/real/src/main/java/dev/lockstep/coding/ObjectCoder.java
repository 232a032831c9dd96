package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import com.esotericsoftware.kryo.kryo5.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.MapSerializer;
import com.esotericsoftware.kryo.kryo5.util.DefaultInstantiatorStrategy;
import com.google.common.base.Throwables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.realtime.DiskWrite;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes or decodes one stream of objects. A class is named on first use and numbered from then on, so a decoder must
 * read the output of a single encoder, in order. Any class whose state is in its fields is supported. Not thread-safe.
 */
public final class ObjectCoder {

    private static final int BUFFER_BYTES = 512;
    private static final String CHANGED = "the fields of a stored class have changed since it was written";

    static {
        ReflectiveKryo.select();
    }

    /** How a stream identifies fields and enum constants. */
    public enum Format {
        /** By position: both ends have the same classes, as on a connection. */
        POSITIONAL,
        /** By their position at the time of storage format 1. For reading only. */
        STORAGE_1,
        /** By name, but without comparators and the content of multimaps, as in storage format 2. For reading only. */
        STORAGE_2,
        /** By name, but without the fields and most settings of collections, as in storage format 3. For reading only. */
        STORAGE_3,
        /** By name, so that classes can change between writing and reading. */
        SELF_DESCRIBING;

        boolean isCurrent() {
            return this == POSITIONAL || this == SELF_DESCRIBING;
        }

        boolean hasComparators() {
            return isCurrent() || this == STORAGE_3;
        }
    }

    private final Format format;
    private final TrialWrites trials;
    private final StoredTypes types = new StoredTypes();
    private final Kryo kryo = new Kryo(types, null) {
        @Override
        @SuppressWarnings("rawtypes") // Kryo's signature uses a raw type
        public Registration writeClass(Output output, @Nullable Class type) {
            if (type != null && type.isHidden()) {
                throw new KryoException("it contains a function, " + type.getName());
            }
            return super.writeClass(output, type);
        }

        @Override
        @SuppressWarnings("rawtypes")
        public Serializer getDefaultSerializer(Class type) {
            if (type.isRecord()) {
                return new RecordCoder(type, members -> layout(type, members));
            }
            return type.isEnum() ? new EnumCoder(type) : readable(type, super.getDefaultSerializer(type));
        }

        @Override
        public @Nullable Registration readClass(Input input) {
            Registration read = super.readClass(input);
            if (read != null
                    && read.getType().getClassLoader() != null
                    && !DiskWrite.class.isAssignableFrom(read.getType())) {
                lastRead = read.getType();
                firstRead = firstRead == null ? lastRead : firstRead;
            }
            return read;
        }

        @Override
        @SuppressWarnings("rawtypes")
        protected Serializer newDefaultSerializer(Class type) {
            Serializer<?> ofLibrary = LibraryTypes.coder(type, format);
            try {
                return ofLibrary != null ? ofLibrary : new FieldCoder(this, type);
            } catch (InaccessibleObjectException e) {
                throw new KryoException(
                        "the JDK hides the fields of " + type.getName() + "; use plain data, such as its encoded bytes",
                        e);
            }
        }
    };
    private final Output output = new Output(BUFFER_BYTES, -1);
    private final Input input = new Input();

    // for errors: the first and the latest class in the current object, except those of the JDK and of disk writes
    private @Nullable Class<?> firstRead;
    private @Nullable Class<?> lastRead;

    /** Creates a positional coder. */
    public ObjectCoder() {
        this(Format.POSITIONAL);
    }

    /** Creates a coder for a new stream. */
    public ObjectCoder(Format format) {
        this(format, new TrialWrites(shared -> new ObjectCoder(format, shared).kryo));
    }

    private ObjectCoder(Format format, TrialWrites trials) {
        this.format = format;
        this.trials = trials;
        kryo.setRegistrationRequired(false);
        // the loader that also finds protocols
        kryo.setClassLoader(Thread.currentThread().getContextClassLoader());
        // immutable objects have no cycles
        kryo.setReferences(false);
        // otherwise every object would repeat its class names
        kryo.setAutoReset(false);
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
    }

    /**
     * Encodes an object.
     *
     * @throws IllegalArgumentException if it contains something that cannot be serialized, such as a lambda
     */
    public byte[] write(Object object) {
        output.reset();
        try {
            kryo.writeClassAndObject(output, object);
        } catch (RuntimeException | StackOverflowError e) {
            String reason = Throwables.getRootCause(e) instanceof StackOverflowError
                    ? "it contains a cycle, or is nested too deeply"
                    : String.valueOf(e.getMessage()).replace('\n', ' ');
            throw new IllegalArgumentException(nameOf(object) + " cannot be serialized: " + reason, e);
        }
        return output.toBytes();
    }

    /**
     * Decodes an object.
     *
     * @throws IllegalArgumentException if the bytes do not fit the current classes
     */
    public Object read(byte[] bytes) {
        input.setBuffer(bytes);
        firstRead = null;
        Object object;
        try {
            object = kryo.readClassAndObject(input);
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw unreadable(
                    Throwables.getCausalChain(e).stream()
                            .filter(IllegalArgumentException.class::isInstance)
                            .map(known -> String.valueOf(known.getMessage()))
                            .findFirst()
                            .orElseGet(() ->
                                    mismatch(Throwables.getRootCause(e)) + " (" + Throwables.getRootCause(e) + ")"),
                    e);
        }
        if (input.position() < bytes.length) {
            throw unreadable(mismatch(null), null);
        }
        return object;
    }

    /** Returns the class of a message, or of what a write stores. */
    private static String nameOf(Object object) {
        if (object instanceof DiskWrite.Sized sized) {
            return nameOf(sized.write());
        } else if (object instanceof DiskWrite.Put put) {
            return nameOf(put.value());
        }
        return object instanceof DiskWrite.Append append
                ? nameOf(append.logRecord())
                : object.getClass().getName();
    }

    private String mismatch(@Nullable Throwable cause) {
        // how a collection fails that is immutable or full, or whose constructor did not run
        boolean rejectsElements = cause instanceof UnsupportedOperationException
                || cause instanceof IllegalStateException
                || cause instanceof NullPointerException;
        return format == Format.POSITIONAL || rejectsElements ? "it cannot be rebuilt from its data" : CHANGED;
    }

    private IllegalArgumentException unreadable(String reason, @Nullable Throwable cause) {
        if (firstRead == null || lastRead == null) {
            return new IllegalArgumentException(reason, cause);
        }
        String part = lastRead == firstRead ? "" : " at " + lastRead.getName();
        return new IllegalArgumentException(
                firstRead.getName() + " cannot be deserialized" + part + ": " + reason, cause);
    }

    /** Replaces Kryo's coder of a collection where that cannot read what it writes, or would lose a part. */
    private Serializer<?> readable(Class<?> type, Serializer<?> usual) {
        if (format.isCurrent() && (usual instanceof CollectionSerializer || usual instanceof MapSerializer)) {
            Serializer<?> whole = LibraryTypes.isForeign(type)
                    ? LibraryTypes.settingsCoder(type, format, trials)
                    : new SubclassCoder(type, format, trials, members -> layout(type, members));
            if (whole != null) {
                return whole;
            }
        }
        if (CollectionCoder.isImmutableList(type) && format.hasComparators()) {
            // Kryo's coder rejects the nulls that Stream.toList allows
            return new CollectionCoder(type, format);
        } else if (usual.getClass() != CollectionSerializer.class && usual.getClass() != MapSerializer.class) {
            return usual;
        }
        return Objects.requireNonNullElse(LibraryTypes.collectionCoder(type, format), usual);
    }

    private Layout layout(Class<?> type, List<Layout.Member> members) {
        return new Layout(type, members, format, types);
    }

    /** Encodes a constant as its position in the layout plus one, and null as zero. */
    private final class EnumCoder extends Serializer<Enum<?>> {
        private final Enum<?>[] constants;
        private final Layout layout;
        private List<Layout.Member> stored = List.of();
        private @Nullable Enum<?>[] resolved = new Enum<?>[0];

        EnumCoder(Class<?> type) {
            super(true, true);
            constants = (Enum<?>[]) type.getEnumConstants();
            layout = layout(
                    type,
                    Arrays.stream(constants)
                            .map(constant -> Layout.Member.of(constant.name(), type))
                            .toList());
        }

        @Override
        public void write(Kryo kryo, Output out, @Nullable Enum<?> value) {
            out.writeVarInt(value == null ? 0 : value.ordinal() + 1, true);
            if (value != null) {
                layout.write(out);
            }
        }

        @Override
        public @Nullable Enum<?> read(Kryo kryo, Input in, Class<? extends Enum<?>> type) {
            int position = in.readVarInt(true) - 1;
            if (position < 0) {
                return null;
            }
            if (stored.isEmpty()) {
                stored = layout.read(in);
                resolved = new Enum<?>[stored.size()];
            }
            // a removed constant is an error only if the stream uses it
            if (resolved[position] == null) {
                resolved[position] = constants[layout.indexOf(stored.get(position))];
            }
            return resolved[position];
        }
    }

    /** Encodes a plain class as its fields. */
    private final class FieldCoder extends FieldSerializer<Object> {
        private final Layout layout;
        private @Nullable List<CachedField> stored;

        FieldCoder(Kryo kryo, Class<?> type) {
            super(kryo, type);
            // a superclass may have a field of the same name
            Multiset<String> names = LinkedHashMultiset.create();
            layout = layout(
                    type,
                    Arrays.stream(getFields())
                            .map(field -> Layout.Member.of(
                                    field.getName() + "'".repeat(names.add(field.getName(), 1)),
                                    field.getField().getType()))
                            .toList());
        }

        @Override
        public void write(Kryo kryo, Output out, Object value) {
            layout.write(out);
            super.write(kryo, out, value);
        }

        @Override
        public Object read(Kryo kryo, Input in, Class<?> type) {
            if (stored == null) {
                List<Layout.Member> members = layout.read(in);
                stored = members.stream()
                        .map(member -> getFields()[layout.indexOf(member)])
                        .toList();
                layout.requireAllIn(members);
            }
            int pushed = pushTypeVariables();
            Object value = create(kryo, in, type);
            for (CachedField field : stored) {
                field.read(in, value);
            }
            popTypeVariables(pushed);
            return value;
        }
    }
}
