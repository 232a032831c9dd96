package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.RETURN;

import com.google.common.collect.MoreCollectors;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Helpers for building ASM instructions. */
public final class Bytecode {
    private static final Map<List<Object>, MethodInsnNode> CALLS = new ConcurrentHashMap<>();

    private Bytecode() {}

    public static InsnList list(AbstractInsnNode... instructions) {
        InsnList list = new InsnList();
        for (AbstractInsnNode instruction : instructions) {
            list.add(instruction);
        }
        return list;
    }

    public static InsnNode op(int opcode) {
        return new InsnNode(opcode);
    }

    /** Returns a call to the only static method with the given name. */
    public static MethodInsnNode call(Class<?> owner, String name) {
        return (MethodInsnNode) copy(CALLS.computeIfAbsent(List.of(owner, name), key -> findCall(owner, name)));
    }

    private static MethodInsnNode findCall(Class<?> owner, String name) {
        Method method = Arrays.stream(owner.getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(name) && Modifier.isStatic(candidate.getModifiers()))
                .collect(MoreCollectors.onlyElement());
        return new MethodInsnNode(
                INVOKESTATIC, Type.getInternalName(owner), name, Type.getMethodDescriptor(method), owner.isInterface());
    }

    /**
     * Returns an instruction that pushes a class's statics for the running incarnation, initializing the class if
     * necessary.
     */
    static MethodInsnNode staticsOf(String name) {
        String statics = ClassNames.staticsOf(name);
        return new MethodInsnNode(INVOKESTATIC, statics, StaticsGenerator.GETTER, "()L" + statics + ";");
    }

    /** Spills operands from the stack into unused local variables, and returns the instructions that reload them. */
    static List<VarInsnNode> spill(MethodNode method, InsnList code, Type... operands) {
        List<VarInsnNode> loads = new ArrayList<>();
        InsnList stores = new InsnList();
        int local = method.maxLocals;
        for (Type operand : operands) {
            loads.add(new VarInsnNode(operand.getOpcode(ILOAD), local));
            stores.insert(new VarInsnNode(operand.getOpcode(ISTORE), local));
            local += operand.getSize();
        }
        code.add(stores);
        return loads;
    }

    static AbstractInsnNode copy(AbstractInsnNode instruction) {
        return instruction.clone(Map.of());
    }

    static boolean isReturn(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN;
    }

    /** Runs {@code before} on entry to the method, and {@code after} on every exit, whether normal or exceptional. */
    static void surround(ClassNode type, MethodNode method, InsnList before, Supplier<InsnList> after) {
        InsnList code = method.instructions;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (isReturn(instruction)) {
                code.insertBefore(instruction, after.get());
            }
        }
        LabelNode start = new LabelNode();
        LabelNode handler = new LabelNode();
        before.add(start);
        code.insert(before);
        Object[] locals = (method.access & ACC_STATIC) != 0 ? new Object[0] : new Object[] {type.name};
        code.add(list(handler, new FrameNode(F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"})));
        code.add(after.get());
        code.add(op(ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
    }

    /**
     * Makes a method return what the given code pushes, unless that is null.
     *
     * @param type the internal name of the value's type
     * @param parameters the method's receiver and parameters, as in a stack map frame
     */
    static void returnUnlessNull(MethodNode method, InsnList code, String type, Object... parameters) {
        LabelNode isNull = new LabelNode();
        code.add(list(
                op(DUP),
                new JumpInsnNode(IFNULL, isNull),
                op(ARETURN),
                isNull,
                new FrameNode(F_NEW, parameters.length, parameters, 1, new Object[] {type}),
                op(POP)));
        method.instructions.insert(code);
    }
}
