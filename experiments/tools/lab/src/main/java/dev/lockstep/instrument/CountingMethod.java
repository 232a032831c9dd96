package dev.lockstep.instrument;

import dev.lockstep.execution.CountingThread;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Inserts the probes of a method, and keeps the thread's counters in an extra local variable. A condition counts its
 * evaluations and its fall-throughs; taken jumps are the difference. This leaves the control flow unchanged and needs
 * no new stack map frames.
 */
final class CountingMethod extends MethodVisitor {

    private static final String THREAD = Type.getInternalName(CountingThread.class);
    private static final int PROBE_STACK = 4;

    private final CounterPlan.Probes probes;
    private final int counters;
    private int jump;

    private CountingMethod(MethodVisitor next, CounterPlan.Probes probes, int counters) {
        super(Opcodes.ASM9, next);
        this.probes = probes;
        this.counters = counters;
    }

    /** Returns the class file with probes inserted into its methods. */
    static byte[] rewrite(ClassCode code, CounterPlan plan) {
        ClassReader reader = new ClassReader(code.bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        ClassVisitor rewriter = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, @Nullable String generic, String @Nullable [] thrown) {
                MethodVisitor next = super.visitMethod(access, name, descriptor, generic, thrown);
                MethodCode method = code.methods.get(name + descriptor);
                CounterPlan.Probes probes = plan.probes.get(method);
                if (method != null && probes != null) {
                    return new CountingMethod(next, probes, method.locals);
                }
                return plan.uncounted.contains(method) ? new Uncounted(next) : next;
            }
        };
        reader.accept(rewriter, ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    @Override
    public void visitCode() {
        super.visitCode();
        super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "counters", "()[I", false);
        super.visitVarInsn(Opcodes.ASTORE, counters);
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        List<Object> extended = new ArrayList<>(Arrays.asList(locals).subList(0, localCount));
        int slots = 0;
        for (Object local : extended) {
            slots += Opcodes.LONG.equals(local) || Opcodes.DOUBLE.equals(local) ? 2 : 1;
        }
        for (; slots < counters; slots++) {
            extended.add(Opcodes.TOP);
        }
        extended.add("[I");
        super.visitFrame(type, extended.size(), extended.toArray(), stackCount, stack);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        Integer evaluations = probes.conditions().get(jump++);
        count(evaluations);
        super.visitJumpInsn(opcode, target);
        count(evaluations == null ? null : evaluations + 1);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        countCase();
        super.visitTableSwitchInsn(min, max, otherwise, cases);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        countCase();
        super.visitLookupSwitchInsn(otherwise, keys, cases);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        super.visitTypeInsn(opcode, type);
        if (opcode == Opcodes.NEW) {
            count(probes.messages().get(type));
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode == Opcodes.GETSTATIC && descriptor.equals("L" + owner + ";")) {
            count(probes.messages().get(owner));
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + PROBE_STACK, maxLocals + 1);
    }

    private void count(@Nullable Integer counter) {
        if (counter != null) {
            super.visitVarInsn(Opcodes.ALOAD, counters);
            super.visitIntInsn(Opcodes.SIPUSH, counter);
            super.visitInsn(Opcodes.DUP2);
            super.visitInsn(Opcodes.IALOAD);
            super.visitInsn(Opcodes.ICONST_1);
            super.visitInsn(Opcodes.IADD);
            super.visitInsn(Opcodes.IASTORE);
        }
    }

    private void countCase() {
        String table = probes.switches().get(jump++);
        if (table != null) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(table);
            super.visitVarInsn(Opcodes.ALOAD, counters);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "countCase", "(ILjava/lang/String;[I)V", false);
        }
    }

    /** Suspends counting during a method. */
    private static final class Uncounted extends MethodVisitor {

        Uncounted(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "suspendCounting", "()V", false);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "resumeCounting", "()V", false);
            }
            super.visitInsn(opcode);
        }
    }
}
