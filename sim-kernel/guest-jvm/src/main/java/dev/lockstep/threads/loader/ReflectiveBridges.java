package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.V1_8;

import com.google.common.collect.ObjectArrays;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Gives reflective calls of JDK members the effect of {@link CallTable}. Such a call goes to a generated
 * method that calls the member directly, and is rewritten like any other.
 */
public final class ReflectiveBridges {
    /** Their methods depend on the caller, which a bridge would change. */
    private static final Set<String> CALLER_SENSITIVE = Set.of("java.lang.reflect", "java.lang.invoke");

    /** The bridges of each guest loader, which is represented by its copy of {@link Hooks}. */
    private static final ClassValue<Map<Executable, Optional<Method>>> BRIDGES = new ClassValue<>() {
        @Override
        protected Map<Executable, Optional<Method>> computeValue(Class<?> hooks) {
            return new ConcurrentHashMap<>();
        }
    };

    private ReflectiveBridges() {}

    /** Returns the code that replaces {@code Method.invoke}, using the local variables from {@code firstLocal}. */
    static InsnList invocation(MethodInsnNode call, int firstLocal) {
        int method = firstLocal;
        int receiver = firstLocal + 1;
        int arguments = firstLocal + 2;
        return Bytecode.list(
                new VarInsnNode(ASTORE, arguments),
                new VarInsnNode(ASTORE, receiver),
                new VarInsnNode(ASTORE, method),
                new VarInsnNode(ALOAD, method),
                new VarInsnNode(ALOAD, receiver),
                Bytecode.call(ReflectiveBridges.class, "methodFor"),
                new VarInsnNode(ALOAD, receiver),
                new VarInsnNode(ALOAD, method),
                new VarInsnNode(ALOAD, receiver),
                new VarInsnNode(ALOAD, arguments),
                Bytecode.call(ReflectiveBridges.class, "argumentsFor"),
                Bytecode.copy(call));
    }

    /** Returns the code that replaces {@code Constructor.newInstance}. The call stays in its class, whose access it checks. */
    static InsnList instantiation(MethodInsnNode call, int firstLocal) {
        int constructor = firstLocal;
        int arguments = firstLocal + 1;
        return Bytecode.list(
                new VarInsnNode(ASTORE, arguments),
                new VarInsnNode(ASTORE, constructor),
                new VarInsnNode(ALOAD, constructor),
                Bytecode.call(ReflectiveBridges.class, "constructorFor"),
                new VarInsnNode(ALOAD, constructor),
                new VarInsnNode(ALOAD, arguments),
                Bytecode.call(ReflectiveBridges.class, "constructorArgumentsFor"),
                Bytecode.copy(call),
                Bytecode.call(ReflectiveBridges.class, "unwrapped"));
    }

    public static Method methodFor(Method method, @Nullable Object receiver) {
        Method bridge = bridgeFor(method, receiver);
        return bridge == null ? method : bridge;
    }

    /** Returns the arguments for the method that {@link #methodFor} returns. */
    public static @Nullable Object @Nullable [] argumentsFor(
            Method method, @Nullable Object receiver, @Nullable Object @Nullable [] arguments) {
        return Modifier.isStatic(method.getModifiers()) || bridgeFor(method, receiver) == null
                ? arguments
                : ObjectArrays.concat(receiver, arguments == null ? new Object[0] : arguments);
    }

    public static Constructor<?> constructorFor(Constructor<?> constructor) {
        return bridgeFor(constructor) == null ? constructor : Construction.CONSTRUCTOR;
    }

    /** Returns the arguments for the constructor that {@link #constructorFor} returns. */
    public static @Nullable Object @Nullable [] constructorArgumentsFor(
            Constructor<?> constructor, @Nullable Object @Nullable [] arguments) {
        Method bridge = bridgeFor(constructor);
        return bridge == null ? arguments : new Object[] {bridge, arguments};
    }

    /** Returns the object that the constructor from {@link #constructorFor} stands for. */
    public static Object unwrapped(Object created) {
        return created instanceof Construction construction ? construction.result : created;
    }

