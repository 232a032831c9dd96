package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import dev.lockstep.threads.jdk.Texts;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Makes string concatenation and the {@code toString} of records convert their operands with {@link Texts}. */
final class DynamicTexts {
    private static final Type STRING = Type.getType(String.class);

    private DynamicTexts() {}

    /** Returns the code that replaces an instruction, or null to leave it unchanged. */
    static @Nullable InsnList replacementOf(MethodNode method, InvokeDynamicInsnNode dynamic) {
        return switch (dynamic.bsm.getOwner()) {
            case "java/lang/invoke/StringConcatFactory" -> concatenation(method, dynamic);
            case "java/lang/runtime/ObjectMethods" -> dynamic.name.equals("toString") ? record(method, dynamic) : null;
            default -> null;
        };
    }

    private static @Nullable InsnList concatenation(MethodNode method, InvokeDynamicInsnNode dynamic) {
        Type[] operands = Type.getArgumentTypes(dynamic.desc);
        if (Arrays.stream(operands).noneMatch(DynamicTexts::needsConversion)) {
            return null;
        }
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, operands);
        for (int i = 0; i < operands.length; i++) {
            code.add(loads.get(i));
            if (needsConversion(operands[i])) {
                code.add(Bytecode.call(Texts.class, "orNull"));
                operands[i] = STRING;
            }
        }
        code.add(new InvokeDynamicInsnNode(
                dynamic.name,
                Type.getMethodDescriptor(Type.getReturnType(dynamic.desc), operands),
                dynamic.bsm,
                dynamic.bsmArgs));
        return code;
    }

    private static boolean needsConversion(Type type) {
        return type.getSort() >= Type.ARRAY && !type.equals(STRING);
    }

    /** The bootstrap arguments are the class, the names of the components, and their getters. */
    private static InsnList record(MethodNode method, InvokeDynamicInsnNode dynamic) {
        InsnList code = new InsnList();
        VarInsnNode load = Bytecode.spill(method, code, Type.getArgumentTypes(dynamic.desc))
                .get(0);
        code.add(Bytecode.list(
                new LdcInsnNode(dynamic.bsmArgs[0]),
                new LdcInsnNode(dynamic.bsmArgs[1]),
                new LdcInsnNode(dynamic.bsmArgs.length - 2),
                new TypeInsnNode(ANEWARRAY, ClassNames.OBJECT)));
        for (int i = 2; i < dynamic.bsmArgs.length; i++) {
            Handle getter = (Handle) dynamic.bsmArgs[i];
            code.add(Bytecode.list(
                    Bytecode.op(DUP),
                    new LdcInsnNode(i - 2),
                    Bytecode.copy(load),
                    new FieldInsnNode(GETFIELD, getter.getOwner(), getter.getName(), getter.getDesc())));
            if (getter.getDesc().length() == 1) {
                String primitive = "BS".contains(getter.getDesc()) ? "I" : getter.getDesc();
                code.add(new MethodInsnNode(
                        INVOKESTATIC, STRING.getInternalName(), "valueOf", "(" + primitive + ")" + STRING));
            }
            code.add(Bytecode.op(AASTORE));
        }
        code.add(Bytecode.call(Texts.class, "ofRecord"));
        return code;
    }
}
