package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Instruments the monitors, loops and exception handlers of one method with calls to the scheduler. */
final class SchedulingRewriter {
    private static final Set<String> LOCKING = Set.of("lock", "lockInterruptibly", "tryLock", "readLock", "writeLock");

    private final ClassNode type;
    private final MethodNode method;
    private final InsnList code;
    private final boolean isJdk;

    SchedulingRewriter(ClassNode type, MethodNode method) {
        this.type = type;
        this.method = method;
        code = method.instructions;
        isJdk = ClassNames.isCopy(type.name);
    }

    void rewrite() {
        if (!method.tryCatchBlocks.isEmpty()) {
            guardHandlers();
        }
        Set<LabelNode> passed = new HashSet<>();
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof LabelNode label) {
                passed.add(label);
            } else if (instruction instanceof JumpInsnNode jump && passed.contains(jump.label)) {
                code.insertBefore(jump, Bytecode.call(Hooks.class, "loop"));
            } else if (instruction instanceof MethodInsnNode call && isLocking(call)) {
                code.insertBefore(call, preemptionPoint());
            } else if (instruction.getOpcode() == MONITORENTER) {
                code.insertBefore(instruction, preemptionPoint());
                code.set(instruction, Bytecode.call(Hooks.class, "enterMonitor"));
            } else if (instruction.getOpcode() == MONITOREXIT) {
                code.set(instruction, exitMonitor());
            }
        }
        if ((method.access & ACC_SYNCHRONIZED) != 0) {
            desynchronize();
        }
    }

    private static boolean isLocking(MethodInsnNode call) {
        // readLock and writeLock may only return the lock
        return LOCKING.contains(call.name)
                && call.owner.contains("concurrent/locks/")
                && Type.getReturnType(call.desc).getSort() != Type.OBJECT;
    }

    /** Returns a preemption point, or no code in the JDK's classes, which are not under test. */
    private InsnList preemptionPoint() {
        return isJdk ? new InsnList() : Bytecode.list(Bytecode.call(Hooks.class, "preemptionPoint"));
    }

    private MethodInsnNode exitMonitor() {
        return Bytecode.call(Hooks.class, RacePoints.appliesTo(type) ? "exitMonitorAtRacePoint" : "exitMonitor");
    }

    private void desynchronize() {
        method.access &= ~ACC_SYNCHRONIZED;
        AbstractInsnNode monitor = (method.access & ACC_STATIC) != 0
                ? new LdcInsnNode(Type.getObjectType(type.name))
                : new VarInsnNode(ALOAD, 0);
        InsnList enter = preemptionPoint();
        enter.add(Bytecode.list(monitor, Bytecode.call(Hooks.class, "enterMonitor")));
        Bytecode.surround(type, method, enter, () -> Bytecode.list(Bytecode.copy(monitor), exitMonitor()));
    }

    /** Makes each handler report the exception to the runtime first, so that no handler runs in a crashed process. */
    private void guardHandlers() {
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            // javac lets the handler of a synchronized block cover itself, so a rethrow would loop
            int handler = code.indexOf(block.handler);
            if (code.indexOf(block.start) <= handler && handler < code.indexOf(block.end)) {
                block.end = block.handler;
            }
        }
        method.tryCatchBlocks.removeIf(
                block -> code.indexOf(firstInstructionAt(block.start)) > code.indexOf(block.end));
        method.tryCatchBlocks.stream()
                .map(block -> firstInstructionAt(block.handler))
                .distinct()
                .toList()
                .forEach(first -> code.insertBefore(
                        first,
                        Bytecode.list(Bytecode.op(DUP), Bytecode.call(Hooks.class, isJdk ? "caughtByJdk" : "caught"))));
    }

    private static AbstractInsnNode firstInstructionAt(LabelNode label) {
        AbstractInsnNode instruction = label;
        while (instruction.getOpcode() < 0) {
            instruction = instruction.getNext();
        }
        return instruction;
    }
}
