package dev.lockstep.threads.loader;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.files.GuestFileOutputStream;
import dev.lockstep.threads.files.MappedSegments;
import dev.lockstep.threads.files.NodeUrls;
import dev.lockstep.threads.files.XmlFiles;
import dev.lockstep.threads.jdk.SystemProperties;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites the JDK constructors that open a file into those that take a stream or a URL. */
public final class FileArguments {
    private static final String FILE = "(Ljava/io/File;";
    private static final String NAME = "(Ljava/lang/String;";
    private static final String SEGMENT = "java/lang/foreign/MemorySegment";

    private FileArguments() {}

    /** Returns the code that replaces a call, or null to leave the call unchanged. */
    static @Nullable InsnList adapt(MethodNode method, String owner, MethodInsnNode call) {
        if (owner.startsWith("javax/xml/") || owner.startsWith("org/xml/") || owner.startsWith("org/w3c/")) {
            // only a JVM whose guests use XML pays for the detour of its URLs
            NodeUrls.coverXml();
        }
        if (owner.equals("java/nio/channels/FileChannel")
                && call.getOpcode() == Opcodes.INVOKEVIRTUAL
                && call.desc.endsWith("Arena;)L" + SEGMENT + ";")) {
            return Bytecode.list(
                    Bytecode.call(MappedSegments.class, "map"), new TypeInsnNode(Opcodes.CHECKCAST, SEGMENT));
        }
        boolean takesFile = call.desc.startsWith(FILE);
        if (!call.name.equals("<init>") || !(takesFile || call.desc.startsWith(NAME))) {
            return null;
        }
        return switch (owner) {
            case "java/util/Scanner" ->
                takesFile ? converted(method, call, Bytecode.call(FileArguments.class, "input"), 2) : null;
            case "java/util/Formatter" -> converted(method, call, Bytecode.call(FileArguments.class, "output"), 3);
            case "javax/xml/transform/stream/StreamSource" ->
                converted(method, call, Bytecode.call(XmlFiles.class, takesFile ? "systemIdOf" : "absolute"), 1);
            case "org/xml/sax/InputSource" -> converted(method, call, Bytecode.call(XmlFiles.class, "absolute"), 1);
            default -> null;
        };
    }

    /** Converts the first argument, and appends the default charset and locale until there are {@code count} arguments. */
    private static InsnList converted(MethodNode method, MethodInsnNode call, MethodInsnNode converter, int count) {
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
        InsnList code = new InsnList();
        List<VarInsnNode> rest =
                Bytecode.spill(method, code, parameters.stream().skip(1).toArray(Type[]::new));
        code.add(converter);
        parameters.set(0, Type.getReturnType(converter.desc));
        rest.forEach(code::add);
        while (parameters.size() < count) {
            MethodInsnNode supplier = Bytecode.call(FileArguments.class, parameters.size() == 1 ? "charset" : "locale");
            code.add(supplier);
            parameters.add(Type.getReturnType(supplier.desc));
        }
        code.add(new MethodInsnNode(
                Opcodes.INVOKESPECIAL,
                call.owner,
                call.name,
                Type.getMethodDescriptor(Type.VOID_TYPE, parameters.toArray(Type[]::new))));
        return code;
    }

    public static InputStream input(File file) throws FileNotFoundException {
        return new GuestFileInputStream(file);
    }

    /** Opens a file, given as a {@code File} or by name. */
    public static OutputStream output(Object file) throws FileNotFoundException {
        return new GuestFileOutputStream(file instanceof File given ? given : new File((String) file));
    }

    public static String charset() {
        return SystemProperties.defaultCharset().name();
    }

    public static Locale locale() {
        return SystemProperties.getDefault(Locale.Category.FORMAT);
    }
}
