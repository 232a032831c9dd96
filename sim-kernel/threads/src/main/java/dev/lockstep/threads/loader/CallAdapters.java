package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.Clocks;
import dev.lockstep.threads.jdk.Randomness;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.jdk.rewritten.GuestCollections;
import dev.lockstep.threads.net.HostNames;
import dev.lockstep.threads.reflection.EnumConstants;
import dev.lockstep.threads.reflection.ReflectiveCalls;
import dev.lockstep.threads.reflection.ReflectiveStatics;
import dev.lockstep.threads.security.Algorithms;
import dev.lockstep.threads.security.DefaultRandomness;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites the JDK calls that a static substitute cannot replace: constructors, overloads of many arities, and
 * caller-sensitive methods.
 */
final class CallAdapters {
    private static final Type OBJECT = Type.getType(Object.class);

    /**
     * Calls that rely on a machine default, each mapped to the method that supplies an explicit extra argument instead.
     */
    private static final Map<Pattern, MethodInsnNode> DEFAULT_ARGUMENTS = Map.of(
            Pattern.compile("java/util/Date\\.<init>\\(\\)V"), Bytecode.call(Clocks.class, "currentTimeMillis"),
            Pattern.compile("java/time/(Local|Zoned|Offset|Year|Month)\\w*\\.now\\(\\).*"),
                    Bytecode.call(Clocks.class, "systemDefaultZone"),
            Pattern.compile("java/util/SplittableRandom\\.<init>\\(\\)V"), Bytecode.call(Randomness.class, "seed"),
            Pattern.compile(
                            "(javax/crypto/KEM\\.newEncapsulator|javax/crypto/(KeyGenerator|KeyAgreement|Cipher)\\.init|java/security/(KeyPairGenerator\\.initialize|AlgorithmParameterGenerator\\.init|Signature\\.initSign))(?!.*SecureRandom).*"),
                    Bytecode.call(Randomness.class, "getInstanceStrong"),
            Pattern.compile("java/lang/String\\.to(Lower|Upper)Case\\(\\).*"),
                    new MethodInsnNode(
                            INVOKESTATIC,
                            Type.getInternalName(SystemProperties.class),
                            "getDefault",
                            "()Ljava/util/Locale;"),
            Pattern.compile(
                            "java/lang/String\\.(getBytes\\(\\)\\[B|<init>\\(\\[B(II)?\\)V)|java/io/\\w+putStream(Reader|Writer)\\.<init>\\(L[\\w/]+;\\)V"),
                    Bytecode.call(SystemProperties.class, "defaultCharset"));

    /** The names of the methods in {@link #DEFAULT_ARGUMENTS}, so that other calls are not matched against its patterns. */
    private static final Set<String> WITH_DEFAULT_ARGUMENTS = Set.of(
            "<init>",
            "now",
            "newEncapsulator",
            "init",
            "initialize",
            "initSign",
            "toLowerCase",
            "toUpperCase",
            "getBytes");

    private CallAdapters() {}

