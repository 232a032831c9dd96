package dev.lockstep.threads.loader;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Decides whether an enum's initializer does the same in every incarnation: it may only create constants from literals. */
final class EnumInitializers {
    private static final Set<String> INITIALIZING = Set.of("<clinit>", "<init>", "$values");

    private EnumInitializers() {}

    /** Takes an enum and the bodies of its constants, with their code. */
    static boolean areConstant(List<ClassNode> types) {
        Set<String> own = new HashSet<>(Set.of("java/lang/Enum.<init>"));
        for (ClassNode type : types) {
            INITIALIZING.forEach(method -> own.add(type.name + "." + method));
            type.fields.forEach(field -> own.add(type.name + "." + field.name));
        }
        return types.stream()
                .flatMap(type -> type.methods.stream())
                .allMatch(method -> !INITIALIZING.contains(method.name) || isConstant(method, own));
    }

    private static boolean isConstant(MethodNode method, Set<String> own) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (!isConstant(instruction, own)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isConstant(AbstractInsnNode instruction, Set<String> own) {
        if (instruction instanceof MethodInsnNode call) {
            return own.contains(call.owner + "." + call.name);
        }
        if (instruction instanceof FieldInsnNode access) {
            return own.contains(access.owner + "." + access.name);
        }
        return !(instruction instanceof InvokeDynamicInsnNode
                || (instruction instanceof LdcInsnNode constant && constant.cst instanceof ConstantDynamic));
    }
}
