package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Poll;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Tells the scheduler when a thread finds one of the JDK's concurrent queues empty, so that a busy wait for it is no livelock. */
public final class QueuePolls {
    private QueuePolls() {}

    static void patch(ClassNode copy) {
        if (!ClassNames.originalOf(copy.name).startsWith("java/util/concurrent/")
                || !(copy.name.endsWith("Queue") || copy.name.endsWith("Deque"))) {
            return;
        }
        for (MethodNode method : copy.methods) {
            if ((method.name.startsWith("poll") || method.name.startsWith("peek")) && method.desc.startsWith("()")) {
                for (AbstractInsnNode instruction : method.instructions.toArray()) {
                    if (instruction.getOpcode() == ARETURN) {
                        method.instructions.insertBefore(
                                instruction, Bytecode.list(Bytecode.op(DUP), Bytecode.call(QueuePolls.class, "found")));
                    }
                }
            }
        }
    }

    /** Called with the result of each poll. */
    public static void found(@Nullable Object element) {
        if (element == null) {
            Incarnation.current().scheduler().notePoll(Poll.MEMORY);
        }
    }
}
