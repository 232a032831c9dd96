package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.IRETURN;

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
            String hook = hookFor(method);
            if (hook == null) {
                continue;
            }
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction.getOpcode() == ARETURN || instruction.getOpcode() == IRETURN) {
                    method.instructions.insertBefore(
                            instruction, Bytecode.list(Bytecode.op(DUP), Bytecode.call(QueuePolls.class, hook)));
                }
            }
        }
    }

    private static @Nullable String hookFor(MethodNode method) {
        return switch (method.name) {
            case "poll", "pollFirst", "pollLast", "peek", "peekFirst", "peekLast" -> "found";
            case "size", "drainTo" -> "counted";
            case "isEmpty" -> "tested";
            default -> null;
        };
    }

    /** Called with each number of elements. */
    public static void counted(int elements) {
        tested(elements == 0);
    }

    /** Called with the result of each test for emptiness. */
    public static void tested(boolean isEmpty) {
        if (isEmpty) {
            Incarnation.current().scheduler().notePoll(Poll.MEMORY);
        }
    }

    /** Called with the result of each poll. */
    public static void found(@Nullable Object element) {
        tested(element == null);
    }
}