    /** Replaces the result of {@code Class.newInstance} if {@code new} would have created a different object. */
    public static Object renewed(Object created) throws Throwable {
        if (created.getClass().getModule().isNamed()) {
            for (Constructor<?> constructor : created.getClass().getConstructors()) {
                Method bridge = constructor.getParameterCount() == 0 ? bridgeFor(constructor) : null;
                if (bridge != null) {
                    return new Construction(bridge, null).result;
                }
            }
        }
        return created;
    }

    /** Redirects a method handle that was just looked up. */
    public static MethodHandle handleFor(MethodHandle handle) throws IllegalAccessException {
        Method bridge;
        try {
            bridge = bridgeFor(MethodHandles.reflectAs(Executable.class, handle));
        } catch (IllegalArgumentException | LinkageError notReflectable) {
            return handle;
        }
        return bridge == null
                ? handle
                : MethodHandles.lookup()
                        .unreflect(bridge)
                        .asType(handle.type())
                        .withVarargs(handle.isVarargsCollector());
    }

    /** A missing receiver is left to the JDK, which rejects it. */
    private static @Nullable Method bridgeFor(Method method, @Nullable Object receiver) {
        return receiver == null && !Modifier.isStatic(method.getModifiers()) ? null : bridgeFor(method);
    }

    private static @Nullable Method bridgeFor(Executable member) {
        Class<?> owner = member.getDeclaringClass();
        if (owner.getModule().getLayer() == null
                || !Modifier.isPublic(member.getModifiers() & owner.getModifiers())
                || !owner.getModule().isExported(owner.getPackageName())
                || owner == Class.class
                || CALLER_SENSITIVE.contains(owner.getPackageName())
                || (member instanceof Constructor && Modifier.isAbstract(owner.getModifiers()))) {
            return null;
        }
        try {
            Class<?> hooks = Incarnation.current().loader().loadClass(Hooks.class.getName());
            Map<Executable, Optional<Method>> bridges = BRIDGES.get(hooks);
            Optional<Method> bridge = bridges.get(member);
            if (bridge == null) {
                bridge = define(member, hooks);
                bridges.put(member, bridge);
            }
            return bridge.orElse(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot generate a call of " + member, e);
        }
    }

    private static Optional<Method> define(Executable member, Class<?> hooks) throws ReflectiveOperationException {
        ClassNode type = new ClassNode();
        type.visit(
                V1_8, ACC_PUBLIC | ACC_FINAL, Type.getInternalName(hooks) + "$Bridge", null, ClassNames.OBJECT, null);
        CallRewriter rewriter = new CallRewriter(type, GuestLoader.currentPath());
        MethodNode bridge = rewriter.publicBridgeTo(callOf(member));
        if (bridge == null) {
            return Optional.empty();
        }
        MonitorRewriter.rewrite(bridge, GuestLoader.currentPath());
        new IdentityRewriter(type, bridge, GuestLoader.currentPath()).rewrite();
        rewriter.rewrite(bridge);
        type.methods.add(bridge);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        Class<?> defined = JdkInternals.privilegedLookup()
                .in(hooks)
                .defineHiddenClass(writer.toByteArray(), true)
                .lookupClass();
        return Optional.of(defined.getDeclaredMethods()[0]);
    }

    private static MethodInsnNode callOf(Executable member) {
        Class<?> owner = member.getDeclaringClass();
        String name = Type.getInternalName(owner);
        if (member instanceof Method method) {
            int opcode = Modifier.isStatic(method.getModifiers())
                    ? INVOKESTATIC
                    : owner.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL;
            return new MethodInsnNode(
                    opcode, name, method.getName(), Type.getMethodDescriptor(method), owner.isInterface());
        }
        return new MethodInsnNode(
                INVOKESPECIAL, name, "<init>", Type.getConstructorDescriptor((Constructor<?>) member));
    }

    /** Calls a bridge from a constructor, so that {@code newInstance} reports its exceptions as usual. */
    public static final class Construction {
        private static final Constructor<?> CONSTRUCTOR = Construction.class.getConstructors()[0];

        private final Object result;

        public Construction(Method bridge, @Nullable Object @Nullable [] arguments) throws Throwable {
            try {
                result = bridge.invoke(null, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }
}
