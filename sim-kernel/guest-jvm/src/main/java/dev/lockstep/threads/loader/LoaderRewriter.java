package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.INTEGER;

import dev.lockstep.threads.defined.OwnLoader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Adds the calls of {@link OwnLoader} to a guest's class loaders, and to the classes that they define. */
final class LoaderRewriter {
    private static final String STRING = "java/lang/String";

    private LoaderRewriter() {}

    /** Makes the {@code loadClass} methods of a loader start with {@link OwnLoader#intercept}. */
    static void rewrite(ClassNode type, ClassPath path) {
        for (MethodNode method : type.methods) {
            if (method.name.equals("loadClass")
                    && method.instructions.size() > 0
                    && path.isSubtype(type.name, "java/lang/ClassLoader")) {
                switch (method.desc) {
                    case "(Ljava/lang/String;)Ljava/lang/Class;" -> intercept(method, type.name, STRING);
                    case "(Ljava/lang/String;Z)Ljava/lang/Class;" -> intercept(method, type.name, STRING, INTEGER);
                    default -> {}
                }
            }
        }
    }

    /** Makes each method through which a class can first be used start with {@link OwnLoader#prepare}. */
    static void prepareAtFirstUse(ClassNode type) {
        for (MethodNode method : type.methods) {
            boolean isEntry = (type.access & ACC_INTERFACE) != 0
                    || (method.access & ACC_STATIC) != 0
                    || method.name.equals("<init>");
            if (isEntry && method.instructions.size() > 0 && !method.name.equals("<clinit>")) {
                method.instructions.insert(Bytecode.list(
                        new LdcInsnNode(Type.getObjectType(type.name)), Bytecode.call(OwnLoader.class, "prepare")));
            }
        }
    }

    private static void intercept(MethodNode method, Object... parameters) {
        Bytecode.returnUnlessNull(
                method,
                Bytecode.list(
                        new VarInsnNode(ALOAD, 0),
                        new VarInsnNode(ALOAD, 1),
                        Bytecode.call(OwnLoader.class, "intercept")),
                "java/lang/Class",
                parameters);
    }
}
