package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;

import dev.lockstep.threads.scheduler.Privileged;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Derives from the JDK's class files which monitor a method takes: that of its receiver or of one of the receiver's fields. A method
 * takes it if it is synchronized, has such a block, or calls such a method of the same object. Methods are named with their descriptor.
 */
final class LockingMethods {
    static final MethodHandle RECEIVER = MethodHandles.identity(Object.class);

    private static final ClassValue<Map<String, Summary>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<String, Summary> computeValue(Class<?> type) {
            return read(type);
        }
    };

    private record Summary(@Nullable MethodHandle monitor, List<String> ownCalls, List<String> superCalls) {}

    private LockingMethods() {}

    /** Returns a function from an instance of a JDK class to the monitor that a method takes, if it takes one. */
    static Optional<MethodHandle> monitorOf(Class<?> type, String method) {
        return Optional.ofNullable(search(type, type, method, new HashSet<>()));
    }

    /** Returns whether any method that a JDK class declares or inherits takes a monitor. */
    static boolean anyIn(@Nullable Class<?> type) {
        return type != null
                && type != Object.class
                && (DECLARED.get(type).values().stream().anyMatch(summary -> summary.monitor != null)
                        || anyIn(type.getSuperclass()));
    }

    private static @Nullable MethodHandle search(
            Class<?> receiver, @Nullable Class<?> from, String method, Set<String> visited) {
        if (from == null || from == Object.class || !visited.add(from.getName() + method)) {
            return null;
        }
        Summary summary = DECLARED.get(from).get(method);
        if (summary == null) {
            return search(receiver, from.getSuperclass(), method, visited);
        }
        MethodHandle monitor = summary.monitor;
        for (int i = 0; monitor == null && i < summary.ownCalls.size(); i++) {
            monitor = search(receiver, receiver, summary.ownCalls.get(i), visited);
        }
        for (int i = 0; monitor == null && i < summary.superCalls.size(); i++) {
            monitor = search(receiver, from.getSuperclass(), summary.superCalls.get(i), visited);
        }
        return monitor;
    }

    private static Map<String, Summary> read(Class<?> type) {
        Map<String, Summary> summaries = new HashMap<>();
        try (InputStream in = type.getModule().getResourceAsStream(Type.getInternalName(type) + ".class")) {
            if (in != null) {
                ClassNode node = new ClassNode();
                new ClassReader(in).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                node.methods.stream()
                        .filter(method -> (method.access & (ACC_STATIC | ACC_ABSTRACT)) == 0)
                        .filter(method -> !method.name.equals("<init>"))
                        .forEach(method -> summaries.put(method.name + method.desc, summarize(type, node, method)));
            }
            return summaries;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + type, e);
        }
    }

    private static Summary summarize(Class<?> type, ClassNode node, MethodNode method) {
        MethodHandle monitor = (method.access & ACC_SYNCHRONIZED) != 0 ? RECEIVER : null;
        List<String> ownCalls = new ArrayList<>();
        List<String> superCalls = new ArrayList<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (monitor == null && instruction.getOpcode() == MONITORENTER) {
                // javac compiles the operand, and then DUP and ASTORE
                monitor = operand(type, instruction.getPrevious().getPrevious().getPrevious());
            } else if (instruction instanceof MethodInsnNode call && call.getOpcode() != INVOKESTATIC) {
                if (call.owner.equals(node.name)) {
                    ownCalls.add(call.name + call.desc);
                } else if (call.getOpcode() == INVOKESPECIAL && call.owner.equals(node.superName)) {
                    superCalls.add(call.name + call.desc);
                }
            }
        }
        return new Summary(monitor, List.copyOf(ownCalls), List.copyOf(superCalls));
    }

    private static @Nullable MethodHandle operand(Class<?> type, @Nullable AbstractInsnNode last) {
        if (last instanceof FieldInsnNode field && field.getOpcode() == GETFIELD && isThis(field.getPrevious())) {
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                if (Arrays.stream(owner.getDeclaredFields())
                        .anyMatch(declared -> declared.getName().equals(field.name))) {
                    return Privileged.getter(owner, field.name);
                }
            }
        }
        return isThis(last) ? RECEIVER : null;
    }

    private static boolean isThis(@Nullable AbstractInsnNode instruction) {
        return instruction instanceof VarInsnNode load && load.getOpcode() == ALOAD && load.var == 0;
    }
}
