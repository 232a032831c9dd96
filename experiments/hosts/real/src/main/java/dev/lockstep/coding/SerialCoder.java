package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import dev.lockstep.coding.LibraryTypes.Element;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Encodes an object, such as a multimap, in its Java serialized form. The user's objects in it need not be
 * {@link Serializable}: Kryo encodes them, and the form refers to them by index.
 */
final class SerialCoder extends Serializer<Object> {

    private final StoredComparators comparators;

    SerialCoder(ObjectCoder.Format format) {
        comparators = new StoredComparators(format);
    }

    @Override
    public void write(Kryo kryo, Output out, Object value) {
        Comparator<?> order = CollectionSettings.comparatorOf(value);
        List<Object> elements = new ArrayList<>();
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        try (ObjectOutputStream stream = new ObjectOutputStream(form) {
            private boolean isRoot = true;

            {
                enableReplaceObject(true);
            }

            @Override
            @SuppressWarnings("ReferenceEquality")
            protected Object replaceObject(Object part) {
                boolean isInForm = isRoot
                        || LibraryTypes.contains(part.getClass())
                        || part.getClass().isArray();
                isRoot = false;
                if (isInForm && part instanceof Serializable) {
                    return part;
                }
                elements.add(order != null && part == order ? comparators.toStored(order) : part);
                return new Element(elements.size() - 1);
            }
        }) {
            stream.writeObject(value);
        } catch (IOException e) {
            throw new KryoException(e);
        }
        kryo.writeObject(out, elements.toArray());
        kryo.writeObject(out, form.toByteArray());
    }

    @Override
    public Object read(Kryo kryo, Input in, Class<?> type) {
        Object[] elements = kryo.readObject(in, Object[].class);
        Arrays.stream(elements).forEach(StoredComparators::requireStored);
        byte[] form = kryo.readObject(in, byte[].class);
        StoredTypes types = (StoredTypes) kryo.getClassResolver();
        try (ObjectInputStream stream = new ObjectInputStream(new ByteArrayInputStream(form)) {
            {
                enableResolveObject(true);
            }

            @Override
            protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
                ObjectStreamClass stored = super.readClassDescriptor();
                Class<?> current = resolveClass(stored);
                return LibraryTypes.isForeign(current) || current == Element.class || current.isArray()
                        ? stored
                        : currentDescriptor(stored, current);
            }

            @Override
            protected Class<?> resolveClass(ObjectStreamClass stored) {
                if (stored.forClass() != null) {
                    return stored.forClass();
                }
                return stored.getName().equals(Element.class.getName())
                        ? Element.class
                        : types.getTypeByName(stored.getName());
            }

            @Override
            protected Object resolveObject(Object part) {
                return part instanceof Element element ? elements[element.index()] : part;
            }
        }) {
            return stream.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new KryoException(e);
        }
    }

    /** Accepts a user's class that was renamed or has other methods, although that changes its serial version. */
    private static ObjectStreamClass currentDescriptor(ObjectStreamClass stored, Class<?> type) {
        ObjectStreamClass current = ObjectStreamClass.lookupAny(type);
        if (!fieldsOf(stored).equals(fieldsOf(current))) {
            throw new IllegalArgumentException("the fields of the collection " + type.getName() + " have changed from "
                    + fieldsOf(stored) + " to " + fieldsOf(current));
        }
        return current;
    }

    private static List<Layout.Member> fieldsOf(ObjectStreamClass type) {
        return Arrays.stream(type.getFields())
                .map(field -> Layout.Member.of(field.getName(), field.getType()))
                .toList();
    }
}
