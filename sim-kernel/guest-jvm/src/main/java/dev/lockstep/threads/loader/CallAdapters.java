package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.Clocks;
import dev.lockstep.threads.jdk.CurrentTime;
import dev.lockstep.threads.jdk.Texts;
import dev.lockstep.threads.jdk.rewritten.GuestCollections;
import dev.lockstep.threads.management.PlatformBeans;
import dev.lockstep.threads.process.KerberosNames;
import dev.lockstep.threads.process.UrlHandlers;
import dev.lockstep.threads.reflection.EnumConstants;
import dev.lockstep.threads.reflection.ReflectiveCalls;
import dev.lockstep.threads.reflection.ReflectiveStatics;
import dev.lockstep.threads.reflection.ThreadMethods;
import dev.lockstep.threads.security.Algorithms;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLStreamHandler;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Generates the code for the rows of {@link CallTable}, which alone decides where it applies. */
final class CallAdapters {
    private static final Type OBJECT = Type.getType(Object.class);
    private static final Type STRING = Type.getType(String.class);
    private static final Type URL_HANDLER = Type.getType(URLStreamHandler.class);

    interface Adapter {
        /** Returns the code that replaces a call, or null to leave the call to later rows. */
        @Nullable
        InsnList adapt(Call call);

        /** Returns an adapter that puts this one's code around that of another. */
        default Adapter around(Adapter inner) {
            return call -> adapt(call.replacedBy(inner.adapt(call)));
        }
    }

    private CallAdapters() {}

    /** Calls the overload with further arguments, each of which is the result of a call or an int constant. */
    static Adapter appending(AbstractInsnNode... sources) {
        return appending(Call::code, sources);
    }

    /** Also adapts the call of the overload. */
    static Adapter appending(Adapter next, AbstractInsnNode... sources) {
        return call -> {
            InsnList code = new InsnList();
            List<Type> parameters = new ArrayList<>(List.of(call.arguments()));
            for (AbstractInsnNode source : sources) {
                code.add(Bytecode.copy(source));
                parameters.add(
                        source instanceof MethodInsnNode supplier ? Type.getReturnType(supplier.desc) : Type.INT_TYPE);
            }
            Call overload = call.overload(parameters.toArray(Type[]::new));
            code.add(overload.replacedBy(next.adapt(overload)).code());
            return code;
        };
    }

    /** Passes the last operand through a static method. */
    static Adapter before(Class<?> owner, String name) {
        return call -> call.precededBy(Bytecode.call(owner, name));
    }

    /** Passes the result through a static method. */
    static Adapter after(Class<?> owner, String name) {
        return call -> call.followedBy(Bytecode.call(owner, name));
    }

    /** Passes the result, or the new object of a constructor, to a static method that modifies it. */
    static Adapter completing(Class<?> owner, String name) {
        return call -> call.name().equals("<init>")
                ? withNewObject(call, Bytecode.call(owner, name))
                : call.followedBy(Bytecode.op(DUP), Bytecode.call(owner, name));
    }

