package dev.lockstep.coding;

import static dev.lockstep.coding.ObjectState.get;
import static dev.lockstep.coding.ObjectState.isTransient;
import static dev.lockstep.coding.ObjectState.set;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.MapSerializer;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a user's collection or map, whose state may be more than its elements. Each object gets the first {@link Form}
 * that loses nothing. If there is none, only the elements are encoded, unless the class adds fields to a library's collection.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // the types of the elements are unknown
final class SubclassCoder extends Serializer<Object> {

    /** The order is part of the storage format. */
    private enum Form {
        /** The elements, if adding them to a new instance gives the same fields and settings. */
        ELEMENTS,
        /** The elements of a view, which arrives as a plain collection. */
        COPY,
        /** The fields, if the superclasses from libraries have no state. */
        FIELDS,
        /** Java's serialized form, which includes the state of those superclasses. */
        SERIALIZED
    }

    private static final List<Form> FORMS = List.of(Form.values());

    private final Class<?> type;
    /** The nearest superclass from a library. */
    private final Class<?> base;
    /** The fields of all classes below the base. */
    private final List<Field> fields;

    private final boolean hasEmptyConstructor;
    private final Serializer elementCoder;
    private final Serializer copyCoder;
    private final Serializer fieldCoder;
    private final Serializer fieldTrial;
    private final Serializer serialCoder;
    private final TrialWrites trials;

    SubclassCoder(
            Class<?> type,
            ObjectCoder.Format format,
            TrialWrites trials,
            Function<List<Layout.Member>, Layout> layouts) {
        this.type = type;
        this.trials = trials;
        fields = ObjectState.ownFields(type);
        base = ObjectState.baseOf(type);
        hasEmptyConstructor = !type.isAnonymousClass()
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(other -> other.getParameterCount() == 0);
        elementCoder = Map.class.isAssignableFrom(type) ? new MapSerializer<>() : new CollectionSerializer<>();
        copyCoder = new CollectionCoder(type, format);
        serialCoder = new SerialCoder(format);
        List<Field> kept = fields.stream().filter(field -> !isTransient(field)).toList();
        fieldCoder = new OwnFields(kept, layouts);
        // a trial must not count as having described the class
        fieldTrial = new OwnFields(kept, layouts);
    }

    @Override
    public void write(Kryo kryo, Output out, Object value) {
        Form form = formOf(kryo, value);
        if (form == Form.COPY) {
            trials.beforeCopy();
        }
        out.writeByte(FORMS.indexOf(form));
        trials.write(coder(form), kryo, out, value);
    }

    @Override
    public Object read(Kryo kryo, Input in, Class<?> stored) {
        Form form = FORMS.get(in.readByte());
        Object value = coder(form).read(kryo, in, stored);
        if (form == Form.SERIALIZED && hasEmptyConstructor) {
            initializeTransients(value, kryo.newInstance(type));
        }
        return value;
    }

    private Serializer coder(Form form) {
        return switch (form) {
            case ELEMENTS -> elementCoder;
            case COPY -> copyCoder;
            case FIELDS -> fieldCoder;
            case SERIALIZED -> serialCoder;
        };
    }

    private Form formOf(Kryo kryo, Object value) {
        boolean allowsCopy = type.isAnonymousClass() || (!hasEmptyConstructor && hasStatelessBase());
        Object rebuilt = hasEmptyConstructor ? rebuiltFromElements(kryo, value) : null;
        if (rebuilt != null && ObjectState.areSame(value, rebuilt, trials::areAlike)) {
            return Form.ELEMENTS;
        } else if (allowsCopy && (hasEnclosingObject() || isView(value))) {
            return Form.COPY;
        }
        Form whole = wholeFormOf(kryo, value);
        // such fields hold the elements, as do the nodes of a tree, whose shape may differ after a rebuild
        boolean allowsElements = rebuilt != null && hasStatelessBase();
        if ((allowsCopy || allowsElements)
                && (whole == null || !trials.canWrite(whole == Form.FIELDS ? fieldTrial : serialCoder, value))) {
            return allowsCopy ? Form.COPY : Form.ELEMENTS;
        } else if (whole == null) {
            throw new KryoException(
                    type.getName() + " is a collection that neither its elements nor its fields restore;"
                            + " use a record that contains a plain collection");
        }
        return whole;
    }

    private @Nullable Form wholeFormOf(Kryo kryo, Object value) {
        if (hasStatelessBase() && isRebuiltFromFields(kryo, value)) {
            return Form.FIELDS;
        }
        boolean isSerializable =
                fields.stream().allMatch(field -> Serializable.class.isAssignableFrom(field.getDeclaringClass()))
                        && Serializable.class.isAssignableFrom(hasStatelessBase() ? type : base);
        return isSerializable && (!hasStatelessBase() || writesTransients()) ? Form.SERIALIZED : null;
    }

