package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.I2L;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Initializes the original {@code serialPersistentFields} and {@code serialVersionUID} fields as well as the moved ones, because
 * Java serialization reads them directly.
 */
final class SerialFields {
    private static final String ELEMENT = "java/io/ObjectStreamField";

    private static final Set<String> CONVERSIONS = Set.of(
            "java/lang/String.hashCode()I",
            "java/lang/Class.getName()Ljava/lang/String;",
            "java/lang/Long.parseLong(Ljava/lang/String;)J",
            "java/lang/Long.valueOf(J)Ljava/lang/Long;",
            "java/lang/Long.longValue()J");

    private SerialFields() {}

    /** Returns a static initializer that repeats those assignments of the fields that depend only on constants, or null if there is none. */
    static @Nullable MethodNode initializerOf(ClassNode type) {
        MethodNode initializer = new MethodNode(ACC_STATIC, "<clinit>", "()V", null, null);
        for (MethodNode method : type.methods) {
            if (method.name.equals("<clinit>")) {
                for (AbstractInsnNode instruction : method.instructions) {
                    if (instruction instanceof FieldInsnNode field && field.getOpcode() == PUTSTATIC) {
                        if (field.name.equals("serialPersistentFields")) {
                            initializer.instructions.add(copyOfArray(field));
                        } else if (field.name.equals(SerialVersions.FIELD)) {
                            initializer.instructions.add(copyOfVersion(field));
                        }
                    }
                }
            }
        }
        initializer.instructions.add(Bytecode.op(RETURN));
        return initializer.instructions.size() > 1 ? initializer : null;
    }

    /** Copies a chain of conversions of a literal, such as {@code Key.class.getName().hashCode()}. */
    private static InsnList copyOfVersion(FieldInsnNode assignment) {
        InsnList code = Bytecode.list(Bytecode.copy(assignment));
        for (AbstractInsnNode next = assignment.getPrevious(); next != null; next = next.getPrevious()) {
            if (next instanceof LdcInsnNode) {
                code.insert(Bytecode.copy(next));
                return code;
            }
            if (next.getOpcode() == I2L
                    || (next instanceof MethodInsnNode call
                            && CONVERSIONS.contains(call.owner + "." + call.name + call.desc))) {
                code.insert(Bytecode.copy(next));
            } else if (next.getOpcode() >= 0) {
                break;
            }
        }
        return new InsnList();
    }

    /** Copies the assignment's instructions, walking backward to the instruction that pushes the array length. */
    private static InsnList copyOfArray(FieldInsnNode assignment) {

        InsnList code = Bytecode.list(assignment.clone(Map.of()));
        boolean isAtLength = false;
        for (AbstractInsnNode next = assignment.getPrevious();
                next != null && isConstant(next);
                next = next.getPrevious()) {
            // labels and line numbers have no opcode
            if (next.getOpcode() >= 0) {
                code.insert(next.clone(Map.of()));
                if (isAtLength) {
                    return code;
                }
                isAtLength = next instanceof TypeInsnNode array
                        && array.getOpcode() == ANEWARRAY
                        && array.desc.equals(ELEMENT);
            }
        }
        return new InsnList();
    }

    private static boolean isConstant(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode field) {
            // as in int.class
            return field.owner.startsWith("java/lang/") && field.name.equals("TYPE");
        }
        if (instruction instanceof MethodInsnNode call) {
            return call.owner.equals(ELEMENT);
        }
        return !(instruction instanceof JumpInsnNode || instruction instanceof VarInsnNode);
    }
}
