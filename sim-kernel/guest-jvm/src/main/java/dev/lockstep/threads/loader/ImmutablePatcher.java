package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INSTANCEOF;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NEW;

import dev.lockstep.threads.jdk.ImmutableStatics;
import dev.lockstep.threads.jdk.rewritten.Immutables;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Connects the copies of the JDK's immutable sets and maps to {@link Immutables}. Their outer class and its lists are not copied. */
final class ImmutablePatcher {
    private static final String OUTER = "java/util/ImmutableCollections";
    private static final String ENTRY = "java/util/KeyValueHolder";
    private static final String FACTORY = Type.getInternalName(Immutables.class);

    private ImmutablePatcher() {}

    static void patch(ClassNode type) {
        if (type.name.equals(FACTORY)) {
            type.methods.stream()
                    .filter(method -> (method.access & ACC_NATIVE) != 0)
                    .forEach(ImmutablePatcher::implement);
        } else if (ClassNames.isCopy(type.name) && ClassNames.isImmutable(ClassNames.originalOf(type.name))) {
            type.access |= ACC_PUBLIC;
            type.methods.forEach(ImmutablePatcher::patch);
        }
    }

    private static void implement(MethodNode method) {
        method.access &= ~ACC_NATIVE;
        Type[] parameters = Type.getArgumentTypes(method.desc);
        method.maxLocals = parameters.length;
        boolean isTest = method.name.startsWith("is");
        String copy = ClassNames.COPY_PREFIX + OUTER + "$" + method.name.substring((isTest ? "is" : "new").length());
        if (isTest) {
            method.visitVarInsn(ALOAD, 0);
            method.visitTypeInsn(INSTANCEOF, copy);
            method.visitInsn(IRETURN);
            return;
        }
        method.visitTypeInsn(NEW, copy);
        method.visitInsn(DUP);
        for (int i = 0; i < parameters.length; i++) {
            method.visitVarInsn(ALOAD, i);
        }
        method.visitMethodInsn(
                INVOKESPECIAL, copy, "<init>", Type.getMethodDescriptor(Type.VOID_TYPE, parameters), false);
        method.visitInsn(ARETURN);
    }

    private static void patch(MethodNode method) {
        if (method.name.equals("<init>")) {
            method.access |= ACC_PUBLIC;
        }
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            MethodInsnNode substitute = null;
            if (instruction instanceof TypeInsnNode creation
                    && creation.getOpcode() == NEW
                    && creation.desc.equals(ENTRY)) {
                // the DUP goes too, because a factory replaces the constructor
                method.instructions.remove(creation.getNext());
                method.instructions.remove(creation);
            } else if (instruction instanceof FieldInsnNode field && field.owner.equals(OUTER)) {
                substitute = substituteFor(field);
            } else if (instruction instanceof MethodInsnNode call) {
                substitute = substituteFor(call);
            }
            if (substitute != null) {
                method.instructions.set(instruction, substitute);
            }
        }
    }

    private static MethodInsnNode substituteFor(FieldInsnNode field) {
        return switch (field.name) {
            case "EMPTY" -> Bytecode.call(ImmutableStatics.class, "absent");
            case "SALT32L" -> Bytecode.call(ImmutableStatics.class, "salt");
            case "REVERSE" -> Bytecode.call(ImmutableStatics.class, "reverse");
            case "EMPTY_MAP" -> new MethodInsnNode(INVOKESTATIC, "java/util/Map", "of", "()Ljava/util/Map;", true);
            default -> throw new IllegalStateException("this JDK's immutable collections use the field " + field.name);
        };
    }

    private static @Nullable MethodInsnNode substituteFor(MethodInsnNode call) {
        if (call.owner.equals(ENTRY)) {
            return Bytecode.call(Map.class, "entry");
        }
        return call.owner.equals(OUTER) || call.name.equals("singletonSpliterator")
                ? Bytecode.call(Immutables.class, call.name)
                : null;
    }
}
