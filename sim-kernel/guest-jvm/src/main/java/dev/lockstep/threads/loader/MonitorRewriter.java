package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.SWAP;

import java.io.Closeable;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Inserts a call of {@link JdkMonitors} before each call that may reach a JDK method that takes a monitor. */
final class MonitorRewriter {
    private static final MethodInsnNode BEFORE_CALL = Bytecode.call(JdkMonitors.class, "beforeCall");
    private static final MethodInsnNode BEFORE_ITERATOR_CALL = Bytecode.call(JdkMonitors.class, "beforeIteratorCall");
    private static final MethodInsnNode BEFORE_SUPER_CALL = Bytecode.call(JdkMonitors.class, "beforeSuperCall");

    /** The abstractions with both locking and other implementations. Streams are such too. */
    private static final List<Class<?>> ABSTRACTIONS = List.of(
            Iterable.class,
            Map.class,
            Dictionary.class,
            Iterator.class,
            Enumeration.class,
            Appendable.class,
            CharSequence.class);

    /** The methods of collections that read their argument with {@code toArray}. */
    private static final Set<String> COPYING = Set.of("<init>", "addAll", "copyOf");

    private static final Set<String> ALGORITHMS = Set.of(
            "addAll",
            "binarySearch",
            "copy",
            "disjoint",
            "fill",
            "frequency",
            "max",
            "min",
            "replaceAll",
            "reverse",
            "rotate",
            "shuffle",
            "sort",
            "swap");

    /** A collection that has a monitor takes it in this method. It stands for those that the JDK calls on the guest's behalf. */
    private static final String SIZE = "size()I";

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return Kind.of(type);
        }
    };

    /** What the static type of a receiver tells about its monitor. */
    private enum Kind {
        NEVER_LOCKS,
        DEPENDS_ON_METHOD,
        DEPENDS_ON_RECEIVER;

        static Kind of(Class<?> type) {
            if (!type.getModule().isNamed() || Throwable.class.isAssignableFrom(type)) {
                return NEVER_LOCKS;
            }
            String where = type.getPackageName();
            boolean isStream = where.equals("java.io") && !type.isInterface() && Closeable.class.isAssignableFrom(type);
            boolean isAbstraction = (where.equals("java.util") || where.equals("java.lang"))
                    && ABSTRACTIONS.stream().anyMatch(abstraction -> abstraction.isAssignableFrom(type));
            if (Modifier.isAbstract(type.getModifiers()) && (isStream || isAbstraction)) {
                return DEPENDS_ON_RECEIVER;
            }
            return isStream || hasSynchronizedMethod(type) ? DEPENDS_ON_METHOD : NEVER_LOCKS;
        }

        private static boolean hasSynchronizedMethod(Class<?> type) {
            return Arrays.stream(type.getDeclaredMethods())
                            .anyMatch(method -> Modifier.isSynchronized(method.getModifiers())
                                    && !Modifier.isStatic(method.getModifiers()))
                    || (type.getSuperclass() != null && KINDS.get(type.getSuperclass()) == DEPENDS_ON_METHOD);
        }
    }

    private MonitorRewriter() {}

    static void rewrite(MethodNode method, ClassPath path) {
        InsnList code = method.instructions;
        for (AbstractInsnNode instruction = code.getFirst(); instruction != null; instruction = instruction.getNext()) {
            if (instruction instanceof MethodInsnNode call) {
                if (copiesArgument(call)) {
                    code.insertBefore(
                            call,
                            Bytecode.list(
                                    Bytecode.op(DUP),
                                    new LdcInsnNode("toArray()[Ljava/lang/Object;"),
                                    Bytecode.copy(BEFORE_CALL)));
                }
                if (isAlgorithm(call)) {
                    Type[] arguments = Type.getArgumentTypes(call.desc);
                    InsnList before = new InsnList();
                    List<VarInsnNode> loads =
                            Bytecode.spill(method, before, Arrays.copyOfRange(arguments, 1, arguments.length));
                    before.add(Bytecode.list(Bytecode.op(DUP), new LdcInsnNode(SIZE), Bytecode.copy(BEFORE_CALL)));
                    loads.forEach(before::add);
                    code.insertBefore(call, before);
                } else if (mayLock(call, path)) {
                    code.insertBefore(call, passReceiver(method, call));
                }
            }
        }
    }

    /** Returns whether a call may have to wait for a monitor. */
    static boolean mayWait(MethodInsnNode call, ClassPath path) {
        return isAlgorithm(call) || mayLock(call, path);
    }

    /** Returns whether this is a method of {@code Collections} that reads or changes its first argument. */
    private static boolean isAlgorithm(MethodInsnNode call) {
        return call.owner.equals("java/util/Collections") && ALGORITHMS.contains(call.name);
    }

    private static boolean mayLock(MethodInsnNode call, ClassPath path) {
        if (call.getOpcode() == INVOKESTATIC || call.name.equals("<init>") || call.name.equals("hasNext")) {
            return false;
        }
        Class<?> declarer = path.inheritedFrom(call.owner, call.name, call.desc);
        while (declarer != null && !declarer.getModule().isNamed()) {
            declarer = declarer.getSuperclass();
        }
        Kind kind = declarer == null ? Kind.NEVER_LOCKS : KINDS.get(declarer);
        if (declarer == null || kind == Kind.NEVER_LOCKS) {
            return false;
        }
        return (kind == Kind.DEPENDS_ON_RECEIVER && call.getOpcode() != INVOKESPECIAL)
                || LockingMethods.monitorOf(declarer, lockingMethodOf(call)).isPresent();
    }

    private static String lockingMethodOf(MethodInsnNode call) {
        return call.desc.equals("()Ljava/util/stream/Stream;") ? SIZE : call.name + call.desc;
    }

    private static MethodInsnNode hookFor(MethodInsnNode call) {
        if (call.getOpcode() == INVOKESPECIAL) {
            return BEFORE_SUPER_CALL;
        }
        return call.owner.equals("java/util/Iterator") ? BEFORE_ITERATOR_CALL : BEFORE_CALL;
    }

    private static boolean copiesArgument(MethodInsnNode call) {
        return COPYING.contains(call.name)
                && call.desc.contains("Ljava/util/Collection;)")
                && ClassNames.originalOf(call.owner).startsWith("java/util/");
    }

    /** Copies the receiver from below the arguments, with few bytes, because the JIT compiler inlines only short methods. */
    private static InsnList passReceiver(MethodNode method, MethodInsnNode call) {
        InsnList code = new InsnList();
        List<VarInsnNode> spilled = List.of();
        switch ((Type.getArgumentsAndReturnSizes(call.desc) >> 2) - 1) {
            case 0 -> code.add(Bytecode.op(DUP));
            case 1 -> code.add(Bytecode.list(Bytecode.op(SWAP), Bytecode.op(DUP_X1)));
            case 2 -> code.add(Bytecode.list(Bytecode.op(DUP2_X1), Bytecode.op(POP2), Bytecode.op(DUP_X2)));
            default -> {
                spilled = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
                code.add(Bytecode.op(DUP));
            }
        }
        code.add(new LdcInsnNode(lockingMethodOf(call)));
        code.add(Bytecode.copy(hookFor(call)));
        spilled.forEach(code::add);
        return code;
    }
}