    /** Returns the code that replaces a call, or null to leave the call unchanged. */
    static @Nullable InsnList adapt(MethodNode method, String owner, MethodInsnNode call) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        return switch (owner + "." + call.name) {
            case "java/util/Set.of" -> arguments.length < 2 ? null : packed(method, arguments, "of");
            case "java/util/Map.of" -> arguments.length < 4 ? null : packed(method, arguments, "ofKeysAndValues");
            case "java/util/HashMap.newHashMap",
                    "java/util/HashSet.newHashSet",
                    "java/util/WeakHashMap.newWeakHashMap" ->
                Bytecode.list(new MethodInsnNode(
                        INVOKESTATIC,
                        ClassNames.COPY_PREFIX + owner,
                        call.name,
                        "(I)L" + ClassNames.COPY_PREFIX + owner + ";"));
            case "java/net/InetSocketAddress.<init>" ->
                call.desc.contains("String") ? socketAddress(method, call, arguments) : null;
            case "java/net/URL.<init>" -> url(method, call, arguments);
            case "java/net/URL.of", "java/net/URI.toURL" ->
                Bytecode.list(Bytecode.copy(call), Bytecode.call(Urls.class, "resolved"));
            case "java/lang/Class.newInstance" ->
                Bytecode.list(Bytecode.call(ReflectiveCalls.class, "classFor"), Bytecode.copy(call));
            case "java/lang/reflect/Method.invoke" -> invocation(method, call);
            case "java/lang/reflect/Constructor.newInstance" ->
                Bytecode.list(
                        Bytecode.op(SWAP),
                        Bytecode.call(ReflectiveCalls.class, "constructorFor"),
                        Bytecode.op(SWAP),
                        Bytecode.copy(call));
            default -> adaptByPattern(method, owner, call);
        };
    }

    private static @Nullable InsnList adaptByPattern(MethodNode method, String owner, MethodInsnNode call) {
        if (owner.equals("java/lang/reflect/Field")
                && call.desc.startsWith("(Ljava/lang/Object;")
                && call.name.matches("[gs]et\\w*")) {
            return fieldAccess(method, call);
        }
        if (owner.equals("java/lang/invoke/MethodHandles$Lookup")
                && call.name.matches("find(Static|Virtual|Constructor)|unreflect(Constructor)?")) {
            return Bytecode.list(Bytecode.copy(call), Bytecode.call(ReflectiveCalls.class, "handleFor"));
        }
        if (call.name.equals("getInstance") && Algorithms.isEngine(owner)) {
            return algorithm(owner, call);
        }
        if (call.desc.contains("Ljava/security/SecureRandom;)")) {
            return Bytecode.list(Bytecode.call(DefaultRandomness.class, "orSeeded"), Bytecode.copy(call));
        }
        return WITH_DEFAULT_ARGUMENTS.contains(call.name) ? withDefaultArgument(owner, call) : null;
    }

    private static @Nullable InsnList withDefaultArgument(String owner, MethodInsnNode call) {
        String member = owner + "." + call.name + call.desc;
        for (Map.Entry<Pattern, MethodInsnNode> entry : DEFAULT_ARGUMENTS.entrySet()) {
            if (entry.getKey().matcher(member).matches()) {
                String descriptor = call.desc.replace(")", Type.getReturnType(entry.getValue().desc) + ")");
                return Bytecode.list(
                        Bytecode.copy(entry.getValue()),
                        new MethodInsnNode(call.getOpcode(), call.owner, call.name, descriptor));
            }
        }
        return null;
    }

    private static @Nullable InsnList algorithm(String engine, MethodInsnNode call) {
        String factory = switch (call.desc.substring(1, call.desc.indexOf(')'))) {
            case "Ljava/lang/String;" -> "ofAnyProvider";
            case "Ljava/lang/String;Ljava/lang/String;" -> "ofNamedProvider";
            case "Ljava/lang/String;Ljava/security/Provider;" -> "ofProvider";
            default -> null;
        };
        return factory == null
                ? null
                : Bytecode.list(
                        new LdcInsnNode(Type.getObjectType(engine)),
                        Bytecode.call(Algorithms.class, factory),
                        new TypeInsnNode(CHECKCAST, engine));
    }

    /** Passes the arguments as one array. */
    private static InsnList packed(MethodNode method, Type[] arguments, String factory) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, arguments);
        code.add(Bytecode.list(new LdcInsnNode(loads.size()), new TypeInsnNode(ANEWARRAY, ClassNames.OBJECT)));
        for (int i = 0; i < loads.size(); i++) {
            code.add(Bytecode.list(Bytecode.op(DUP), new LdcInsnNode(i), loads.get(i), Bytecode.op(AASTORE)));
        }
        code.add(Bytecode.call(GuestCollections.class, factory));
        return code;
    }

    /** Passes a resolved address instead of the host name, because the constructor would query the name service. */
    private static InsnList socketAddress(MethodNode method, MethodInsnNode call, Type[] arguments) {
        InsnList code = new InsnList();
        VarInsnNode port = Bytecode.spill(method, code, arguments[1]).get(0);
        code.add(Bytecode.list(
                Bytecode.call(HostNames.class, "resolve"),
                port,
                new MethodInsnNode(INVOKESPECIAL, call.owner, call.name, "(Ljava/net/InetAddress;I)V")));
        return code;
    }

    /** Resolves the host of a new URL. */
    private static InsnList url(MethodNode method, MethodInsnNode call, Type[] arguments) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, arguments);
        code.add(Bytecode.op(DUP));
        loads.forEach(code::add);
        code.add(Bytecode.list(Bytecode.copy(call), Bytecode.call(Urls.class, "resolved"), Bytecode.op(POP)));
        return code;
    }

    /** Adapts {@code Method.invoke}. The operands are the method, the receiver and the arguments. */
    private static InsnList invocation(MethodNode method, MethodInsnNode call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, OBJECT, OBJECT, OBJECT);
        code.add(Bytecode.list(
                Bytecode.copy(loads.get(0)),
                Bytecode.call(ReflectiveCalls.class, "methodFor"),
                Bytecode.copy(loads.get(1))));
        loads.forEach(code::add);
        code.add(Bytecode.list(
                Bytecode.call(ReflectiveCalls.class, "argumentsFor"),
                Bytecode.copy(call),
                Bytecode.copy(loads.get(0)),
                Bytecode.call(EnumConstants.class, "resultOf")));
        return code;
    }

    /**
     * Adapts a {@code Field} getter or setter. The operands are the field, the receiver and, for a setter, the value.
     */
    private static InsnList fieldAccess(MethodNode method, MethodInsnNode call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
        code.add(Bytecode.list(
                Bytecode.op(DUP),
                Bytecode.call(ReflectiveStatics.class, "fieldFor"),
                Bytecode.op(SWAP),
                loads.get(0),
                Bytecode.call(ReflectiveStatics.class, "receiverFor")));
        loads.stream().skip(1).forEach(code::add);
        code.add(Bytecode.copy(call));
        return code;
    }
}