    private static InsnList withNewObject(Call call, AbstractInsnNode... consumer) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        code.add(Bytecode.op(DUP));
        loads.forEach(code::add);
        code.add(call.followedBy(consumer));
        return code;
    }

    /** Passes the first argument of the given type through a static method, if there is such an argument. */
    static Adapter converting(Class<?> parameter, Class<?> owner, String name) {
        Type type = Type.getType(parameter);
        return call -> {
            int index = Arrays.asList(call.arguments()).indexOf(type);
            return index < 0 ? null : converted(call, index, Bytecode.call(owner, name), call.code());
        };
    }

    /** Converts the first argument with a static method, and calls the overload that takes the result and any further arguments. */
    static Adapter retyping(Class<?> owner, String name, AbstractInsnNode... further) {
        return call -> {
            MethodInsnNode converter = Bytecode.call(owner, name);
            Type[] parameters = call.arguments();
            parameters[0] = Type.getReturnType(converter.desc);
            return converted(
                    call,
                    0,
                    converter,
                    Objects.requireNonNull(appending(further).adapt(call.overload(parameters))));
        };
    }

    private static InsnList converted(Call call, int index, MethodInsnNode converter, InsnList invocation) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, index + 1);
        code.add(converter);
        loads.forEach(code::add);
        code.add(invocation);
        return code;
    }

    /** Calls the overload that takes a clock instead of a zone. */
    static InsnList zonedClock(Call call) {
        return call.overload(Type.getType(Clock.class))
                .precededBy(new MethodInsnNode(
                        INVOKESTATIC,
                        Type.getInternalName(Clocks.class),
                        "system",
                        "(Ljava/time/ZoneId;)Ljava/time/Clock;"));
    }

    /** Completes the host, which is the second argument. */
    static InsnList jmxAddress(Call call) {
        return converted(call, 1, Bytecode.call(PlatformBeans.class, "hostOrLocal"), call.code());
    }

    /** Resolves the host of a new URL. */
    static InsnList url(Call call) {
        return withNewObject(call, Bytecode.call(Urls.class, "resolved"), Bytecode.op(POP));
    }

    /** Calls the constructor that takes a context, a string and a handler. */
    static InsnList urlOfText(Call call) {
        InsnList code = call.arguments().length == 1
                ? Bytecode.list(Bytecode.op(ACONST_NULL), Bytecode.op(SWAP))
                : new InsnList();
        code.add(Bytecode.list(Bytecode.op(DUP2), Bytecode.call(UrlHandlers.class, "forText")));
        code.add(url(call.overload(Type.getType(URL.class), STRING, URL_HANDLER)));
        return code;
    }

    /** Calls the constructor that takes a protocol, a host, a port, a file and a handler. */
    static InsnList urlOfParts(Call call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        loads.forEach(code::add);
        if (loads.size() == 3) {
            code.add(Bytecode.list(new LdcInsnNode(-1), Bytecode.op(SWAP)));
        }
        code.add(Bytecode.list(Bytecode.copy(loads.get(0)), Bytecode.call(UrlHandlers.class, "forProtocol")));
        code.add(url(call.overload(STRING, STRING, Type.INT_TYPE, STRING, URL_HANDLER)));
        return code;
    }

    /** Adds the default realm. The arguments are the name and its type. */
    static InsnList principal(Call call) {
        return call.precededBy(Bytecode.op(DUP_X1), Bytecode.call(KerberosNames.class, "withRealm"), Bytecode.op(SWAP));
    }

    /** Passes the class of a cryptographic engine to a method of {@link Algorithms}. */
    static Adapter algorithm(String factory) {
        return call -> Bytecode.list(
                new LdcInsnNode(Type.getObjectType(call.jdkClass())),
                Bytecode.call(Algorithms.class, factory),
                new TypeInsnNode(CHECKCAST, call.jdkClass()));
    }

    /** Calls the sequential counterpart of a method of {@code Arrays}. */
    static Adapter sequential(String name) {
        return call -> Bytecode.list(new MethodInsnNode(
                INVOKESTATIC,
                call.jdkClass(),
                name,
                call.descriptor().replace("java/lang/Comparable", ClassNames.OBJECT)));
    }

    static InsnList factoryOfCopy(Call call) {
        String copy = ClassNames.COPY_PREFIX + call.jdkClass();
        return Bytecode.list(new MethodInsnNode(INVOKESTATIC, copy, call.name(), "(I)L" + copy + ";"));
    }

    /** Passes the arguments as one array. */
    static InsnList packed(Call call, String factory) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        code.add(Bytecode.list(new LdcInsnNode(loads.size()), new TypeInsnNode(ANEWARRAY, ClassNames.OBJECT)));
        for (int i = 0; i < loads.size(); i++) {
            code.add(Bytecode.list(Bytecode.op(DUP), new LdcInsnNode(i), loads.get(i), Bytecode.op(AASTORE)));
        }
        code.add(Bytecode.call(GuestCollections.class, factory));
        return code;
    }

    static InsnList jarWithManifest(Call call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        code.add(Bytecode.list(
                Bytecode.op(DUP),
                loads.get(0),
                new MethodInsnNode(INVOKESPECIAL, call.instruction().owner, call.name(), "(Ljava/io/OutputStream;)V"),
                loads.get(1),
                Bytecode.call(CurrentTime.class, "writeManifest")));
        return code;
    }

    /** Adapts {@code Method.invoke}. The operands are the method, the receiver and the arguments. */
    static InsnList invocation(Call call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(call.method(), code, OBJECT, OBJECT, OBJECT);
        code.add(Bytecode.list(
                Bytecode.copy(loads.get(0)),
                Bytecode.call(ReflectiveCalls.class, "methodFor"),
                Bytecode.copy(loads.get(1))));
        loads.forEach(code::add);
        code.add(Bytecode.list(
                Bytecode.call(ReflectiveCalls.class, "argumentsFor"),
                Bytecode.copy(call.instruction()),
                Bytecode.copy(loads.get(0)),
                Bytecode.call(EnumConstants.class, "resultOf")));
        return code;
    }

    /** Adapts {@code Constructor.newInstance}. The operands are the constructor and the arguments. */
    static InsnList instantiation(Call call) {
        return call.precededBy(
                Bytecode.op(SWAP), Bytecode.call(ReflectiveCalls.class, "constructorFor"), Bytecode.op(SWAP));
    }

    /**
     * Adapts a {@code Field} getter or setter. The operands are the field, the receiver and, for a setter, the value.
     */
    static InsnList fieldAccess(Call call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        code.add(Bytecode.list(
                Bytecode.op(DUP),
                Bytecode.call(ReflectiveStatics.class, "fieldFor"),
                Bytecode.op(SWAP),
                loads.get(0),
                Bytecode.call(ReflectiveStatics.class, "receiverFor")));
        loads.stream().skip(1).forEach(code::add);
        code.add(Bytecode.copy(call.instruction()));
        return code;
    }

    /** The operands are the lookup, the class, the method's name and its type. */
    static InsnList methodLookup(Call call) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = call.spill(code, 0);
        code.add(Bytecode.list(
                loads.get(0),
                Bytecode.copy(loads.get(1)),
                Bytecode.call(ThreadMethods.class, "declarerOf"),
                loads.get(1),
                loads.get(2)));
        code.add(call.followedBy(Bytecode.call(ReflectiveBridges.class, "handleFor")));
        return code;
    }

    /** Replaces the call within the code that adapts it, whose local variables remain intact. */
    static InsnList instead(Call call, BiFunction<MethodInsnNode, Integer, InsnList> generator) {
        InsnList code = call.code();
        int firstLocal = call.method().maxLocals;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof VarInsnNode variable) {
                firstLocal = Math.max(firstLocal, variable.var + 1);
            } else if (instruction instanceof MethodInsnNode inner
                    && inner.owner.equals(call.instruction().owner)
                    && inner.name.equals(call.name())) {
                code.insert(inner, generator.apply(call.instruction(), firstLocal));
                code.remove(inner);
            }
        }
        return code;
    }

    static InsnList className(Call call) {
        InsnList code = call.followedBy(Bytecode.call(Texts.class, "stableName"));
        code.insert(Bytecode.op(DUP));
        return code;
    }

    /** Replaces a virtual call of {@code toString} whose result may reveal the machine. */
    static @Nullable InsnList text(Call call) {
        Class<?> host = call.host();
        boolean mayBeComputed = call.instruction().getOpcode() == INVOKEINTERFACE
                || (host != null && (!Modifier.isFinal(host.getModifiers()) || Texts.isComputed(host)));
        return mayBeComputed ? Bytecode.list(Bytecode.call(Texts.class, "of")) : null;
    }

    /** Computes the result of a JDK method that an override calls. */
    static @Nullable InsnList inherited(Call call, Class<?> helper, Predicate<Class<?>> isComputed) {
        Class<?> host = call.host();
        // the rewriter adds hashCode to guest classes that extend Object directly
        boolean isAdded = host == Object.class && call.name().equals("hashCode");
        return host == null || isAdded || !isComputed.test(host)
                ? null
                : Bytecode.list(new LdcInsnNode(Type.getType(host)), Bytecode.call(helper, "inherited"));
    }
}
