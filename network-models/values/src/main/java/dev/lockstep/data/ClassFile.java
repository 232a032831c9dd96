package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names in a class file (JVMS chapter 4). Reading them neither loads nor initializes the class. Class names are in
 * internal form, such as {@code java/util/Map$Entry}.
 *
 * @param supertypes the superclass and the direct interfaces
 * @param mentioned every class in the constant pool
 * @param used the classes whose fields, methods or constructors it refers to
 * @param strings its string constants
 * @param texts all strings in the constant pool, including names and descriptors
 * @param methods the methods that it declares
 */
@Internal
public record ClassFile(
        String name,
        boolean isAbstract,
        List<String> supertypes,
        List<String> mentioned,
        List<String> used,
        List<String> strings,
        List<String> texts,
        List<String> enumConstants,
        List<Member> methods) {

    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int ACC_ABSTRACT = 0x400;
    private static final int ACC_ENUM = 0x4000;

    /**
     * A field or method.
     *
     * @param parameterAnnotations for each parameter, the names of the elements that its annotations spell out, by the descriptor of
     *     the annotation. Empty if no parameter has an annotation that is visible at run time
     */
    public record Member(
            int flags, String name, String descriptor, List<Map<String, Set<String>>> parameterAnnotations) {}

    /** Reads the file of a loaded class. Empty if it has none, like a generated class. */
    public static Optional<ClassFile> of(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in == null ? Optional.empty() : Optional.of(read(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a class file of any version. */
    public static ClassFile read(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        // the magic number and the version
        in.skipNBytes(8);
        Pool pool = new Pool(in);
        boolean isAbstract = (in.readUnsignedShort() & ACC_ABSTRACT) != 0;
        String name = pool.text(in.readUnsignedShort());
        List<String> supertypes = new ArrayList<>(List.of(pool.text(in.readUnsignedShort())));
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            supertypes.add(pool.text(in.readUnsignedShort()));
        }
        List<String> enumConstants = members(in, pool).stream()
                .filter(field -> (field.flags & ACC_ENUM) != 0)
                .map(Member::name)
                .toList();
        return new ClassFile(
                name,
                isAbstract,
                supertypes,
                pool.texts(CLASS, CLASS),
                pool.texts(FIELD, INTERFACE_METHOD),
                pool.texts(STRING, STRING),
                pool.texts(UTF8, UTF8),
                enumConstants,
                members(in, pool));
    }

    /** Returns whether the class itself declares a method with this name. */
    public boolean declaresMethod(String methodName) {
        return methods.stream().anyMatch(method -> method.name.equals(methodName));
    }

    /** Returns the equivalent of {@link Class#getSimpleName} for a class name in internal form. */
    public static String simpleName(String name) {
        int start = Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1;
        while (start < name.length() && Character.isDigit(name.charAt(start))) {
            start++;
        }
        return name.substring(start);
    }

    /** Reads the table of fields or methods. */
    private static List<Member> members(DataInputStream in, Pool pool) throws IOException {
        List<Member> members = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            String name = pool.text(in.readUnsignedShort());
            String descriptor = pool.text(in.readUnsignedShort());
            List<Map<String, Set<String>>> annotations = List.of();
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                String attribute = pool.text(in.readUnsignedShort());
                int length = in.readInt();
                if (attribute.equals("RuntimeVisibleParameterAnnotations")) {
                    annotations = parameterAnnotations(in, pool);
                } else {
                    in.skipNBytes(length);
                }
            }
            members.add(new Member(flags, name, descriptor, annotations));
        }
        return members;
    }

    // JVMS §4.7.18
    private static List<Map<String, Set<String>>> parameterAnnotations(DataInputStream in, Pool pool)
            throws IOException {
        List<Map<String, Set<String>>> parameters = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            Map<String, Set<String>> byType = new TreeMap<>();
            for (int annotations = in.readUnsignedShort(); annotations > 0; annotations--) {
                byType.put(pool.text(in.readUnsignedShort()), elementNames(in, pool));
            }
            parameters.add(byType);
        }
        return parameters;
    }

    private static Set<String> elementNames(DataInputStream in, Pool pool) throws IOException {
        Set<String> names = new TreeSet<>();
        for (int pairs = in.readUnsignedShort(); pairs > 0; pairs--) {
            names.add(pool.text(in.readUnsignedShort()));
            skipValue(in, pool);
        }
        return names;
    }

    private static void skipValue(DataInputStream in, Pool pool) throws IOException {
        int tag = in.readUnsignedByte();
        int operand = in.readUnsignedShort();
        if (tag == 'e') {
            in.skipNBytes(2);
        } else if (tag == '@') {
            elementNames(in, pool);
        } else if (tag == '[') {
            for (int element = 0; element < operand; element++) {
                skipValue(in, pool);
            }
        }
    }

    /** The constant pool. For an entry that refers to other entries, only the first reference is stored. */
    private static final class Pool {

        private final int[] tags;
        private final int[] references;
        private final String[] texts;

        Pool(DataInputStream in) throws IOException {
            tags = new int[in.readUnsignedShort()];
            references = new int[tags.length];
            texts = new String[tags.length];
            texts[0] = "";
            for (int i = 1; i < tags.length; i += tags[i] == LONG || tags[i] == DOUBLE ? 2 : 1) {
                tags[i] = in.readUnsignedByte();
                if (tags[i] == UTF8) {
                    texts[i] = in.readUTF();
                } else {
                    references[i] = in.readUnsignedShort();
                    in.skipNBytes(size(tags[i]) - 2);
                }
            }
        }

        private static int size(int tag) throws IOException {
            return switch (tag) {
                case CLASS, STRING, 16, 19, 20 -> 2;
                case 15 -> 3;
                case FIELD, METHOD, INTERFACE_METHOD, 3, 4, 12, 17, 18 -> 4;
                case LONG, DOUBLE -> 8;
                default -> throw new IOException("unknown constant pool tag " + tag);
            };
        }

        /** Returns the string of an entry: its value, or the name of its class. */
        String text(int index) {
            return texts[index] != null ? texts[index] : text(references[index]);
        }

        List<String> texts(int firstTag, int lastTag) {
            List<String> found = new ArrayList<>();
            for (int i = 1; i < tags.length; i++) {
                if (tags[i] >= firstTag && tags[i] <= lastTag) {
                    found.add(text(i));
                }
            }
            return found;
        }
    }
}
