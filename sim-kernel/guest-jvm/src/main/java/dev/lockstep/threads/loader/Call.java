package dev.lockstep.threads.loader;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A call that is being rewritten, and the building blocks of the code that replaces it.
 *
 * @param method the calling method
 * @param host the class of the JDK or Lockstep through which the call leaves guest code, or null if it does not
 * @param jdkClass the internal name of the JDK class that the call reaches, or empty if it reaches none
 * @param replacement the code that replaces the call so far, or null
 */
record Call(
        MethodNode method,
        MethodInsnNode instruction,
        @Nullable Class<?> host,
        String jdkClass,
        @Nullable InsnList replacement) {
    Call replacedBy(@Nullable InsnList code) {
        return new Call(method, instruction, host, jdkClass, code);
    }

    String name() {
        return instruction.name;
    }

    String descriptor() {
        return instruction.desc;
    }

    Type[] arguments() {
        return Type.getArgumentTypes(instruction.desc);
    }

    /** Returns a call of the overload with these parameters. */
    Call overload(Type... parameters) {
        MethodInsnNode other = (MethodInsnNode) Bytecode.copy(instruction);
        other.desc = Type.getMethodDescriptor(Type.getReturnType(instruction.desc), parameters);
        return new Call(method, other, host, jdkClass, null);
    }

    /** Adds code that stores the arguments from index {@code first} on, and returns the instructions that reload them. */
    List<VarInsnNode> spill(InsnList code, int first) {
        Type[] arguments = arguments();
        return Bytecode.spill(method, code, Arrays.copyOfRange(arguments, first, arguments.length));
    }

    /** Returns the call or its replacement. */
    InsnList code() {
        return replacement == null ? Bytecode.list(Bytecode.copy(instruction)) : replacement;
    }

    InsnList precededBy(AbstractInsnNode... instructions) {
        InsnList code = code();
        code.insert(Bytecode.list(instructions));
        return code;
    }

    InsnList followedBy(AbstractInsnNode... instructions) {
        InsnList code = code();
        code.add(Bytecode.list(instructions));
        return code;
    }
}
