package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_8;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.ClassStatics;
import java.util.List;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Generates the {@link ClassStatics} subclass for a guest class. It has the static fields as instance fields, and a
 * getter for the running incarnation's instance.
 */
public final class StaticsGenerator {
    /** The static method of the generated class that returns the running incarnation's instance. */
    public static final String GETTER = "get";

    private static final String BASE = Type.getInternalName(ClassStatics.class);

    private StaticsGenerator() {}

    static ClassNode generate(ClassNode owner, int id, ClassPath path) {
        ClassNode statics = new ClassNode();
        statics.visit(V1_8, ACC_PUBLIC | ACC_FINAL | ACC_SYNTHETIC, ClassNames.staticsOf(owner.name), null, BASE, null);
        List<FieldNode> fields = path.hasOwnStatics(owner.name)
                ? owner.fields.stream().filter(ClassPath::isMoved).toList()
                : List.of();
        fields.forEach(field -> statics.visitField(ACC_PUBLIC, field.name, field.desc, null, null));
        addConstructor(statics, fields);
        addInitialize(statics, owner, path);
        addGetter(statics, id);
        return statics;
    }

    private static void addConstructor(ClassNode statics, List<FieldNode> fields) {
        InsnList code = add(statics, ACC_PUBLIC, "<init>", "()V");
        code.add(Bytecode.list(new VarInsnNode(ALOAD, 0), new MethodInsnNode(INVOKESPECIAL, BASE, "<init>", "()V")));
        for (FieldNode field : fields) {
            if (field.value != null) {
                code.add(Bytecode.list(
                        new VarInsnNode(ALOAD, 0),
                        new LdcInsnNode(field.value),
                        new FieldInsnNode(PUTFIELD, statics.name, field.name, field.desc)));
            }
        }
        code.add(Bytecode.op(RETURN));
    }

    private static void addInitialize(ClassNode statics, ClassNode owner, ClassPath path) {
        InsnList code = add(statics, ACC_PROTECTED, "initialize", "()V");
        if (path.needsInitialization(owner.superName)) {
            code.add(Bytecode.list(Bytecode.staticsOf(owner.superName), Bytecode.op(POP)));
        }
        if (path.hasOwnStatics(owner.name) && ClassPath.declares(owner, "<clinit>", "()V")) {
            code.add(new MethodInsnNode(
                    INVOKESTATIC, owner.name, CallSites.INITIALIZER, "()V", (owner.access & ACC_INTERFACE) != 0));
        }
        code.add(Bytecode.op(RETURN));
    }

    /**
     * Adds the getter. The slow path is a separate method, so that the getter is small enough to be inlined everywhere.
     */
    private static void addGetter(ClassNode statics, int id) {
        String slowDescriptor = "()L" + BASE + ";";
        add(statics, ACC_PRIVATE | ACC_STATIC, "firstUse", slowDescriptor)
                .add(Bytecode.list(
                        new LdcInsnNode(id),
                        new TypeInsnNode(NEW, statics.name),
                        Bytecode.op(DUP),
                        new MethodInsnNode(INVOKESPECIAL, statics.name, "<init>", "()V"),
                        Bytecode.call(Hooks.class, "initialize"),
                        Bytecode.op(ARETURN)));
        LabelNode found = new LabelNode();
        add(statics, ACC_PUBLIC | ACC_STATIC, GETTER, "()L" + statics.name + ";")
                .add(Bytecode.list(
                        new LdcInsnNode(id),
                        Bytecode.call(Hooks.class, "statics"),
                        Bytecode.op(DUP),
                        new JumpInsnNode(IFNONNULL, found),
                        Bytecode.op(POP),
                        new MethodInsnNode(INVOKESTATIC, statics.name, "firstUse", slowDescriptor),
                        found,
                        new FrameNode(F_NEW, 0, new Object[0], 1, new Object[] {BASE}),
                        new TypeInsnNode(CHECKCAST, statics.name),
                        Bytecode.op(ARETURN)));
    }

    private static InsnList add(ClassNode type, int access, String name, String descriptor) {
        MethodNode method = new MethodNode(access, name, descriptor, null, null);
        type.methods.add(method);
        return method.instructions;
    }
}
