package dev.lockstep.server.real;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.server.child.ChildMain;
import dev.lockstep.server.child.JdkHooks;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts calls of {@link JdkHooks} where the JDK passes a path or an address to the operating system. Children run on
 * the same JDK as Lockstep, so the classes are patched here, once, and a child needs no bytecode library.
 */
final class Patches {
    private static final String HOOKS = Type.getInternalName(JdkHooks.class);
    private static final String NET = "sun.nio.ch.Net";
    private static final String ENDPOINT = "(Ljava/net/ProtocolFamily;Ljava/io/FileDescriptor;Ljava/net/InetAddress;I)";
    private static final List<String> FILE_METHODS = List.of(
            "canRead",
            "canWrite",
            "canExecute",
            "exists",
            "isDirectory",
            "isFile",
            "lastModified",
            "length",
            "createNewFile",
            "delete",
            "normalizedList",
            "mkdir",
            "renameTo",
            "setLastModified",
            "setReadOnly",
            "setWritable",
            "setReadable",
            "setExecutable",
            "getTotalSpace",
            "getFreeSpace",
            "getUsableSpace");

    private final Map<String, ClassNode> classes = new TreeMap<>();

    private Patches() {}

    /** Writes each patched class of the JDK to a file with its name. */
    static void writeJdk(Path directory) throws IOException {
        Patches patches = new Patches();
        patches.confineFiles();
        patches.confineSockets();
        patches.patch("java.lang.Runtime", "load0(", filter(1, Class.class, "loadLibrary"));
        patches.patch("java.lang.Runtime", "loadLibrary0(", filter(1, Class.class, "loadLibrary"));
        patches.patch("java.lang.ProcessImpl", "start(", call("startProcess"));
        for (Map.Entry<String, ClassNode> patched : patches.classes.entrySet()) {
            Files.write(directory.resolve(patched.getKey()), bytes(patched.getValue()));
        }
    }

    /** Returns a copy of SLF4J's {@code LoggerFactory} whose loggers report to Lockstep. */
    static byte[] loggerFactory(InputStream original) throws IOException {
        ClassNode type = parse(new ClassReader(original));
        patch(
                type,
                "getILoggerFactory(",
                returning(Type.getInternalName(ChildMain.class), "loggerFactory", Object.class));
        return bytes(type);
    }

    private void confineFiles() throws IOException {
        for (String method : FILE_METHODS) {
            patch("java.io.File", method + "(", filter(0, File.class, "path"));
        }
        patch("java.io.File", "renameTo(", filter(1, File.class, "path"));
        patch(
                "java.io.File",
                "createTempFile(Ljava/lang/String;Ljava/lang/String;Ljava/io/File;",
                filter(2, File.class, "path"));
        for (String stream : List.of("FileInputStream", "FileOutputStream", "RandomAccessFile")) {
            patch("java.io." + stream, "open(", filter(1, String.class, "path"));
        }
        patch("sun.nio.fs.UnixNativeDispatcher", "symlink(", filter(0, byte[].class, "linkTarget"));
        patch("sun.nio.fs.UnixPath", "getByteArrayForSysCalls(", method -> {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction.getOpcode() == Opcodes.ARETURN) {
                    method.instructions.insertBefore(
                            instruction, new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "path", "([B)[B"));
                }
            }
        });
    }

    private void confineSockets() throws IOException {
        patch(NET, "bind" + ENDPOINT, filterEndpoint("bind"));
        patch(NET, "connect" + ENDPOINT, filterEndpoint("connect"));
        patch(NET, "join4(", call("join"));
        patch(
                "sun.nio.ch.DatagramChannelImpl",
                "send(Ljava/io/FileDescriptor;Ljava/nio/ByteBuffer;Ljava/net/InetSocketAddress;",
                filter(3, InetSocketAddress.class, "send"));
        patch("java.net.InetAddress", "getLocalHost(", returning(HOOKS, "localHost", InetAddress.class));
    }

    private void patch(String className, String signature, Consumer<MethodNode> change) throws IOException {
        ClassNode type = classes.get(className);
        if (type == null) {
            type = parse(new ClassReader(className));
            classes.put(className, type);
        }
        patch(type, signature, change);
    }

    /** Changes the methods whose name and descriptor begin with a text. Without them, a server would not be confined. */
    private static void patch(ClassNode type, String signature, Consumer<MethodNode> change) {
        List<MethodNode> methods = type.methods.stream()
                .filter(method -> (method.name + method.desc).startsWith(signature) && method.instructions.size() > 0)
                .toList();
        if (methods.isEmpty()) {
            throw new UnsupportedGuestException("real processes cannot run on JDK " + Runtime.version() + ": "
                    + type.name + " has no method " + signature);
        }
        methods.forEach(change);
    }

    /** Passes a parameter, or {@code this}, through a hook. */
    private static Consumer<MethodNode> filter(int slot, Class<?> type, String hook) {
        return prologue(code -> {
            code.visitVarInsn(Opcodes.ALOAD, slot);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    HOOKS,
                    hook,
                    Type.getMethodDescriptor(Type.getType(type), Type.getType(type)),
                    false);
            code.visitVarInsn(Opcodes.ASTORE, slot);
        });
    }

    /** Passes the address and the port of an {@link #ENDPOINT} through a hook. */
    private static Consumer<MethodNode> filterEndpoint(String hook) {
        String result = Type.getInternalName(InetSocketAddress.class);
        return prologue(code -> {
            code.visitVarInsn(Opcodes.ALOAD, 2);
            code.visitVarInsn(Opcodes.ILOAD, 3);
            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, "(Ljava/net/InetAddress;I)L" + result + ";", false);
            code.visitInsn(Opcodes.DUP);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, result, "getAddress", "()Ljava/net/InetAddress;", false);
            code.visitVarInsn(Opcodes.ASTORE, 2);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, result, "getPort", "()I", false);
            code.visitVarInsn(Opcodes.ISTORE, 3);
        });
    }

    private static Consumer<MethodNode> call(String hook) {
        return prologue(code -> code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, "()V", false));
    }

    private static Consumer<MethodNode> prologue(Consumer<MethodNode> writer) {
        return method -> {
            MethodNode code = new MethodNode();
            writer.accept(code);
            method.instructions.insert(code.instructions);
        };
    }

    /** Replaces the body of a method with a call. */
    private static Consumer<MethodNode> returning(String owner, String name, Class<?> result) {
        return method -> {
            method.instructions.clear();
            method.tryCatchBlocks.clear();
            method.localVariables.clear();
            method.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, "()" + Type.getDescriptor(result), false);
            method.visitTypeInsn(
                    Opcodes.CHECKCAST, Type.getReturnType(method.desc).getInternalName());
            method.visitInsn(Opcodes.ARETURN);
        };
    }

    private static ClassNode parse(ClassReader reader) {
        ClassNode type = new ClassNode();
        reader.accept(type, 0);
        return type;
    }

    private static byte[] bytes(ClassNode type) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
