package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.H_INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.IADD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.LADD;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import dev.lockstep.threads.loader.JdkMember.Use;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Records what a method uses. It omits the code that only builds an exception: the arguments of its constructor, and the
 * basic block that throws it. A lambda counts as called where it is created.
 */
final class UseCollector extends MethodVisitor {
    private static final Set<String> PROPERTIES_OF_THE_MACHINE = Set.of(
            "user.dir",
            "user.home",
            "user.name",
            "os.version",
            "java.io.tmpdir",
            "java.class.path",
            "java.library.path",
            "native.encoding",
            "sun.java.command");

    private final JdkMember method;
    private final Map<String, JdkMember> fields;
    private final List<Use> uses;
    private final int parameterSlots;
    private int blockStart;
    private int exceptionStart = -1;

    /** Whether the top of the stack is a parameter or a sum. Any other value in a static field counts as cached. */
    private boolean isSetting;

    private boolean hasReadCounter;

    UseCollector(JdkMember method, Map<String, JdkMember> fields) {
        super(ASM9);
        this.method = method;
        this.fields = fields;
        uses = method.uses;
        parameterSlots = (Type.getArgumentsAndReturnSizes(method.descriptor) >> 2) - (method.is(ACC_STATIC) ? 1 : 0);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        uses.add(new Use(opcode, owner.startsWith("[") ? ClassNames.OBJECT : owner, name, descriptor));
        if (exceptionStart >= 0 && name.equals("<init>") && isException(owner)) {
            dropFrom(exceptionStart);
        }
        if (hasReadCounter && owner.startsWith("java/util/concurrent/atomic/") && !name.equals("get")) {
            method.ownSinks |= Sink.STATICS.bit();
        }
        hasReadCounter = false;
        isSetting &= name.equals("requireNonNull") || name.equals("clone");
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle target && target.getTag() >= H_INVOKEVIRTUAL) {
                boolean isVirtual = target.getTag() == H_INVOKEVIRTUAL || target.getTag() == H_INVOKEINTERFACE;
                if (target.getTag() == H_NEWINVOKESPECIAL) {
                    uses.add(new Use(NEW, target.getOwner(), "", ""));
                }
                uses.add(new Use(
                        isVirtual ? INVOKEVIRTUAL : INVOKESTATIC,
                        target.getOwner(),
                        target.getName(),
                        target.getDesc()));
            }
        }
        if (bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods") && name.equals("hashCode")) {
            uses.add(new Use(INVOKEVIRTUAL, ClassNames.OBJECT, name, "()I"));
        }
        isSetting = false;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (opcode == GETSTATIC) {
            uses.add(new Use(opcode, owner, name, descriptor));
            hasReadCounter = descriptor.endsWith("/AtomicInteger;") || descriptor.endsWith("/AtomicLong;");
        } else if (opcode == PUTSTATIC && method.name.equals("<clinit>")) {
            JdkMember field = fields.get(name);
            if (field != null) {
                field.uses.addAll(uses);
                field.ownSinks |= method.ownSinks;
            }
            method.ownSinks = 0;
            dropFrom(0);
        } else if (opcode == PUTSTATIC && isSetting) {
            method.ownSinks |= Sink.STATICS.bit();
        }
        isSetting = false;
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == NEW) {
            if (isException(type)) {
                exceptionStart = uses.size();
            }
            uses.add(new Use(opcode, type, "", ""));
        }
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        isSetting = opcode <= ALOAD && slot < parameterSlots;
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof String key && PROPERTIES_OF_THE_MACHINE.contains(key)) {
            method.ownSinks |= Sink.PROPERTIES.bit();
        }
        isSetting = false;
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == ATHROW) {
            dropFrom(blockStart);
        }
        isSetting = opcode == IADD || opcode == LADD || (isSetting && (opcode == DUP || opcode == DUP2));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        blockStart = uses.size();
    }

    @Override
    public void visitLabel(Label label) {
        blockStart = uses.size();
    }

    private void dropFrom(int start) {
        uses.subList(Math.min(start, uses.size()), uses.size()).clear();
        blockStart = Math.min(blockStart, uses.size());
        exceptionStart = -1;
    }

    private static boolean isException(String type) {
        return type.endsWith("Exception") || type.endsWith("Error");
    }
}
