package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.H_INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.H_INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.lockstep.threads.files.FileNames;
import dev.lockstep.threads.files.NodeUrls;
import dev.lockstep.threads.jdk.CurrentTime;
import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.jdk.Logging;
import dev.lockstep.threads.jdk.StandardStreams;
import dev.lockstep.threads.jdk.XmlReferences;
import dev.lockstep.threads.reflection.EnumConstants;
import dev.lockstep.threads.scheduler.CallSites;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Redirects the calls in one class to their substitutes, and rejects calls that cannot be simulated. */
final class CallRewriter {
    private static final String RESOLVE_ENTITY = "(Ljava/lang/String;Ljava/lang/String;)Lorg/xml/sax/InputSource;";

    private static final ClassValue<Set<String>> METHOD_NAMES = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return Arrays.stream(type.getDeclaredMethods()).map(Method::getName).collect(Collectors.toSet());
        }
    };

    private final ClassNode type;
    private final ClassPath path;

    CallRewriter(ClassNode type, ClassPath path) {
        this.type = type;
        this.path = path;
    }

    void rewrite(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            InsnList replacement = null;
            if (instruction instanceof MethodInsnNode call) {
                replacement = replacementOf(method, call);
            } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
                replacement = replacementOf(method, dynamic);
            } else if (instruction instanceof TypeInsnNode creation && creation.getOpcode() == NEW) {
                creation.desc = path.substitutions().subclassFor(creation.desc);
            } else if (instruction instanceof FieldInsnNode field && field.owner.equals("java/lang/System")) {
                replacement = standardStream(field.name);
            } else if (FileNames.IS_WINDOWS_HOST
                    && instruction instanceof FieldInsnNode field
                    && field.owner.equals("java/io/File")) {
                replacement = Bytecode.list(new LdcInsnNode(FileNames.separator(field.name)));
            }
            if (replacement != null) {
                method.instructions.insertBefore(instruction, replacement);
                method.instructions.remove(instruction);
            }
        }
        filterParameters(method);
    }

    /** Corrects what the JDK passes to a guest's method: a log record, or the system id of an XML entity. */
    private static void filterParameters(MethodNode method) {
        if (method.desc.startsWith("(Ljava/util/logging/LogRecord;)") && !Modifier.isStatic(method.access)) {
            method.instructions.insert(
                    Bytecode.list(new VarInsnNode(ALOAD, 1), Bytecode.call(CurrentTime.class, "stampLogRecord")));
        } else if (method.name.equals("resolveEntity")
                && method.desc.equals(RESOLVE_ENTITY)
                && !Modifier.isStatic(method.access)) {
            method.instructions.insert(Bytecode.list(
                    new VarInsnNode(ALOAD, 2),
                    Bytecode.call(XmlReferences.class, "ofNode"),
                    new VarInsnNode(ASTORE, 2)));
        }
    }

    private @Nullable InsnList standardStream(String name) {
        if (!name.equals("in")) {
            return Bytecode.list(Bytecode.call(Logging.class, name));
        }
        return Bytecode.list(Bytecode.call(StandardStreams.class, name));
    }

    /** Returns the code that replaces a call, or null to leave the call unchanged. */
    private @Nullable InsnList replacementOf(MethodNode method, MethodInsnNode call) {
        Class<?> host = path.inheritedFrom(call.owner, call.name, call.desc);
        Class<?> declarer = host;
        while (declarer != null && ClassNames.isLockstep(Type.getInternalName(declarer))) {
            declarer = call.name.equals("<init>") || overrides(declarer, call) ? null : declarer.getSuperclass();
        }
        Call resolved = new Call(method, call, host, declarer == null ? "" : Type.getInternalName(declarer), null);
        InsnList code = substitution(call);
        if (code == null && declarer != null) {
            code = adaptation(resolved, declarer);
        }
        return CallTable.filtered(resolved.replacedBy(code));
    }

    private @Nullable InsnList substitution(MethodInsnNode call) {
        InsnList substituted = call.name.equals("<init>") ? construction(call) : redirection(call);
        if (substituted != null) {
            return substituted;
        }
        if (path.readsEnumFromProxy(call)) {
            return Bytecode.list(
                    Bytecode.copy(call),
                    Bytecode.call(EnumConstants.class, "current"),
                    new TypeInsnNode(CHECKCAST, Type.getReturnType(call.desc).getInternalName()));
        }
        return null;
    }

    /** Adapts, rejects or checks a JDK call that has no substitute. */
    private @Nullable InsnList adaptation(Call resolved, Class<?> declarer) {
        MethodInsnNode call = resolved.instruction();
        String owner = resolved.jdkClass();
        if (owner.startsWith("javax/xml/") || owner.startsWith("org/xml/") || owner.startsWith("org/w3c/")) {
            // only a JVM whose guests use XML pays for the detour of its URLs
            NodeUrls.coverXml();
        }
        InsnList adapted = CallTable.adapted(resolved);
        String rejection = adapted == null ? rejectionOf(owner, call) : null;
        if (adapted == null && rejection == null) {
            return InternalCalls.checked(type.name, declarer, call);
        }
        return rejection == null ? adapted : rejected(owner, call, rejection);
    }

    /** The hook always throws. The call remains only to keep the operand stack valid. */
    private InsnList rejected(String owner, MethodInsnNode call, String rejection) {
        Refusal refusal = RejectedCalls.refusalOf(owner, call.name, call.desc);
        InsnList code = Bytecode.list(
                new LdcInsnNode(rejection),
                Bytecode.call(Hooks.class, refusal == null ? "reject" : "refuse"),
                Bytecode.copy(call));
        if (refusal != null) {
            code.insert(new LdcInsnNode(refusal.name()));
        }
        return code;
    }

    private static boolean overrides(Class<?> substitute, MethodInsnNode call) {
        return METHOD_NAMES.get(substitute).contains(call.name);
    }

    private @Nullable String rejectionOf(String owner, MethodInsnNode call) {
        if (ClassNames.isSubclassed(owner) && call.name.equals("<init>")) {
            return null;
        }
        String rejection = RejectedCalls.describe(owner, call.name, call.desc);
        boolean isDeclaredByJdk = owner.equals(call.owner)
                && !owner.equals(ClassNames.OBJECT)
                && !owner.equals("java/lang/invoke/VarHandle")
                && !owner.equals("java/lang/invoke/MethodHandle");
        if (rejection == null
                && isDeclaredByJdk
                && (call.desc.contains("L" + ClassNames.COPY_PREFIX) || call.desc.contains("Ldev/lockstep/threads/"))) {
            return RejectedCalls.phrase(
                    "passes a thread, lock, future or file to the JDK",
                    owner,
                    call.name,
                    "call an overload without it, or turn off the feature");
        }
        return rejection;
    }

    private @Nullable InsnList construction(MethodInsnNode call) {
        String subclass = path.substitutions().subclassFor(call.owner);
        // a copy that extends its original calls the real constructor
        return subclass.equals(call.owner) || subclass.equals(type.name)
                ? null
                : Bytecode.list(new MethodInsnNode(INVOKESPECIAL, subclass, call.name, call.desc));
    }

    private @Nullable InsnList redirection(MethodInsnNode call) {
        boolean isStatic = call.getOpcode() == INVOKESTATIC;
        boolean isSuperCall = call.getOpcode() == INVOKESPECIAL;
        if (isSuperCall && call.name.equals("hashCode") && call.desc.equals("()I")) {
            return superHashCode(call);
        }
        Substitutions.Redirect redirect = path.substitutions()
                .redirectFor(
                        call.name,
                        call.desc,
                        isStatic,
                        owner -> call.owner.equals(owner)
                                || (path.isSubtype(call.owner, owner) && inherits(call, owner)));
        if (redirect == null || (isSuperCall && redirect.delegates())) {
            return null;
        }
        String descriptor = redirect.descriptor();
        InsnList code = Bytecode.list(new MethodInsnNode(
                INVOKESTATIC, Type.getInternalName(redirect.target().getDeclaringClass()), call.name, descriptor));
        Type expected = Type.getReturnType(call.desc);
        if (!expected.equals(Type.getReturnType(descriptor))) {
            code.add(new TypeInsnNode(CHECKCAST, expected.getInternalName()));
        }
        return code;
    }

    /**
     * Returns whether the call resolves to {@code owner}'s method. Static interface methods are not inherited, and a
     * guest's override is not redirected.
     */
    private boolean inherits(MethodInsnNode call, String owner) {
        Class<?> declarer = path.inheritedFrom(call.owner, call.name, call.desc);
        Class<?> replaced = path.hostClass(owner);
        if (call.getOpcode() == INVOKESTATIC) {
            return declarer != null
                    && replaced != null
                    && !replaced.isInterface()
                    && !declaresStatic(declarer, replaced, call);
        }
        return declarer != null || (call.getOpcode() == INVOKEINTERFACE && owner.equals(ClassNames.OBJECT));
    }

    /** Returns whether a subclass hides the static method, as {@code ZoneOffset.of} does. */
    private static boolean declaresStatic(Class<?> subclass, Class<?> replaced, MethodInsnNode call) {
        return subclass != replaced && overrides(subclass, call);
    }

    private @Nullable InsnList superHashCode(MethodInsnNode call) {
        Class<?> inherited = path.inheritedFrom(call.owner, call.name, call.desc);
        try {
            boolean isIdentity =
                    inherited != null && inherited.getMethod("hashCode").getDeclaringClass() == Object.class;
            // the rewriter adds hashCode to guest classes that extend Object directly
            boolean isAdded = inherited == Object.class && !call.owner.equals(ClassNames.OBJECT);
            return isIdentity && !isAdded
                    ? Bytecode.list(Bytecode.call(IdentityHashes.class, "identityHashCode"))
                    : null;
        } catch (NoSuchMethodException ofInterface) {
            return null;
        }
    }

    private @Nullable InsnList replacementOf(MethodNode method, InvokeDynamicInsnNode dynamic) {
        if (dynamic.bsm.getOwner().equals("java/lang/runtime/ObjectMethods") && dynamic.name.equals("hashCode")) {
            return recordHash(dynamic);
        }
        if (dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && dynamic.bsmArgs[1] instanceof Handle target) {
            MethodNode bridge = bridgeTo(target, Type.getArgumentTypes(dynamic.desc));
            if (bridge != null) {
                type.methods.add(bridge);
                dynamic.bsmArgs[1] = new Handle(
                        H_INVOKESTATIC, type.name, bridge.name, bridge.desc, (type.access & ACC_INTERFACE) != 0);
            }
        }
        return DynamicTexts.replacementOf(method, dynamic);
    }

    /**
     * Generates the JDK's record hash formula with deterministic component hashes. The operand stack holds the record
     * and the running hash.
     */
    private static InsnList recordHash(InvokeDynamicInsnNode dynamic) {
        InsnList code = Bytecode.list(Bytecode.op(ICONST_0));
        for (int i = 2; i < dynamic.bsmArgs.length; i++) {
            Handle getter = (Handle) dynamic.bsmArgs[i];
            code.add(Bytecode.list(
                    new LdcInsnNode(31),
                    Bytecode.op(Opcodes.IMUL),
                    Bytecode.op(SWAP),
                    Bytecode.op(DUP_X1),
                    new FieldInsnNode(GETFIELD, getter.getOwner(), getter.getName(), getter.getDesc()),
                    hashOf(getter.getDesc()),
                    Bytecode.op(Opcodes.IADD)));
        }
        code.add(Bytecode.list(Bytecode.op(SWAP), Bytecode.op(POP)));
        return code;
    }

    private static MethodInsnNode hashOf(String descriptor) {
        if (descriptor.length() > 1) {
            return Bytecode.call(IdentityHashes.class, "orZero");
        }
        Class<?> wrapper = MethodType.fromMethodDescriptorString("()" + descriptor, null)
                .wrap()
                .returnType();
        return new MethodInsnNode(INVOKESTATIC, Type.getInternalName(wrapper), "hashCode", "(" + descriptor + ")I");
    }

    /**
     * Returns a bridge method that calls the target of a method reference, so that the call is rewritten like any
     * other. Returns null if the call needs no rewriting.
     */
    private @Nullable MethodNode bridgeTo(Handle target, Type[] captured) {
        int opcode = switch (target.getTag()) {
            case H_INVOKESTATIC -> INVOKESTATIC;
            case H_INVOKEVIRTUAL -> INVOKEVIRTUAL;
            case H_INVOKEINTERFACE -> INVOKEINTERFACE;
            default -> INVOKESPECIAL;
        };
        MethodInsnNode call =
                new MethodInsnNode(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
        if (target.getTag() == H_INVOKESPECIAL || !needsRewriting(call)) {
            return null;
        }
        return bridgeTo(call, CallSites.BRIDGE + type.methods.size(), captured);
    }

    private boolean needsRewriting(MethodInsnNode call) {
        return replacementOf(new MethodNode(), call) != null
                || (!ClassNames.isCopy(type.name)
                        && (MonitorRewriter.mayWait(call, path) || IdentityRewriter.loadsClass(call)));
    }

    /** Returns a public static method that makes the call, which is not rewritten yet. Returns null if the call needs no rewriting. */
    @Nullable
    MethodNode publicBridgeTo(MethodInsnNode call) {
        if (!needsRewriting(call)) {
            return null;
        }
        MethodNode bridge = bridgeTo(call, CallSites.BRIDGE);
        bridge.access = ACC_PUBLIC | ACC_STATIC | ACC_SYNTHETIC;
        return bridge;
    }

    static MethodNode bridgeTo(MethodInsnNode call, String name, Type... captured) {
        int opcode = call.getOpcode();
        boolean isConstructor = call.name.equals("<init>");
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
        if (opcode != INVOKESTATIC && !isConstructor) {
            parameters.add(0, captured.length > 0 ? captured[0] : Type.getObjectType(call.owner));
        }
        Type result = isConstructor ? Type.getObjectType(call.owner) : Type.getReturnType(call.desc);
        MethodNode bridge = new MethodNode(
                ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
                name,
                Type.getMethodDescriptor(result, parameters.toArray(Type[]::new)),
                null,
                null);
        if (isConstructor) {
            bridge.instructions.add(Bytecode.list(new TypeInsnNode(NEW, call.owner), Bytecode.op(DUP)));
        }
        for (Type parameter : parameters) {
            bridge.instructions.add(new VarInsnNode(parameter.getOpcode(ILOAD), bridge.maxLocals));
            bridge.maxLocals += parameter.getSize();
        }
        bridge.instructions.add(Bytecode.list(call, Bytecode.op(result.getOpcode(IRETURN))));
        return bridge;
    }
}
