package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The names in a class file (JVMS chapter 4). Reading them neither loads nor initializes the class. Class names are in
 * internal form, such as {@code java/util/Map$Entry}.
 *
 * @param supertypes the superclass and the direct interfaces
 * @param mentioned every class in the constant pool
 * @param used the classes whose fields, methods or constructors it refers to
 * @param strings its string constants
 * @param texts all strings in the constant pool, including names and descriptors
 * @param methods the methods that it declares, without their code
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
        List<MethodNode> methods) {

    // JVMS §4.4
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private static final int MAJOR_VERSION_OFFSET = 6;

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
        try {
            return read(asOldVersion(bytes));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("malformed class file", e);
        }
    }

    /** Returns the methods of a class file of any version, with their code. */
    public static List<MethodNode> methodsWithCode(byte[] bytes) {
        ClassNode whole = new ClassNode();
        new ClassReader(asOldVersion(bytes).array()).accept(whole, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return whole.methods;
    }

    /** ASM rejects the version of a JDK that is newer than itself, although the names are stored in the same way. */
    private static ByteBuffer asOldVersion(byte[] bytes) {
        return ByteBuffer.wrap(bytes.clone()).putShort(MAJOR_VERSION_OFFSET, (short) Opcodes.V1_8);
    }

    private static ClassFile read(ByteBuffer bytes) throws IOException {
        ClassReader reader = new ClassReader(bytes.array());
        List<String> mentioned = new ArrayList<>();
        List<String> used = new ArrayList<>();
        List<String> strings = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            // the item after a long or a double is unused
            switch (offset == 0 ? 0 : reader.readByte(offset - 1)) {
                case CLASS -> mentioned.add(reader.readUTF8(offset, buffer));
                case FIELD, METHOD, INTERFACE_METHOD -> used.add(reader.readClass(offset, buffer));
                case STRING -> strings.add(reader.readUTF8(offset, buffer));
                case UTF8 ->
                    texts.add(new DataInputStream(new ByteArrayInputStream(bytes.array(), offset, bytes.limit()))
                            .readUTF());
                default -> {}
            }
        }
        List<String> supertypes = new ArrayList<>(List.of(Objects.toString(reader.getSuperName(), "")));
        supertypes.addAll(List.of(reader.getInterfaces()));
        ClassNode outline = new ClassNode();
        reader.accept(outline, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        List<String> enumConstants = outline.fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                .map(field -> field.name)
                .toList();
        boolean isAbstract = (reader.getAccess() & Opcodes.ACC_ABSTRACT) != 0;
        return new ClassFile(
                reader.getClassName(),
                isAbstract,
                supertypes,
                mentioned,
                used,
                strings,
                texts,
                enumConstants,
                outline.methods);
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
}
