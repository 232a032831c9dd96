package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import dev.lockstep.threads.jdk.Clocks;
import dev.lockstep.threads.jdk.CurrentTime;
import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.jdk.StandardStreams;
import dev.lockstep.threads.jdk.Texts;
import dev.lockstep.threads.jdk.XmlReferences;
import dev.lockstep.threads.management.PlatformBeans;
import dev.lockstep.threads.reflection.MemberOrder;
import dev.lockstep.threads.reflection.ThreadMethods;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Keeps the machine's clock and real identity hashes out of one JDK call, mostly by converting an argument before it or correcting the
 * result after it. This applies whether or not the call has a substitute.
 */
final class CallFilters {
    private static final Type OBJECT = Type.getType(Object.class);
    private static final Type OBJECTS = Type.getType(Object[].class);
    private static final String CLASS = "java/lang/Class";
    private static final String STRING = "java/lang/String";
    private static final String ARRAYS = "java/util/Arrays";
    private static final String OBJECTS_CLASS = "java/util/Objects";
    private static final String PRINT_STREAM = "java/io/PrintStream";
    private static final String PRINT_WRITER = "java/io/PrintWriter";
    private static final String MESSAGE_FORMAT = "java/text/MessageFormat";
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";
    private static final String RESOLVE_ENTITY = "(Ljava/lang/String;Ljava/lang/String;)Lorg/xml/sax/InputSource;";
    private static final String JAR_WITH_MANIFEST = "(Ljava/io/OutputStream;Ljava/util/jar/Manifest;)V";

    private final MethodNode method;
    private final MethodInsnNode call;
    private final @Nullable InsnList replacement;
    private final ClassPath path;

    /** @param replacement the code that replaces the call so far, or null */
    CallFilters(MethodNode method, MethodInsnNode call, @Nullable InsnList replacement, ClassPath path) {
        this.method = method;
        this.call = call;
        this.replacement = replacement;
        this.path = path;
    }

