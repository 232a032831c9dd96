package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACC_TRANSIENT;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.L2I;
import static org.objectweb.asm.Opcodes.LRETURN;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import dev.lockstep.threads.reflection.ReflectiveNames;
import dev.lockstep.threads.scheduler.Synchronizer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Patches the copy of a JDK class so that it works outside {@code java.util}. */
final class JdkCopyPatcher {
    private static final String ABSTRACT_MAP = "java/util/AbstractMap";
    private static final String TO_STRING = "()Ljava/lang/String;";

    /** Package-private fields of {@code AbstractMap} that its subclasses in {@code java.util} use. */
    private static final Map<String, String> VIEWS =
            new TreeMap<>(Map.of("keySet", "Ljava/util/Set;", "values", "Ljava/util/Collection;"));

    private final ClassNode type;
    private final String original;

    JdkCopyPatcher(ClassNode type) {
        this.type = type;
        original = ClassNames.originalOf(type.name);
    }

    void patch() {
        if (type.superName.equals(ABSTRACT_MAP)
                && !original.contains("/concurrent/")
                && !ClassNames.isImmutable(original)) {
            addViews();
        }
        if (ClassNames.isSubclassed(original)) {
            extendOriginal();
        }
        if (original.startsWith("java/util/Collections$") || ClassNames.isImmutable(original)) {
            leaveNest();
        }
        if (original.endsWith("/AbstractOwnableSynchronizer")) {
            revealOwner();
        }
        if (original.endsWith("/ReentrantReadWriteLock$Sync")) {
            revealReaders();
        }
    }

    /** Replaces {@code Object.toString}, which would print the name of the copy. */
    void hideName() {
        if ((type.access & ACC_INTERFACE) == 0
                && type.superName.equals(ClassNames.OBJECT)
                && !ClassPath.declares(type, "toString", TO_STRING)) {
            MethodNode method = new MethodNode(ACC_PUBLIC | ACC_SYNTHETIC, "toString", TO_STRING, null, null);
            method.instructions = Bytecode.list(
                    new VarInsnNode(ALOAD, 0), Bytecode.call(ReflectiveNames.class, "describe"), Bytecode.op(ARETURN));
            type.methods.add(method);
        }
        forEachInstruction((method, instruction) -> {
            if (instruction instanceof MethodInsnNode call
                    && call.getOpcode() == INVOKESPECIAL
                    && call.owner.equals(ClassNames.OBJECT)
                    && call.name.equals("toString")) {
                method.instructions.set(call, Bytecode.call(ReflectiveNames.class, "describe"));
            }
        });
    }

    private void addViews() {
        VIEWS.forEach((name, descriptor) -> type.visitField(ACC_TRANSIENT, name, descriptor, null, null));
        forEachInstruction((method, instruction) -> {
            if (instruction instanceof MethodInsnNode call
                    && call.owner.equals(ABSTRACT_MAP)
                    && call.name.equals("clone")) {
                VIEWS.forEach((name, descriptor) -> method.instructions.insert(
                        call,
                        Bytecode.list(
                                Bytecode.op(DUP),
                                new TypeInsnNode(CHECKCAST, type.name),
                                Bytecode.op(ACONST_NULL),
                                new FieldInsnNode(PUTFIELD, type.name, name, descriptor))));
            }
        });
    }

    /**
     * Makes the copy extend the original class. The copy overrides every public method, so the inherited table stays
     * empty.
     */
    private void extendOriginal() {
        String abstractParent = type.superName;
        type.superName = original;
        forEachInstruction((method, instruction) -> {
            if (instruction instanceof MethodInsnNode call
                    && call.name.equals("<init>")
                    && call.owner.equals(abstractParent)) {
                call.owner = original;
            }
        });
    }

    /** Detaches a nested class from its nest, because the outer class is not copied. */
    private void leaveNest() {
        type.nestHostClass = null;
        type.innerClasses.clear();
        type.outerClass = null;
        type.fields.forEach(field -> field.access &= ~ACC_PRIVATE);
    }

    private void revealOwner() {
        type.interfaces.add(Type.getInternalName(Synchronizer.class));
        type.methods.stream()
                .filter(method -> method.name.equals("getExclusiveOwnerThread"))
                .forEach(method -> method.access = ACC_PUBLIC | ACC_FINAL);
    }

    private void revealReaders() {
        forEachInstruction((method, instruction) -> {
            boolean acquires = method.name.equals("tryAcquireShared") || method.name.equals("tryReadLock");
            if (Bytecode.isReturn(instruction) && (acquires || method.name.equals("tryReleaseShared"))) {
                InsnList report = acquires ? resultAsInt(instruction) : new InsnList();
                report.add(Bytecode.list(
                        new VarInsnNode(ALOAD, 0),
                        Bytecode.call(Synchronizer.class, acquires ? "triedReadLock" : "releasedReadLock")));
                method.instructions.insertBefore(instruction, report);
            }
        });
    }

    /** {@code tryAcquireShared} returns a long, and {@code tryReadLock} a boolean. */
    private static InsnList resultAsInt(AbstractInsnNode returning) {
        return returning.getOpcode() == LRETURN
                ? Bytecode.list(Bytecode.op(DUP2), Bytecode.op(L2I))
                : Bytecode.list(Bytecode.op(DUP));
    }

    private void forEachInstruction(BiConsumer<MethodNode, AbstractInsnNode> action) {
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                action.accept(method, instruction);
            }
        }
    }
}
