package dev.lockstep.threads.reflection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.SerializedLambda;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Describes serializable lambdas as the compiler did, because the code that deserializes them compares names. A bridge for a
 * serializable method reference carries its target in its own name.
 */
public final class SerialLambdas {
    private static final String TARGET = "$to";

    private SerialLambdas() {}

    /** Returns the targets of a method's serializable lambdas, before it is rewritten. */
    public static Map<InvokeDynamicInsnNode, Handle> targetsIn(MethodNode method) {
        Map<InvokeDynamicInsnNode, Handle> targets = new IdentityHashMap<>(1);
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof InvokeDynamicInsnNode dynamic
                    && dynamic.bsm.getName().equals("altMetafactory")
                    && dynamic.bsmArgs[1] instanceof Handle target) {
                targets.put(dynamic, target);
            }
        }
        return targets;
    }

    /** Renames the bridge that has replaced a target, if any. */
    public static void nameBridge(ClassNode type, InvokeDynamicInsnNode dynamic, Handle target) {
        Handle bridge = (Handle) dynamic.bsmArgs[1];
        if (!bridge.equals(target)) {
            String text = target.getTag() + " " + target.getOwner() + " " + target.getDesc() + " " + target.getName();
            String name = bridge.getName() + TARGET + HexFormat.of().formatHex(text.getBytes(UTF_8));
            type.methods.stream()
                    .filter(method -> method.name.equals(bridge.getName()))
                    .forEach(method -> method.name = name);
            dynamic.bsmArgs[1] =
                    new Handle(bridge.getTag(), bridge.getOwner(), name, bridge.getDesc(), bridge.isInterface());
        }
    }

    /** The names are interned like the constants that they stand for, because a stream writes each instance once. */
    static SerializedLambda asCompiled(SerializedLambda lambda) {
        Object[] captured = new Object[lambda.getCapturedArgCount()];
        Arrays.setAll(captured, lambda::getCapturedArg);
        return new SerializedLambda(
                (Class<?>) Objects.requireNonNull(Privileged.read(lambda, "capturingClass")),
                getFunctionalInterfaceClass(lambda).intern(),
                lambda.getFunctionalInterfaceMethodName(),
                getFunctionalInterfaceMethodSignature(lambda).intern(),
                getImplMethodKind(lambda),
                getImplClass(lambda).intern(),
                getImplMethodName(lambda).intern(),
                getImplMethodSignature(lambda).intern(),
                getInstantiatedMethodType(lambda).intern(),
                captured);
    }

    @Replaces(SerializedLambda.class)
    public static String getFunctionalInterfaceClass(SerializedLambda lambda) {
        return inverse().mapType(lambda.getFunctionalInterfaceClass());
    }

    @Replaces(SerializedLambda.class)
    public static String getFunctionalInterfaceMethodSignature(SerializedLambda lambda) {
        return inverse().mapMethodDesc(lambda.getFunctionalInterfaceMethodSignature());
    }

    @Replaces(SerializedLambda.class)
    public static String getInstantiatedMethodType(SerializedLambda lambda) {
        return inverse().mapMethodDesc(lambda.getInstantiatedMethodType());
    }

    @Replaces(SerializedLambda.class)
    public static int getImplMethodKind(SerializedLambda lambda) {
        return targetOf(lambda).getTag();
    }

    @Replaces(SerializedLambda.class)
    public static String getImplClass(SerializedLambda lambda) {
        return inverse().mapType(targetOf(lambda).getOwner());
    }

    @Replaces(SerializedLambda.class)
    public static String getImplMethodName(SerializedLambda lambda) {
        return targetOf(lambda).getName();
    }

    @Replaces(SerializedLambda.class)
    public static String getImplMethodSignature(SerializedLambda lambda) {
        return inverse().mapMethodDesc(targetOf(lambda).getDesc());
    }

    private static Handle targetOf(SerializedLambda lambda) {
        String name = lambda.getImplMethodName();
        if (!name.startsWith(CallSites.BRIDGE) || !name.contains(TARGET)) {
            return new Handle(
                    lambda.getImplMethodKind(), lambda.getImplClass(), name, lambda.getImplMethodSignature(), false);
        }
        byte[] text = HexFormat.of().parseHex(name.substring(name.indexOf(TARGET) + TARGET.length()));
        String[] parts = new String(text, UTF_8).split(" ", 4);
        return new Handle(Integer.parseInt(parts[0]), parts[1], parts[3], parts[2], false);
    }

    private static Remapper inverse() {
        return GuestLoader.currentPath().substitutions().inverse();
    }
}
