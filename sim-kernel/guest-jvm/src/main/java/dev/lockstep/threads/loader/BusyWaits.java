package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.LCMP;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Poll;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the loops that only test what another thread changes, such as {@code while (!done.get()) {}}. They poll, like one that yields. */
public final class BusyWaits {
    private static final int MAX_NODES = 24;

    /** The methods, other than {@code is...} and the {@code get} of an atomic, that are taken to change nothing. */
    private static final Set<String> QUERIES =
            Set.of("getAcquire", "getCount", "getState", "size", "exists", "notExists");

    private BusyWaits() {}

    static void mark(MethodNode method, ClassPath path) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof JumpInsnNode jump && closesBusyWait(jump, path)) {
                method.instructions.insertBefore(jump, Bytecode.call(BusyWaits.class, "poll"));
            }
        }
    }

    /** Called in each iteration. */
    public static void poll() {
        Incarnation.current().scheduler().poll(Poll.MEMORY);
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean closesBusyWait(JumpInsnNode jump, ClassPath path) {
        AbstractInsnNode first = jump.getPrevious();
        for (int i = 0; first != jump.label; i++) {
            if (first == null || i == MAX_NODES || !onlyReads(first)) {
                return false;
            }
            first = first.getPrevious();
        }
        for (AbstractInsnNode next = jump.label; next != jump; next = next.getNext()) {
            if (next instanceof MethodInsnNode
                    || (next instanceof FieldInsnNode field && RacePoints.isVolatile(path, field.owner, field.name))) {
                return true;
            }
        }
        return false;
    }

    private static boolean onlyReads(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return !call.desc.endsWith(")V")
                    && (call.name.startsWith("is")
                            || QUERIES.contains(call.name)
                            || (call.name.equals("get") && call.owner.startsWith("java/util/concurrent/atomic/")));
        }
        int opcode = instruction.getOpcode();
        // the opcodes up to ALOAD push constants and local variables
        return opcode <= ALOAD
                || instruction instanceof JumpInsnNode
                || opcode == GETFIELD
                || opcode == GETSTATIC
                || opcode == LCMP
                || opcode == CHECKCAST
                || opcode == ANEWARRAY;
    }
}
