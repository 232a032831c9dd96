package dev.lockstep.instrument;

import dev.lockstep.coverage.Instrumenter.NotInstrumentedException;
import dev.lockstep.instrument.MethodCode.Step;
import dev.lockstep.protocol.Protocol;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The methods that nodes can execute: the call graph from {@link Protocol#replica} and {@link Protocol#client}, by rapid type
 * analysis (Bacon and Sweeney, OOPSLA 1996). Invariants, metrics, Byzantine behaviours and the validation of options are not in
 * it, because nodes do not call them.
 *
 * <p>Setup code, such as static initializers, is not node code, but the objects that it creates may be called by nodes. All {@link GuestCode} is
 * node code.
 */
final class NodeCode {

    private static final String INITIALIZER = "<clinit>()V";
    private static final List<String> PRECONDITIONS =
            List.of("com/google/common/base/Preconditions", "com/google/common/base/Verify");

    private final ProtocolClasses classes;
    private final Set<MethodCode> ofNodes = new HashSet<>();
    private final Set<MethodCode> ofSetup = new HashSet<>();
    private final List<Class<?>> ofHost;
    private final Deque<Runnable> work = new ArrayDeque<>();

    /** For each type, the instantiated classes that are assignable to it. */
    private final Map<Class<?>, Set<Class<?>>> instances = new HashMap<>();

    /** For each type, the signatures that are called on it. */
    private final Map<Class<?>, Set<String>> calls = new HashMap<>();

    NodeCode(ProtocolClasses classes) {
        this.classes = classes;
        instantiate(classes.protocol);
        reach(resolve(classes.protocol, "<init>()V"), false);
        for (Method method : Protocol.class.getMethods()) {
            if (method.getName().equals("replica") || method.getName().equals("client")) {
                reach(resolve(classes.protocol, signature(method)), true);
            } else if (method.getName().equals("replicasOfOneRun")
                    || method.getName().equals("preload")) {
                reach(resolve(classes.protocol, signature(method)), false);
            }
        }
        while (!work.isEmpty()) {
            work.removeFirst().run();
        }
        ofHost = classes.read.values().stream().<Class<?>>map(code -> code.type).toList();
        GuestCode.of(classes).forEach(this::addGuestCode);
    }

    /** Returns the classes that the protocol uses outside its threaded guests. */
    List<Class<?>> hostClasses() {
        return ofHost;
    }

    /**
     * Adds a guest class's methods as node code. Synchronized methods are included, because each incarnation of a guest
     * has its own static state.
     */
    private void addGuestCode(ClassCode code) {
        for (MethodCode method : code.methods.values()) {
            boolean isNative = (method.access & Opcodes.ACC_NATIVE) != 0;
            if (!isNative
                    && !method.signature.equals(INITIALIZER)
                    && !method.name().equals("toString")
                    && ofNodes.add(method)) {
                markFailures(method);
            }
        }
    }

    boolean contains(MethodCode method) {
        return ofNodes.contains(method);
    }

    private void reach(@Nullable MethodCode method, boolean isNodeCode) {
        if (method == null || method.name().equals("toString")) {
            return;
        }
        if ((method.access & Opcodes.ACC_NATIVE) != 0) {
            throw new NotInstrumentedException(
                    method.owner.replace('/', '.') + " has native methods, so it cannot be loaded twice");
        }
        boolean counts = isNodeCode && !isSharedBetweenRuns(method);
        if ((counts ? ofNodes : ofSetup).add(method)) {
            work.add(() -> scan(method, counts));
        }
    }

    /** Returns whether a method locks a class or a singleton, as a cache shared by all runs must. */
    private boolean isSharedBetweenRuns(MethodCode method) {
        Class<?> owner = classes.type(method.owner);
        return owner != null
                && Modifier.isSynchronized(method.access)
                && (Modifier.isStatic(method.access)
                        || Arrays.stream(owner.getDeclaredFields())
                                .anyMatch(
                                        field -> Modifier.isStatic(field.getModifiers()) && field.getType() == owner));
    }

    private void scan(MethodCode method, boolean isNodeCode) {
        markFailures(method);
        for (int i = 0; i < method.steps.size(); i++) {
            Step step = method.steps.get(i);
            Class<?> owner = step.owner().isEmpty() || method.isIgnored(i) ? null : classes.type(step.owner());
            if (owner == null) {
                continue;
            }
            initialize(owner);
            if (step.opcode() == Opcodes.NEW
                    || (step.opcode() == Opcodes.INVOKEDYNAMIC && step.member().startsWith("<init>"))) {
                instantiate(owner);
            }
            // lambdas that setup code stores, such as node factories and comparators, are run by nodes
            boolean isStored = step.opcode() == Opcodes.INVOKEDYNAMIC
                    && (method.signature.equals(INITIALIZER) || method.name().equals("replicasOfOneRun"));
            if (step.isCall()) {
                call(owner, step, isNodeCode || isStored);
            }
        }
    }

    private void call(Class<?> owner, Step step, boolean isNodeCode) {
        reach(resolve(owner, step.member()), isNodeCode);
        boolean isVirtual = step.opcode() != Opcodes.INVOKESTATIC
                && step.opcode() != Opcodes.INVOKESPECIAL
                && !step.member().startsWith("<init>");
        if (isNodeCode
                && isVirtual
                && owner != Object.class
                && calls.computeIfAbsent(owner, type -> new HashSet<>()).add(step.member())) {
            instances.getOrDefault(owner, Set.of()).forEach(type -> reach(resolve(type, step.member()), true));
        }
    }

    private void initialize(Class<?> type) {
        ClassCode code = classes.code(type);
        if (code != null) {
            reach(code.methods.get(INITIALIZER), false);
        }
    }

    private void instantiate(Class<?> type) {
        if (instances.getOrDefault(type, Set.of()).contains(type) || classes.code(type) == null) {
            return;
        }
        for (Class<?> supertype : supertypes(type)) {
            initialize(supertype);
            instances.computeIfAbsent(supertype, any -> new HashSet<>()).add(type);
            calls.getOrDefault(supertype, Set.of()).forEach(signature -> reach(resolve(type, signature), true));
            if (hasCallbacks(supertype)) {
                for (Method callback : supertype.getDeclaredMethods()) {
                    reach(resolve(type, signature(callback)), true);
                }
            }
        }
    }

    /**
     * Returns whether code outside the protocol may call a type's methods on behalf of a node, as it calls those of
     * {@code Node}.
     */
    private boolean hasCallbacks(Class<?> type) {
        return type != Object.class && type != Record.class && type != Protocol.class && classes.code(type) == null;
    }

    /** Returns the type, its superclasses, and then their interfaces. */
    private static Set<Class<?>> supertypes(Class<?> type) {
        List<Class<?>> found = new ArrayList<>();
        for (Class<?> next = type; next != null; next = next.getSuperclass()) {
            found.add(next);
        }
        for (int i = 0; i < found.size(); i++) {
            found.addAll(List.of(found.get(i).getInterfaces()));
        }
        return new LinkedHashSet<>(found);
    }

    private @Nullable MethodCode resolve(@Nullable Class<?> type, String signature) {
        if (type == null || classes.code(type) == null) {
            return null;
        }
        for (Class<?> supertype : supertypes(type)) {
            ClassCode code = classes.code(supertype);
            if (code != null && code.methods.containsKey(signature)) {
                return code.methods.get(signature);
            }
        }
        return null;
    }

    private static String signature(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    /** Marks calls that always throw, and the {@code false} in calls such as {@code require(a < b)}. */
    private void markFailures(MethodCode method) {
        int falseArgument = -1;
        for (int i = 0; i < method.steps.size(); i++) {
            Step step = method.steps.get(i);
            if (step.opcode() == Opcodes.ICONST_0 && isMaterializedFalse(method, i)) {
                falseArgument = i;
            } else if (step.isCall() && step.opcode() != Opcodes.INVOKEDYNAMIC) {
                MethodCode callee = resolve(classes.type(step.owner()), step.member());
                if (step.member().contains("(Z")) {
                    if (falseArgument >= 0 && (PRECONDITIONS.contains(step.owner()) || isAssertion(callee))) {
                        method.fail(falseArgument);
                    }
                    falseArgument = -1;
                } else if (callee != null && step.opcode() == Opcodes.INVOKESTATIC && callee.isFailing(0)) {
                    method.fail(i);
                }
            }
        }
    }

    private static boolean isMaterializedFalse(MethodCode method, int index) {
        return index >= 2
                && method.steps.get(index - 1).opcode() == Opcodes.GOTO
                && method.steps.get(index - 2).opcode() == Opcodes.ICONST_1;
    }

    /** Returns whether a method begins with {@code if (!condition) throw}. */
    private static boolean isAssertion(@Nullable MethodCode method) {
        return method != null && method.isFailing(1) && method.steps.get(0).opcode() == Opcodes.IFNE;
    }
}
