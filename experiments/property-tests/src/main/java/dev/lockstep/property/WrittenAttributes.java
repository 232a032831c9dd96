package dev.lockstep.property;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the attributes of {@link Simulated} that a parameter spells out. Reflection does not distinguish {@code liveness = false}
 * from the default, but the class file does (JVMS §4.7.18).
 */
final class WrittenAttributes {

    private final DataInputStream in;
    private final Map<Integer, String> strings = new TreeMap<>();

    private WrittenAttributes(byte[] classFile) {
        this.in = new DataInputStream(new ByteArrayInputStream(classFile));
    }

    /** Returns the names of the attributes, or empty if the class file is unavailable or lacks the annotation. */
    static Optional<Set<String>> of(Method method, int parameter) {
        Class<?> owner = method.getDeclaringClass();
        String signature = method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString();
        try (InputStream file = owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
            return file == null
                    ? Optional.empty()
                    : new WrittenAttributes(file.readAllBytes()).find(signature, parameter);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private Optional<Set<String>> find(String signature, int parameter) throws IOException {
        in.skipNBytes(8); // magic and version
        readConstants();
        in.skipNBytes(6); // flags, class and superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        // the tables of fields and methods have the same layout
        for (int table = 0; table < 2; table++) {
            for (int members = in.readUnsignedShort(); members > 0; members--) {
                in.skipNBytes(2); // flags
                boolean isWanted = (string() + string()).equals(signature);
                for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                    String name = string();
                    int length = in.readInt();
                    if (isWanted && name.equals("RuntimeVisibleParameterAnnotations")) {
                        return ofParameter(parameter);
                    }
                    in.skipNBytes(length);
                }
            }
        }
        return Optional.empty();
    }

    /** Reads the constant pool, whose tags are listed in JVMS §4.4. */
    private void readConstants() throws IOException {
        int count = in.readUnsignedShort();
        for (int index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> strings.put(index, in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    index++; // a long or double takes two entries
                }
                default -> throw new IOException("unknown constant tag " + tag);
            }
        }
    }

    private Optional<Set<String>> ofParameter(int wanted) throws IOException {
        int parameters = in.readUnsignedByte();
        for (int parameter = 0; parameter < parameters; parameter++) {
            for (int annotations = in.readUnsignedShort(); annotations > 0; annotations--) {
                String type = string();
                Set<String> names = elementNames();
                if (parameter == wanted && type.equals(Simulated.class.descriptorString())) {
                    return Optional.of(names);
                }
            }
        }
        return Optional.empty();
    }

    private Set<String> elementNames() throws IOException {
        Set<String> names = new TreeSet<>();
        for (int pairs = in.readUnsignedShort(); pairs > 0; pairs--) {
            names.add(string());
            skipValue();
        }
        return names;
    }

    private void skipValue() throws IOException {
        int tag = in.readUnsignedByte();
        int operand = in.readUnsignedShort();
        if (tag == 'e') {
            in.skipNBytes(2);
        } else if (tag == '@') {
            elementNames();
        } else if (tag == '[') {
            for (int element = 0; element < operand; element++) {
                skipValue();
            }
        }
    }

    private String string() throws IOException {
        return strings.getOrDefault(in.readUnsignedShort(), "");
    }
}
