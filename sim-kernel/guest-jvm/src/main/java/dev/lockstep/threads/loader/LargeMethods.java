package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import dev.lockstep.threads.scheduler.CallSites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Keeps rewritten methods within the JVM's limit of 64 KB. The instructions that rewriting would expand move to bridge methods, whose
 * calls are no longer than they were.
 */
final class LargeMethods {
    /** Only the long methods of a class are shortened. */
    private static final int MIN_INSTRUCTIONS = 1_000;

    private final ClassNode type;
    private final ClassPath path;
    private final Map<String, MethodNode> bridges = new HashMap<>();

    private LargeMethods(ClassNode type, ClassPath path) {
        this.type = type;
        this.path = path;
    }

    /** Rewrites a class. If a method grows too large, rewrites a second copy of the original with shortened methods. */
    static byte[] rewrite(ClassNode type, Supplier<ClassNode> original, ClassPath path, Consumer<ClassNode> rewriter) {
        try {
            rewriter.accept(type);
            return GuestClasses.toBytes(type);
        } catch (MethodTooLargeException e) {
            ClassNode shortened = original.get();
            // the default version depends on the original's members
            SerialVersions.declare(shortened, path);
            new LargeMethods(shortened, path).shorten();
            rewriter.accept(shortened);
            return GuestClasses.toBytes(shortened);
        }
    }

    private void shorten() {
        for (MethodNode method : List.copyOf(type.methods)) {
            if (method.instructions.size() >= MIN_INSTRUCTIONS) {
                for (AbstractInsnNode instruction : method.instructions.toArray()) {
                    MethodNode bridge = bridgeFor(instruction);
                    if (bridge != null) {
                        boolean isInterface = (type.access & ACC_INTERFACE) != 0;
                        method.instructions.set(
                                instruction,
                                new MethodInsnNode(INVOKESTATIC, type.name, bridge.name, bridge.desc, isInterface));
                    }
                }
            }
        }
    }

    private @Nullable MethodNode bridgeFor(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode field && isMovable(field)) {
            return bridge(field.getOpcode() + field.owner + "." + field.name + field.desc, () -> accessor(field));
        }
        if (instruction instanceof MethodInsnNode call && isMovable(call)) {
            return bridge(
                    call.getOpcode() + call.owner + "." + call.name + call.desc,
                    () -> CallRewriter.bridgeTo((MethodInsnNode) Bytecode.copy(call), nextName()));
        }
        return null;
    }

    /** A final field that stays in its class can be assigned only in the initializer itself. */
    private boolean isMovable(FieldInsnNode field) {
        return field.getOpcode() == GETSTATIC
                ? !path.isJdk(field.owner) || field.owner.equals("java/lang/System")
                : field.getOpcode() == PUTSTATIC && path.holderOf(field.owner, field.name) != null;
    }

    /** The verifier allows a call of the protected {@code clone} only on a receiver of the caller's class. */
    private boolean isMovable(MethodInsnNode call) {
        return call.getOpcode() != INVOKESPECIAL
                && !call.name.equals("clone")
                && (ClassNames.isCopy(call.owner) || path.inheritedFrom(call.owner, call.name, call.desc) != null);
    }

    private MethodNode bridge(String key, Supplier<MethodNode> factory) {
        return bridges.computeIfAbsent(key, absent -> {
            MethodNode bridge = factory.get();
            type.methods.add(bridge);
            return bridge;
        });
    }

    private MethodNode accessor(FieldInsnNode field) {
        Type value = Type.getType(field.desc);
        boolean isRead = field.getOpcode() == GETSTATIC;
        MethodNode accessor = new MethodNode(
                ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
                nextName(),
                isRead ? "()" + value : "(" + value + ")V",
                null,
                null);
        accessor.maxLocals = value.getSize();
        accessor.instructions = isRead
                ? Bytecode.list(Bytecode.copy(field), Bytecode.op(value.getOpcode(IRETURN)))
                : Bytecode.list(new VarInsnNode(value.getOpcode(ILOAD), 0), Bytecode.copy(field), Bytecode.op(RETURN));
        return accessor;
    }

    private String nextName() {
        return CallSites.BRIDGE + type.methods.size();
    }
}