    /** Corrects what the JDK passes to a guest's method: a log record, or the system id of an XML entity. */
    static void filterParameters(MethodNode method) {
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

    /** Returns the code that replaces the call, or null to leave it unchanged. */
    @Nullable
    InsnList apply() {
        InsnList filtered = switch (call.name) {
            case "<init>" -> construction();
            case "toString" -> text();
            case "hashCode" -> isSuperCall("()I") ? inherited(IdentityHashes.class, IdentityHashes::isComputed) : null;
            case "append", "insert" ->
                call.owner.equals("java/lang/StringBuilder") || call.owner.equals("java/lang/StringBuffer")
                        ? printable()
                        : null;
            case "valueOf" -> call.owner.equals(STRING) ? printable() : null;
            case "print", "println" -> isOf(PRINT_STREAM, PRINT_WRITER) ? printable() : null;
            case "format", "formatted", "printf" -> formatting();
            case "deepToString", "deepHashCode" ->
                call.owner.equals(ARRAYS) ? converting(OBJECTS, Texts.class, "deepArguments") : null;
            case "toIdentityString" ->
                call.owner.equals(OBJECTS_CLASS) ? Bytecode.list(Bytecode.call(Texts.class, "identity")) : null;
            case "getName", "getSimpleName", "getTypeName", "getCanonicalName", "getPackageName", "toGenericString" ->
                call.owner.equals(CLASS) ? className() : null;
            case "now", "dateNow" -> now();
            case "getInstance", "getDateInstance", "getTimeInstance", "getDateTimeInstance" ->
                call.desc.endsWith(")Ljava/text/DateFormat;") && isJdks()
                        ? then(Bytecode.op(DUP), Bytecode.call(CurrentTime.class, "stampFormat"))
                        : null;
            case "putNextEntry" ->
                isOf("java/util/zip/ZipOutputStream")
                        ? converting(Type.getObjectType("java/util/zip/ZipEntry"), CurrentTime.class, "stamped")
                        : null;
            default -> reflection();
        };
        return filtered == null ? replacement : filtered;
    }

    private @Nullable InsnList reflection() {
        return switch (call.name) {
            case "getMethods", "getDeclaredMethods", "getConstructors", "getDeclaredConstructors" ->
                call.owner.equals(CLASS) ? then(Bytecode.op(DUP), Bytecode.call(MemberOrder.class, "shuffle")) : null;
            case "get" ->
                call.owner.equals("java/lang/reflect/Field")
                        ? then(Bytecode.call(StandardStreams.class, "ofProcess"))
                        : null;
            case "findStaticGetter", "unreflectGetter" ->
                call.owner.equals(LOOKUP) ? then(Bytecode.call(StandardStreams.class, "getterOfProcess")) : null;
            case "findStatic", "findVirtual" -> call.owner.equals(LOOKUP) ? methodLookup() : null;
            case "findConstructor", "unreflect", "unreflectConstructor" ->
                call.owner.equals(LOOKUP) ? then(Bytecode.call(ReflectiveBridges.class, "handleFor")) : null;
            case "invoke" ->
                call.owner.equals("java/lang/reflect/Method") ? instead(ReflectiveBridges::invocation) : null;
            case "newInstance" ->
                switch (call.owner) {
                    case CLASS -> then(Bytecode.call(ReflectiveBridges.class, "renewed"));
                    case "java/lang/reflect/Constructor" -> instead(ReflectiveBridges::instantiation);
                    default -> null;
                };
            default -> null;
        };
    }

    /** The operands are the lookup, the class, the method's name and its type. */
    private InsnList methodLookup() {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
        code.add(Bytecode.list(
                loads.get(0),
                Bytecode.copy(loads.get(1)),
                Bytecode.call(ThreadMethods.class, "declarerOf"),
                loads.get(1),
                loads.get(2)));
        code.add(then(Bytecode.call(ReflectiveBridges.class, "handleFor")));
        return code;
    }

    private @Nullable InsnList construction() {
        boolean hasNoArguments = call.desc.equals("()V");
        return switch (call.owner) {
            case "java/lang/AssertionError" -> printable();
            case "java/text/SimpleDateFormat" -> stamping("stampFormat");
            case "java/util/logging/LogRecord" -> stamping("stampLogRecord");
            case "java/net/HttpCookie" -> stamping("stampCookie");
            case "javax/management/Notification",
                    "javax/management/MBeanServerNotification",
                    "javax/management/remote/JMXConnectionNotification" ->
                call.desc.contains("JJ") ? null : stamping("stampNotification");
            case "javax/management/MBeanServerDelegate" -> stamping(PlatformBeans.class, "stampServerId");
            case "java/rmi/server/UID" -> hasNoArguments ? stamping("stampUid") : null;
            case "java/rmi/server/ObjID" -> hasNoArguments ? stamping("stampObjId") : null;
            case "java/rmi/dgc/VMID" -> stamping("stampVmid");
            case "java/util/jar/JarOutputStream" -> call.desc.equals(JAR_WITH_MANIFEST) ? jarWithManifest() : null;
            default -> null;
        };
    }

    /** Passes the new object to a method of {@link CurrentTime}. */
    private InsnList stamping(String name) {
        return stamping(CurrentTime.class, name);
    }

    private InsnList stamping(Class<?> owner, String name) {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
        code.add(Bytecode.op(DUP));
        loads.forEach(code::add);
        code.add(then(Bytecode.call(owner, name)));
        return code;
    }

    private InsnList jarWithManifest() {
        InsnList code = new InsnList();
        List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
        code.add(Bytecode.list(
                Bytecode.op(DUP),
                loads.get(0),
                new MethodInsnNode(INVOKESPECIAL, call.owner, call.name, "(Ljava/io/OutputStream;)V"),
                loads.get(1),
                Bytecode.call(CurrentTime.class, "writeManifest")));
        return code;
    }

    /** Calls the overload that takes a clock. */
    private @Nullable InsnList now() {
        boolean hasZone = call.desc.startsWith("(Ljava/time/ZoneId;)");
        if (replacement != null || !(hasZone || call.desc.startsWith("()"))) {
            return null;
        }
        Class<?> declarer = path.inheritedFrom(call.owner, call.name, call.desc);
        if (declarer == null || !declarer.getName().startsWith("java.time.")) {
            return null;
        }
        return Bytecode.list(
                hasZone
                        ? new MethodInsnNode(
                                INVOKESTATIC,
                                Type.getInternalName(Clocks.class),
                                "system",
                                "(Ljava/time/ZoneId;)Ljava/time/Clock;")
                        : Bytecode.call(Clocks.class, "systemDefaultZone"),
                new MethodInsnNode(
                        call.getOpcode(),
                        call.owner,
                        call.name,
                        "(Ljava/time/Clock;)" + Type.getReturnType(call.desc),
                        call.itf));
    }

    private @Nullable InsnList text() {
        if (call.getOpcode() == INVOKESTATIC) {
            return call.owner.equals(ARRAYS)
                    ? converting(OBJECTS, Texts.class, "arguments")
                    : call.owner.equals(OBJECTS_CLASS) ? printable() : null;
        }
        if (isSuperCall("()Ljava/lang/String;")) {
            return inherited(Texts.class, Texts::isComputed);
        }
        if (call.owner.equals(CLASS)) {
            return className();
        }
        if (replacement != null || !call.desc.equals("()Ljava/lang/String;") || call.getOpcode() == INVOKESPECIAL) {
            return null;
        }
        Class<?> host = path.inheritedFrom(call.owner, call.name, call.desc);
        boolean mayBeComputed = call.getOpcode() == INVOKEINTERFACE
                || (host != null && (!Modifier.isFinal(host.getModifiers()) || Texts.isComputed(host)));
        return mayBeComputed ? Bytecode.list(Bytecode.call(Texts.class, "of")) : null;
    }

    private boolean isSuperCall(String descriptor) {
        return call.getOpcode() == INVOKESPECIAL && replacement == null && call.desc.equals(descriptor);
    }

    /** Computes the result of a JDK method that an override calls. */
    private @Nullable InsnList inherited(Class<?> helper, Predicate<Class<?>> isComputed) {
        Class<?> host = path.inheritedFrom(call.owner, call.name, call.desc);
        // the rewriter adds hashCode to guest classes that extend Object directly
        boolean isAdded = host == Object.class && call.name.equals("hashCode");
        return host == null || isAdded || !isComputed.test(host)
                ? null
                : Bytecode.list(new LdcInsnNode(Type.getType(host)), Bytecode.call(helper, "inherited"));
    }

    private InsnList className() {
        InsnList code = then(Bytecode.call(Texts.class, "stableName"));
        code.insert(Bytecode.op(DUP));
        return code;
    }

    private @Nullable InsnList formatting() {
        if (call.desc.contains(OBJECTS.getDescriptor())) {
            return isOf(STRING, PRINT_STREAM, PRINT_WRITER, "java/util/Formatter", MESSAGE_FORMAT)
                    ? converting(OBJECTS, Texts.class, "arguments")
                    : null;
        }
        return isOf(MESSAGE_FORMAT) ? converting(OBJECT, Texts.class, "argumentsIfArray") : null;
    }

    private @Nullable InsnList printable() {
        return converting(OBJECT, Texts.class, "printable");
    }

    /** Passes the argument of the given type through a method. Returns null if there is no such argument. */
    private @Nullable InsnList converting(Type parameter, Class<?> owner, String name) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        int index = Arrays.asList(arguments).indexOf(parameter);
        if (index < 0) {
            return null;
        }
        InsnList code = new InsnList();
        List<VarInsnNode> loads =
                Bytecode.spill(method, code, Arrays.copyOfRange(arguments, index + 1, arguments.length));
        code.add(Bytecode.call(owner, name));
        loads.forEach(code::add);
        code.add(then());
        return code;
    }

    /** Returns the call or its replacement, followed by the given instructions. */
    private InsnList then(AbstractInsnNode... instructions) {
        InsnList code = replacement == null ? Bytecode.list(Bytecode.copy(call)) : replacement;
        code.add(Bytecode.list(instructions));
        return code;
    }

    /** Replaces the call within the code that adapts it, whose local variables remain intact. */
    private InsnList instead(BiFunction<MethodInsnNode, Integer, InsnList> generator) {
        InsnList code = then();
        int firstLocal = method.maxLocals;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof VarInsnNode variable) {
                firstLocal = Math.max(firstLocal, variable.var + 1);
            } else if (instruction instanceof MethodInsnNode inner
                    && inner.owner.equals(call.owner)
                    && inner.name.equals(call.name)) {
                code.insert(inner, generator.apply(call, firstLocal));
                code.remove(inner);
            }
        }
        return code;
    }

    /** Returns whether the call reaches a JDK method of one of the classes. */
    private boolean isOf(String... owners) {
        return Arrays.stream(owners).anyMatch(owner -> path.isSubtype(call.owner, owner)) && isJdks();
    }

    private boolean isJdks() {
        return path.inheritedFrom(call.owner, call.name, call.desc) != null;
    }
}
