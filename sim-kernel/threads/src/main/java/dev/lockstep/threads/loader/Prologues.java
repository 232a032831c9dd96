package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.POP;

import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds code at the start of a method. */
final class Prologues {
    private Prologues() {}

    /**
     * Makes a method return what the given code pushes, unless that is null.
     *
     * @param type the internal name of the value's type
     * @param parameters the method's receiver and parameters, as in a stack map frame
     */
    static void returnUnlessNull(MethodNode method, InsnList code, String type, Object... parameters) {
        LabelNode isNull = new LabelNode();
        code.add(Bytecode.list(
                Bytecode.op(DUP),
                new JumpInsnNode(IFNULL, isNull),
                Bytecode.op(ARETURN),
                isNull,
                new FrameNode(F_NEW, parameters.length, parameters, 1, new Object[] {type}),
                Bytecode.op(POP)));
        method.instructions.insert(code);
    }
}
