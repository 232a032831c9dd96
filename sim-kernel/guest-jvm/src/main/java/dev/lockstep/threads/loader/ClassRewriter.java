package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACC_TRANSIENT;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.SWAP;
import static org.objectweb.asm.Opcodes.V1_5;
import static org.objectweb.asm.Opcodes.V1_7;
import static org.objectweb.asm.Opcodes.V1_8;

import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.reflection.SerialLambdas;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.NativeCode;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites one class so that it runs under the scheduler, with the static fields and identity hashes of the running incarnation. */
public final class ClassRewriter {
    /** The field in which a guest object caches its identity hash. */
    public static final String HASH_FIELD = "$identityHash";

    private final ClassNode type;
    private final ClassPath path;

    ClassRewriter(ClassNode type, ClassPath path) {
        this.type = type;
        this.path = path;
    }

    void rewrite() {
        raiseVersion();
        SerialVersions.declare(type, path);
        ImmutablePatcher.patch(type);
        disableFinalizer();
        if (ClassNames.isCopy(type.name)) {
            new JdkCopyPatcher(type).patch();
            LibraryCopyPatcher.patch(type, path);
            new JdkCopyPatcher(type).hideName();
            QueuePolls.patch(type);
        }
        if (!ClassNames.isSubclassed(ClassNames.originalOf(type.name))) {
            type.superName = path.substitutions().subclassFor(type.superName);
        }
        MethodNode serialFields = path.hasOwnStatics(type.name) ? SerialFields.initializerOf(type) : null;
        CallRewriter calls = new CallRewriter(type, path);
        // the loop body appends bridges for method references, which must be rewritten too
        for (int i = 0; i < type.methods.size(); i++) {
            MethodNode method = type.methods.get(i);
            if ((method.access & ACC_NATIVE) != 0) {
                rejectNative(method);
            }
            if (method.instructions.size() > 0) {
                rewrite(method, calls);
            }
        }
        if (serialFields != null) {
            type.methods.add(serialFields);
        }
        if (lacksHashCode(type) && !mayMirrorLayout(type)) {
            addHashCode();
        }
    }

    /** Returns whether a class gets the field {@link #HASH_FIELD} and keeps it. */
    static boolean cachesHash(ClassNode type, ClassPath path) {
        return lacksHashCode(type) && !mayMirrorLayout(type) && !(path instanceof DefinedPath);
    }

    private static boolean lacksHashCode(ClassNode type) {
        return (type.access & ACC_INTERFACE) == 0
                && type.superName.equals(ClassNames.OBJECT)
                && !ClassPath.declares(type, "hashCode", "()I");
    }

    /**
     * Returns whether the class may exist only to reveal the offset of the first flag in a JDK class with the same fields. An added field would
     * shift that offset, and the write through {@code Unsafe} would corrupt the heap.
     */
    private static boolean mayMirrorLayout(ClassNode type) {
        return type.fields.stream().anyMatch(field -> field.desc.equals("Z") && (field.access & ACC_STATIC) == 0)
                && type.methods.stream()
                        .allMatch(method -> method.name.equals("<init>") || (method.access & ACC_STATIC) != 0);
    }

    private void rewrite(MethodNode method, CallRewriter calls) {
        boolean isShort = method.instructions.size() <= RacePoints.MAX_INSTRUCTIONS;
        if (RacePoints.appliesTo(type)) {
            BusyWaits.mark(method, path);
        }
        RacePoints.insert(type, method, path);
        Map<InvokeDynamicInsnNode, Handle> serializable = Map.of();
        if (!ClassNames.isCopy(type.name)) {
            if (isShort) {
                MonitorRewriter.rewrite(method, path);
            }
            new IdentityRewriter(type, method, path).rewrite();
            new LoggerRewriter(type, method, path).rewrite();
            EnumRewriter.mapParameters(type, method, path);
            serializable = SerialLambdas.targetsIn(method);
        }
        new SchedulingRewriter(type, method).rewrite();
        calls.rewrite(method);
        serializable.forEach((lambda, target) -> SerialLambdas.nameBridge(type, lambda, target));
        moveStaticAccesses(method);
        initializePerIncarnation(method);
    }

    /** The collector would call a finalizer on a real thread. It ignores an empty one, which reflection still lists. */
    private void disableFinalizer() {
        for (MethodNode method : List.copyOf(type.methods)) {
            if (method.name.equals("finalize") && method.desc.equals("()V") && (method.access & ACC_STATIC) == 0) {
                type.methods.remove(method);
                if ((type.access & ACC_INTERFACE) == 0) {
                    int access = method.access & ~(ACC_SYNCHRONIZED | ACC_NATIVE | ACC_ABSTRACT);
                    type.visitMethod(access, method.name, method.desc, null, method.exceptions.toArray(String[]::new))
                            .visitInsn(RETURN);
                }
            }
        }
    }