    /** Without such a method, the serialized form lacks the elements that are in transient fields. */
    private boolean writesTransients() {
        return fields.stream()
                .filter(ObjectState::isTransient)
                .flatMap(field -> Arrays.stream(field.getDeclaringClass().getDeclaredMethods()))
                .anyMatch(method -> method.getName().matches("write(Object|Replace|External)"));
    }

    /** The enclosing object is usually the sender, whose whole state does not belong in a message. */
    private boolean hasEnclosingObject() {
        return fields.stream()
                .anyMatch(field -> field.isSynthetic() && field.getName().startsWith("this$"));
    }

    private boolean hasStatelessBase() {
        return base == Object.class || Modifier.isAbstract(base.getModifiers());
    }

    private @Nullable Object rebuiltFromElements(Kryo kryo, Object value) {
        try {
            Object rebuilt = kryo.newInstance(type);
            if (value instanceof Map<?, ?> map) {
                map.forEach(((Map) rebuilt)::put);
            } else {
                ((Collection) value).forEach(((Collection) rebuilt)::add);
            }
            return rebuilt;
        } catch (RuntimeException immutableOrFull) {
            return null;
        }
    }

    /** The elements may be in transient fields. */
    private boolean isRebuiltFromFields(Kryo kryo, Object value) {
        if (fields.stream().noneMatch(ObjectState::isTransient)) {
            return true;
        }
        try {
            Object rebuilt = kryo.newInstance(type);
            fields.stream()
                    .filter(field -> !isTransient(field))
                    .forEach(field -> set(field, rebuilt, get(field, value)));
            return ObjectState.areSame(value, rebuilt, trials::areAlike);
        } catch (RuntimeException incomplete) {
            return false;
        }
    }

    /**
     * Returns whether the elements are all that the object offers: it computes them from an enclosing object or with a
     * function, or it is a plain collection with an initializer block.
     */
    private boolean isView(Object value) {
        List<@Nullable Object> parts = new ArrayList<>();
        fields.stream()
                .filter(field -> !field.isSynthetic() && !isTransient(field))
                .forEach(field -> parts.add(get(field, value)));
        if (!hasStatelessBase()) {
            return type.isAnonymousClass()
                    && type.getSuperclass() == base
                    && parts.isEmpty()
                    && Arrays.stream(type.getDeclaredMethods()).allMatch(method -> method.isSynthetic())
                    && !(value instanceof Queue && !(value instanceof List))
                    && !CollectionSettings.mayDifferFromDefault(value);
        }
        boolean isComputed = type.isAnonymousClass()
                || fields.stream().anyMatch(Field::isSynthetic)
                || parts.stream().anyMatch(SubclassCoder::isFunction);
        return isComputed && parts.stream().allMatch(part -> isFunction(part) || isContainer(part));
    }

    /** Gives transient fields their initial values, as the other forms do. */
    private void initializeTransients(Object value, Object fresh) {
        fields.stream()
                .filter(field -> isTransient(field) && get(field, value) == null)
                .forEach(field -> set(field, value, get(field, fresh)));
    }

    private static boolean isContainer(@Nullable Object part) {
        return part instanceof Collection
                || part instanceof Map
                || (part != null && part.getClass().isArray());
    }

    private static boolean isFunction(@Nullable Object part) {
        return part != null && part.getClass().isHidden();
    }

    /** Kryo's coder of fields would also open those of the JDK, such as the modification count of a list. */
    private static final class OwnFields extends Serializer<Object> {
        private final List<Field> fields;
        private final Layout layout;
        private @Nullable List<Field> stored;

        OwnFields(List<Field> fields, Function<List<Layout.Member>, Layout> layouts) {
            this.fields = fields;
            // a superclass may have a field of the same name
            Multiset<String> names = LinkedHashMultiset.create();
            layout = layouts.apply(fields.stream()
                    .map(field -> Layout.Member.of(
                            field.getName() + "'".repeat(names.add(field.getName(), 1)), field.getType()))
                    .toList());
        }

        @Override
        public void write(Kryo kryo, Output out, Object value) {
            layout.write(out);
            fields.forEach(field -> kryo.writeClassAndObject(out, get(field, value)));
        }

        @Override
        public Object read(Kryo kryo, Input in, Class<?> type) {
            if (stored == null) {
                List<Layout.Member> members = layout.read(in);
                layout.requireAllIn(members);
                stored = members.stream()
                        .map(member -> fields.get(layout.indexOf(member)))
                        .toList();
            }
            Object value = kryo.newInstance(type);
            stored.forEach(field -> set(field, value, kryo.readClassAndObject(in)));
            return value;
        }
    }
}
