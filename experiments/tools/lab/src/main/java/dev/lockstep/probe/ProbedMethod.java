package dev.lockstep.probe;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Inserts a probe before each suspicious call in a method. Probes leave the operand stack unchanged. */
final class ProbedMethod extends MethodVisitor {

    private static final Handle LINK = new Handle(
            Opcodes.H_INVOKESTATIC,
            Probes.class.getName().replace('.', '/'),
            "link",
            "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;I)"
                    + "Ljava/lang/invoke/CallSite;",
            false);

    private static final String OBJECT = "Ljava/lang/Object;";

    private final SuspiciousCalls suspicious;
    private final ShiftedClock clock;
    private final boolean isClassInitializer;
    private final Numbering numbering;
    private int line;
    /** The static field most recently read on the current source line. */
    private @Nullable String field;

    /** Assigns ids to call sites. */
    interface Numbering {
        int numberOf(Leak leak, String call, int line);
    }

    ProbedMethod(
            @Nullable MethodVisitor next,
            SuspiciousCalls suspicious,
            long clockShiftSeconds,
            boolean isClassInitializer,
            Numbering numbering) {
        super(Opcodes.ASM9, next);
        this.suspicious = suspicious;
        this.clock = new ShiftedClock(next, clockShiftSeconds);
        this.isClassInitializer = isClassInitializer;
        this.numbering = numbering;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        field = null;
        super.visitLineNumber(number, start);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        String shown = simple(owner) + "." + name;
        if (opcode == Opcodes.PUTSTATIC && !isClassInitializer) {
            probe(Leak.STATIC_STATE, "writes static " + shown);
        }
        if (opcode == Opcodes.GETSTATIC && descriptor.matches("Ljava/(?:util/.*|lang/ThreadLocal;)")) {
            field = shown;
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle handle) {
                Leak leak = suspicious.of(handle.getOwner(), handle.getName(), handle.getDesc());
                if (leak != null) {
                    probe(
                            leak,
                            simple(handle.getOwner()) + "::" + handle.getName().replace("<init>", "new"));
                }
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Leak leak = suspicious.of(owner, name, descriptor);
        if (leak != null) {
            probe(leak, name.equals("<init>") ? "new " + simple(owner) : simple(owner) + "." + name);
        } else if (field != null && !isClassInitializer && SuspiciousCalls.changesState(owner, name)) {
            probe(Leak.STATIC_STATE, "changes static " + field);
        } else if (name.equals("start") && descriptor.equals("()V") && opcode == Opcodes.INVOKEVIRTUAL) {
            check("started", Leak.THREAD, "Thread.start");
        } else if (name.equals("hashCode") && descriptor.equals("()I") && opcode != Opcodes.INVOKESPECIAL) {
            check("hashed", Leak.IDENTITY_HASH, simple(owner) + ".hashCode");
        } else if (owner.startsWith("java/")) {
            probeOrder(owner, name, descriptor);
        }
        if (!clock.replaces(owner, name, descriptor)) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            clock.shift(owner, name, descriptor);
        }
    }

    /** Inserts a probe if the call iterates over a collection, whose order may differ between JVMs. */
    private void probeOrder(String owner, String name, String descriptor) {
        boolean isCollection = owner.startsWith("java/util/") || owner.equals("java/lang/Iterable");
        switch (name) {
            case "iterator", "stream", "entrySet", "keySet", "values", "toArray", "spliterator" -> {
                if (isCollection && descriptor.startsWith("()")) {
                    check("ordered", Leak.HASH_ORDER, name);
                }
            }
            case "forEach" -> {
                if (isCollection) {
                    int place = numbering.numberOf(Leak.HASH_ORDER, name, line);
                    super.visitInsn(Opcodes.DUP2);
                    super.visitInvokeDynamicInsn("orderedFor", "(" + OBJECT + OBJECT + ")V", LINK, place);
                }
            }
            case "<init>", "addAll", "copyOf", "join" -> {
                boolean keepsOrder = owner.matches(".*(?:List|Deque|Queue|Linked\\w+|String)");
                if (keepsOrder && descriptor.matches(".*Ljava/(?:util/(?:Collection|Map)|lang/Iterable);\\).*")) {
                    check("ordered", Leak.HASH_ORDER, name);
                }
            }
            default -> {}
        }
    }

    /** Emits a probe that counts the next call. */
    private void probe(Leak leak, String call) {
        int place = numbering.numberOf(leak, call, line);
        super.visitInvokeDynamicInsn("called", "()V", LINK, place);
    }

    /** Emits a probe that counts the next call only if the object on top of the stack makes it suspicious. */
    private void check(String kind, Leak leak, String call) {
        int place = numbering.numberOf(leak, call, line);
        super.visitInsn(Opcodes.DUP);
        super.visitInvokeDynamicInsn(kind, "(" + OBJECT + ")V", LINK, place);
    }

    private static String simple(String owner) {
        return owner.replaceFirst("^.*/", "").replace('$', '.');
    }
}