    /**
     * Raises the class file version if necessary. Class constants require Java 5, and static interface methods require
     * Java 8.
     */
    private void raiseVersion() {
        int needed = (type.access & ACC_INTERFACE) != 0 ? V1_8 : V1_5;
        if (needed == V1_8 && (type.version & 0xffff) < V1_7) {
            OldInterfaces.modernize(type, path);
        }
        if ((type.version & 0xffff) < needed) {
            type.version = needed;
        }
    }

    private void rejectNative(MethodNode method) {
        method.access &= ~ACC_NATIVE;
        method.instructions = Bytecode.list(
                new LdcInsnNode(RejectedCalls.phrase("calls native code", type.name, method.name)),
                Bytecode.call(NativeCode.class, "call"),
                Bytecode.op(ACONST_NULL),
                Bytecode.op(ATHROW));
    }

    private void moveStaticAccesses(MethodNode method) {
        InsnList code = method.instructions;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof FieldInsnNode access
                    && (access.getOpcode() == GETSTATIC || access.getOpcode() == PUTSTATIC)) {
                String holder = path.holderOf(access.owner, access.name);
                if (holder != null) {
                    moveStaticAccess(code, access, holder);
                }
            }
        }
    }

    private static void moveStaticAccess(InsnList code, FieldInsnNode access, String holder) {
        code.insertBefore(access, Bytecode.staticsOf(holder));
        if (access.getOpcode() == PUTSTATIC) {
            code.insertBefore(
                    access,
                    Type.getType(access.desc).getSize() == 1
                            ? Bytecode.list(Bytecode.op(SWAP))
                            : Bytecode.list(Bytecode.op(DUP_X2), Bytecode.op(POP)));
        }
        access.setOpcode(access.getOpcode() == GETSTATIC ? GETFIELD : PUTFIELD);
        access.owner = ClassNames.staticsOf(holder);
    }

    /**
     * Turns the static initializer into an ordinary method, which static methods and constructors trigger as the JVM
     * would.
     */
    private void initializePerIncarnation(MethodNode method) {
        if (!method.name.equals("<clinit>")) {
            // lambda bodies and bridges are reached only from code that has already triggered initialization, and must
            // not block on it
            boolean isTrigger = method.name.equals("<init>")
                    || ((method.access & ACC_STATIC) != 0
                            && !method.name.startsWith("lambda$")
                            && !method.name.startsWith(CallSites.BRIDGE));
            if (isTrigger && path.needsInitialization(type.name)) {
                method.instructions.insert(Bytecode.list(Bytecode.staticsOf(type.name), Bytecode.op(POP)));
            }
        } else if (path.hasOwnStatics(type.name)) {
            method.name = CallSites.INITIALIZER;
            method.access = ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC;
        } else {
            Bytecode.surround(
                    type,
                    method,
                    Bytecode.list(Bytecode.call(Hooks.class, "beginSharedInitializer")),
                    () -> Bytecode.list(Bytecode.call(Hooks.class, "endSharedInitializer")));
        }
    }

    /**
     * Adds a {@code hashCode} override, so that JDK code such as {@code Object.toString} also sees a deterministic
     * hash.
     */
    private void addHashCode() {
        type.visitField(ACC_PRIVATE | ACC_TRANSIENT | ACC_SYNTHETIC, HASH_FIELD, "I", null, null);
        MethodNode method = new MethodNode(ACC_PUBLIC | ACC_SYNTHETIC, "hashCode", "()I", null, null);
        LabelNode assigned = new LabelNode();
        method.instructions = Bytecode.list(
                new VarInsnNode(ALOAD, 0),
                new FieldInsnNode(GETFIELD, type.name, HASH_FIELD, "I"),
                new JumpInsnNode(IFNE, assigned),
                new VarInsnNode(ALOAD, 0),
                Bytecode.op(DUP),
                Bytecode.call(IdentityHashes.class, "next"),
                new FieldInsnNode(PUTFIELD, type.name, HASH_FIELD, "I"),
                assigned,
                new FrameNode(F_NEW, 1, new Object[] {type.name}, 0, new Object[0]),
                new VarInsnNode(ALOAD, 0),
                new FieldInsnNode(GETFIELD, type.name, HASH_FIELD, "I"),
                Bytecode.op(IRETURN));
        type.methods.add(method);
    }
}
