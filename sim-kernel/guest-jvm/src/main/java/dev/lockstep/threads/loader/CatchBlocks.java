package dev.lockstep.threads.loader;

import dev.lockstep.threads.defined.OwnLoader;
import dev.lockstep.threads.scheduler.GapTracker;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Finds the extent of a catch block, which a class file does not record: the code that is reachable only through its start. */
public final class CatchBlocks {
    public static final GapTracker.Code OF_GUESTS = new GapTracker.Code() {
        @Override
        public boolean isInCatchBlock(StackFrame start, StackFrame frame) {
            CatchBlocks code = of(start);
            int current = code == null ? -1 : code.instructionAt(frame.getByteCodeIndex());
            return code != null && current >= 0 && !code.reachableWithout(start).get(current);
        }

        @Override
        public boolean isCreatedInCatchBlock(StackFrame start, Throwable thrown) {
            StackTraceElement[] stack = thrown.getStackTrace();
            boolean isSameMethod = stack.length > 0
                    && stack[0].getClassName().equals(start.getClassName())
                    && stack[0].getMethodName().equals(start.getMethodName());
            CatchBlocks code = isSameMethod ? of(start) : null;
            if (code == null) {
                return false;
            }
            BitSet creations = code.constructionsOf(thrown.getClass(), stack[0].getLineNumber());
            return !creations.isEmpty() && !creations.intersects(code.reachableWithout(start));
        }
    };

    private final MethodNode method = new MethodNode();

    /** The position in the instruction list at which each bytecode offset begins. */
    private final Map<Integer, Integer> positions = new HashMap<>();

    private CatchBlocks() {}

    /** Returns the method of a frame, or null if its code is not available. */
    private static @Nullable CatchBlocks of(StackFrame frame) {
        byte[] bytes = bytesOf(frame.getDeclaringClass());
        if (bytes == null) {
            return null;
        }
        CatchBlocks code = new CatchBlocks();
        code.read(bytes, frame.getMethodName(), frame.getDescriptor());
        return code.instructionAt(frame.getByteCodeIndex()) < 0 ? null : code;
    }

    private static byte @Nullable [] bytesOf(Class<?> type) {
        OwnLoader own = OwnLoader.of(type.getClassLoader());
        GuestLoader shared = type.getClassLoader() instanceof GuestLoader loader ? loader : null;
        Definition definition = own != null
                ? own.definitionOf(type)
                : shared == null ? null : shared.definitions().definitionOf(type);
        if (definition != null) {
            return definition.bytes();
        }
        return shared == null ? null : shared.classes().bytesOf(Type.getInternalName(type));
    }

    /** Returns the positions in a line at which an instance of a class is constructed. */
    private BitSet constructionsOf(Class<?> type, int line) {
        BitSet found = new BitSet();
        int current = -1;
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LineNumberNode number) {
                current = number.line;
            } else if (current == line
                    && instruction instanceof MethodInsnNode call
                    && call.name.equals("<init>")
                    && call.owner.equals(Type.getInternalName(type))) {
                found.set(method.instructions.indexOf(call));
            }
        }
        return found;
    }

    private void read(byte[] bytes, String methodName, String methodDescriptor) {
        ClassReader reader = new ClassReader(bytes) {
            @Override
            protected void readBytecodeInstructionOffset(int offset) {
                positions.put(offset, method.instructions.size());
            }
        };
        ClassVisitor selector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return name.equals(methodName) && descriptor.equals(methodDescriptor) ? method : null;
            }
        };
        method.tryCatchBlocks = new ArrayList<>();
        reader.accept(selector, ClassReader.SKIP_FRAMES);
    }

    private int instructionAt(int offset) {
        int position = positions.getOrDefault(offset, -1);
        while (position >= 0 && method.instructions.get(position).getOpcode() < 0) {
            position++;
        }
        return position;
    }

    private BitSet reachableWithout(StackFrame start) {
        int excluded = instructionAt(start.getByteCodeIndex());
        InsnList code = method.instructions;
        BitSet reached = new BitSet();
        Deque<AbstractInsnNode> pending = new ArrayDeque<>(List.of(code.getFirst()));
        while (!pending.isEmpty()) {
            AbstractInsnNode instruction = pending.pop();
            int position = code.indexOf(instruction);
            if (position != excluded && !reached.get(position)) {
                reached.set(position);
                pending.addAll(successorsOf(instruction));
                for (TryCatchBlockNode block : method.tryCatchBlocks) {
                    // only a label and a DUP precede the call that marks the start of a block
                    boolean canThrow = instruction.getOpcode() >= 0 && instruction.getOpcode() != Opcodes.DUP;
                    if (canThrow && code.indexOf(block.start) <= position && position < code.indexOf(block.end)) {
                        pending.add(block.handler);
                    }
                }
            }
        }
        return reached;
    }

    private static List<AbstractInsnNode> successorsOf(AbstractInsnNode instruction) {
        List<AbstractInsnNode> next = new ArrayList<>();
        int opcode = instruction.getOpcode();
        if (instruction instanceof TableSwitchInsnNode table) {
            next.addAll(table.labels);
            next.add(table.dflt);
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            next.addAll(lookup.labels);
            next.add(lookup.dflt);
        } else if (instruction instanceof JumpInsnNode jump) {
            next.add(jump.label);
        }
        boolean leaves = (opcode >= Opcodes.RET && opcode <= Opcodes.RETURN)
                || opcode == Opcodes.GOTO
                || opcode == Opcodes.ATHROW;
        if (!leaves && instruction.getNext() != null) {
            next.add(instruction.getNext());
        }
        return next;
    }
}
