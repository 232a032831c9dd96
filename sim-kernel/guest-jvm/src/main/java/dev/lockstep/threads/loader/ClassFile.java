package dev.lockstep.threads.loader;

import com.google.common.hash.HashCode;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.ClassNode;

/** The bytes of a class that a guest defines at run time. They may name the JDK's types, or our copies of them. Immutable. */
public final class ClassFile {
    // JVMS §4.4
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_TYPE = 16;

    public final byte[] bytes;
    public final HashCode digest;

    /** The class without its code, and with its types renamed. */
    public final ClassNode outline = new ClassNode();

    /** The classes whose fields or methods the code uses. */
    public final SortedSet<String> owners = new TreeSet<>();

    /** The classes that the JVM may resolve for this one. */
    public final SortedSet<String> mentioned = new TreeSet<>();

    /** The classes of the parameters and results of its methods. */
    public final SortedSet<String> inSignatures = new TreeSet<>();

    ClassFile(byte[] bytes, HashCode digest, Substitutions substitutions) {
        this.bytes = bytes;
        this.digest = digest;
        ClassReader reader = new ClassReader(bytes);
        reader.accept(
                new ClassRemapper(outline, substitutions.remapper(false)),
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        readConstants(reader);
        outline.fields.forEach(field -> mentionAll(field.desc));
        outline.methods.forEach(method -> addAll(method.desc, inSignatures));
        mentioned.addAll(inSignatures);
        owners.removeIf(owner -> owner.startsWith("["));
    }

    public String name() {
        return outline.name;
    }

    /** Returns the bytes with some classes renamed. */
    @SuppressWarnings("deprecation") // the other constructor needs ASM 9.9
    byte[] renamed(Map<String, String> names) {
        ClassWriter writer = new ClassWriter(0);
        accept(new ClassRemapper(writer, new SimpleRemapper(names)));
        return writer.toByteArray();
    }

    /** Visits the class with its code. The JVM ignores the frames of an old class file, and some generators emit malformed ones. */
    void accept(ClassVisitor visitor) {
        boolean hasFrames = (outline.version & 0xffff) >= Opcodes.V1_6;
        new ClassReader(bytes).accept(visitor, hasFrames ? ClassReader.EXPAND_FRAMES : ClassReader.SKIP_FRAMES);
    }

    private void readConstants(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            // the item after a long or a double is unused
            switch (offset == 0 ? 0 : reader.readByte(offset - 1)) {
                case CLASS -> {
                    String name = reader.readUTF8(offset, buffer);
                    mentionAll(name.startsWith("[") ? name : "L" + name + ";");
                }
                case FIELD, METHOD, INTERFACE_METHOD -> owners.add(reader.readClass(offset, buffer));
                case NAME_AND_TYPE -> mentionAll(reader.readUTF8(offset + 2, buffer));
                case METHOD_TYPE -> mentionAll(reader.readUTF8(offset, buffer));
                default -> {}
            }
        }
    }

    private void mentionAll(String descriptor) {
        addAll(descriptor, mentioned);
    }

    private static void addAll(String descriptor, Set<String> names) {
        for (int start = descriptor.indexOf('L'); start >= 0; ) {
            int end = descriptor.indexOf(';', start);
            names.add(descriptor.substring(start + 1, end));
            start = descriptor.indexOf('L', end);
        }
    }
}
