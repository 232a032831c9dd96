package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import dev.lockstep.threads.reflection.Originals;
import dev.lockstep.threads.reflection.ReflectiveTables;
import dev.lockstep.threads.reflection.SerialForms;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites the places at which a library would notice a substitute, and which a static substitute cannot cover. */
final class IdentityRewriter {
    private static final Set<String> LOADING = Set.of("loadClass", "findClass", "findSystemClass", "forName");

    /** The accessors of {@code Unsafe} for the types that the fields of hash tables have. */
    private static final Set<String> UNSAFE_ACCESSORS =
            Set.of("getObject", "putObject", "getInt", "putInt", "getFloat", "putFloat");

    private final ClassNode type;
    private final MethodNode method;
    private final InsnList code;
    private final ClassPath path;

    IdentityRewriter(ClassNode type, MethodNode method, ClassPath path) {
        this.type = type;
        this.method = method;
        this.path = path;
        code = method.instructions;
    }

    void rewrite() {
        for (AbstractInsnNode instruction = code.getFirst(); instruction != null; instruction = instruction.getNext()) {
            if (instruction instanceof MethodInsnNode call) {
                rewrite(call);
            }
        }
        if ((method.access & ACC_STATIC) == 0 && method.desc.startsWith("(Ljava/io/ObjectStreamClass;)")) {
            rewriteStreamHook();
        }
    }

    private void rewrite(MethodInsnNode call) {
        if (call.owner.equals("java/lang/reflect/Field") && call.desc.startsWith("(Ljava/lang/Object;")) {
            if (!call.name.equals("equals")) {
                chooseMember(call, "fieldIn");
            }
        } else if (call.owner.equals("java/lang/reflect/Method") && call.name.equals("invoke")) {
            chooseMember(call, "methodIn");
        } else if (call.owner.equals("sun/misc/Unsafe")) {
            if (UNSAFE_ACCESSORS.contains(call.name) && call.desc.startsWith("(Ljava/lang/Object;J")) {
                chooseOffset(call);
            }
        } else if (call.name.equals("clone")
                && call.owner.equals(ClassNames.OBJECT)
                && call.getOpcode() == INVOKESPECIAL) {
            if (ClassRewriter.cachesHash(type, path)) {
                // the clone must not keep its original's identity hash
                code.insert(
                        call,
                        Bytecode.list(
                                Bytecode.op(DUP),
                                new TypeInsnNode(CHECKCAST, type.name),
                                Bytecode.op(ICONST_0),
                                new FieldInsnNode(PUTFIELD, type.name, ClassRewriter.HASH_FIELD, "I")));
            }
        } else if (loadsClass(call) && !isInLoader()) {
            code.insert(call, Bytecode.call(Originals.class, "inGuest"));
        }
    }

    static boolean loadsClass(MethodInsnNode call) {
        return call.desc.endsWith(")Ljava/lang/Class;") && LOADING.contains(call.name);
    }

    /** The JVM requires that a loader returns the very class that it was asked for. */
    private boolean isInLoader() {
        return path.isSubtype(type.superName, "java/lang/ClassLoader");
    }

    /** Replaces the field or method on the stack with the one that suits the receiver, which is the first argument. */
    private void chooseMember(MethodInsnNode call, String chooser) {
        InsnList before = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, before, Type.getArgumentTypes(call.desc));
        before.add(Bytecode.list(Bytecode.copy(loads.get(0)), Bytecode.call(ReflectiveTables.class, chooser)));
        loads.forEach(before::add);
        code.insertBefore(call, before);
    }

    private void chooseOffset(MethodInsnNode call) {
        InsnList before = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, before, Type.getArgumentTypes(call.desc));
        before.add(Bytecode.list(Bytecode.copy(loads.get(0)), loads.get(0), loads.get(1)));
        before.add(
                call.name.equals("putObject")
                        ? Bytecode.list(
                                Bytecode.copy(loads.get(2)), Bytecode.call(ReflectiveTables.class, "offsetToWrite"))
                        : Bytecode.list(Bytecode.call(ReflectiveTables.class, "offsetIn")));
        loads.stream().skip(2).forEach(before::add);
        code.insertBefore(call, before);
    }

    /** Makes an override in an object stream do what the method of {@link SerialForms} does. */
    private void rewriteStreamHook() {
        if (method.name.equals("writeClassDescriptor")) {
            code.insert(Bytecode.list(
                    new VarInsnNode(ALOAD, 1), Bytecode.call(SerialForms.class, "withJdkNames"), Bytecode.op(POP)));
        } else if (method.name.equals("resolveClass")
                && method.desc.endsWith(")Ljava/lang/Class;")
                && path.isSubtype(type.superName, "java/io/ObjectInputStream")) {
            for (AbstractInsnNode instruction : code.toArray()) {
                if (instruction.getOpcode() == ARETURN) {
                    code.insertBefore(
                            instruction,
                            Bytecode.list(new VarInsnNode(ALOAD, 0), Bytecode.call(SerialForms.class, "toRead")));
                }
            }
        }
    }
}
