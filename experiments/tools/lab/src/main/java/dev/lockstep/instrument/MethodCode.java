package dev.lockstep.instrument;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The control flow of a method, and its references to other code. Other instructions are left out. */
final class MethodCode extends MethodVisitor {

    /** The internal name of the declaring class. */
    final String owner;

    /** The name followed by the descriptor. */
    final String signature;

    final int access;
    final List<Step> steps = new ArrayList<>();

    /** The internal names of the classes that appear as literals. */
    final List<String> classConstants = new ArrayList<>();

    int locals;

    private final Map<Label, Integer> positions = new HashMap<>();
    private final BitSet failing = new BitSet();
    private final BitSet asserted = new BitSet();

    /** The conditions that test a variable right after its assignment. */
    private final BitSet tests = new BitSet();

    /** The jumps and switches that match a primitive component of a record pattern, which cannot fail. */
    private final BitSet certain = new BitSet();

    /** Whether the last instruction has pushed the outcome of such a match. */
    private boolean isCertain;

    private int line;

    /** The integer variable that was stored since the last step, or -1; and whether it was then loaded. */
    private int stored = -1;

    private boolean isReloaded;

    /**
     * An instruction.
     *
     * @param owner the class that declares the method or field, or that is instantiated
     * @param member the signature of a method, the name and descriptor of a field, or a string constant
     * @param targets the targets of a jump or switch, with the default first
     * @param keys the keys of a switch, one for each target after the default
     */
    record Step(int opcode, int line, String owner, String member, List<Label> targets, List<Integer> keys) {

        boolean isSwitch() {
            return opcode == Opcodes.LOOKUPSWITCH;
        }

        boolean isCondition() {
            return targets.size() == 1 && opcode != Opcodes.GOTO && opcode != Opcodes.JSR && !isSwitch();
        }

        boolean isCall() {
            return opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEDYNAMIC;
        }
    }

    MethodCode(String owner, String signature, int access) {
        super(Opcodes.ASM9);
        this.owner = owner;
        this.signature = signature;
        this.access = access;
    }

    String name() {
        return signature.substring(0, signature.indexOf('('));
    }

    int position(Label label) {
        return Objects.requireNonNull(positions.get(label));
    }

    /** Returns whether a step serves only to detect or report a failure, or decides nothing. */
    boolean isIgnored(int step) {
        return failing.get(step) || asserted.get(step) || certain.get(step);
    }

    /** Returns whether a step always leads to an exception. */
    boolean isFailing(int step) {
        return failing.get(step);
    }

    /** Marks a step as throwing, along with all earlier steps that lead only to such steps. */
    void fail(int step) {
        failing.set(step);
        for (int i = step - 1; i >= 0; i--) {
            List<Integer> next = successors(i);
            if (!next.isEmpty() && next.stream().allMatch(failing::get)) {
                failing.set(i);
            }
        }
    }

    List<Integer> successors(int index) {
        Step step = steps.get(index);
        List<Integer> next = new ArrayList<>();
        step.targets.forEach(target -> next.add(position(target)));
        if (step.opcode != Opcodes.GOTO && !step.isSwitch() && !ends(step.opcode)) {
            next.add(index + 1);
        }
        return next;
    }

    private static boolean ends(int opcode) {
        return opcode == Opcodes.ATHROW || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN);
    }

    private void add(int opcode, String type, String member) {
        steps.add(new Step(opcode, line, type, member, List.of(), List.of()));
        stored = -1;
        isCertain = false;
    }

    @Override
    public void visitLabel(Label label) {
        positions.put(label, steps.size());
        isCertain = false;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
    }

    @Override
    public void visitInsn(int opcode) {
        if (ends(opcode) || opcode == Opcodes.ICONST_0 || opcode == Opcodes.ICONST_1) {
            add(opcode, "", "");
        }
        isCertain = opcode == Opcodes.ICONST_1;
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof String text) {
            add(Opcodes.LDC, "", text);
        } else if (value instanceof Type type && type.getSort() == Type.OBJECT) {
            classConstants.add(type.getInternalName());
        }
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        isCertain = false;
        isReloaded = opcode == Opcodes.ILOAD && variable == stored;
        stored = opcode == Opcodes.ISTORE || isReloaded ? variable : -1;
        // separates a constant from a call that takes a variable instead
        if (opcode == Opcodes.ALOAD && !steps.isEmpty() && steps.getLast().opcode == Opcodes.LDC) {
            add(opcode, "", "");
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.NEW) {
            add(opcode, type, "");
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        if (opcode == Opcodes.GETSTATIC) {
            add(opcode, type, name + ":" + descriptor);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        add(opcode, type, name + descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Handle lambda = null;
        for (Object argument : arguments) {
            if (argument instanceof Handle handle && handle.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                lambda = handle;
            }
        }
        add(
                Opcodes.INVOKEDYNAMIC,
                lambda == null ? "java/lang/Object" : lambda.getOwner(),
                lambda == null ? "" : lambda.getName() + lambda.getDesc());
        isCertain = name.equals("typeSwitch")
                && Type.getArgumentTypes(descriptor)[0].getSort() < Type.ARRAY
                && Arrays.stream(arguments).allMatch(ConstantDynamic.class::isInstance);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        certain.set(steps.size(), isCertain && opcode == Opcodes.IFEQ);
        isCertain = false;
        tests.set(steps.size(), opcode == Opcodes.IFNE && isReloaded && stored >= 0);
        steps.add(new Step(opcode, line, "", "", List.of(target), List.of()));
        stored = -1;
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        visitLookupSwitchInsn(otherwise, IntStream.rangeClosed(min, max).toArray(), cases);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        List<Label> targets = new ArrayList<>(List.of(otherwise));
        targets.addAll(List.of(cases));
        certain.set(steps.size(), isCertain);
        steps.add(new Step(
                Opcodes.LOOKUPSWITCH,
                line,
                "",
                "",
                targets,
                IntStream.of(keys).boxed().toList()));
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        locals = maxLocals;
        int assertion = -1;
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).member.equals("$assertionsDisabled:Z")) {
                assertion = i;
            } else if (steps.get(i).opcode == Opcodes.ATHROW) {
                fail(i);
                asserted.set(assertion < 0 ? i : assertion + 1, i);
                assertion = -1;
            }
        }
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).opcode == Opcodes.ICONST_0 && flowsIntoFailingTest(i)) {
                fail(i);
            }
        }
    }

    /** Returns whether a constant is the value of {@code legal} in {@code legal = ...; if (!legal) throw}. */
    private boolean flowsIntoFailingTest(int constant) {
        int next = constant + 1;
        while (steps.get(next).opcode == Opcodes.GOTO && successors(next).get(0) > next) {
            next = successors(next).get(0);
        }
        return tests.get(next) && isFailing(next + 1);
    }
}
