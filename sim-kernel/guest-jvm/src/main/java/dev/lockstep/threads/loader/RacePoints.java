package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_VOLATILE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import dev.lockstep.threads.scheduler.GuestThread;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Inserts race points into one method of a library: places other than lock acquisitions at which its thread may be
 * preempted. There is one before each operation on state that threads share without a lock, and one after each
 * operation that publishes state to other threads.
 */
final class RacePoints {
    /** Longer methods are generated code, which could outgrow the JVM's limit of 64 KB. */
    static final int MAX_INSTRUCTIONS = 6_000;

    private static final Predicate<String> THREAD_SAFE =
            cachedMatcher("java/lang/StringBuffer|java/util/(Vector|Stack|Hashtable"
                    + "|concurrent/(?!locks/|TimeUnit|ThreadLocalRandom|ThreadFactory|Callable|Flow|\\w+Exception).*)");

    private static final Predicate<String> COLLECTION_INTERFACES = cachedMatcher(
            "java/lang/Iterable|java/util/(Collection|List|Queue|Deque|Iterator|(Sorted|Navigable|Sequenced)?(Map|Set))");

    /** The methods of {@code VarHandle} and {@code Unsafe} that are atomic or ordered. */
    private static final Pattern ORDERED_ACCESS = Pattern.compile(
            "(weakC|c)ompareAnd.*|getAnd.*|putOrdered.*|(get|set|put).*(Volatile|Acquire|Release|Opaque)");

    private static final Predicate<String> PUBLISHING =
            cachedMatcher("(put|add|offer|push|set|lazySet|compute|merge|replace"
                    + "|compareAnd|weakCompareAnd|getAnd|complete|cancel|countDown|release|execute|submit|schedule).*"
                    + "|.*(AndGet|Async)|iterator");

    private static final String THREAD = Type.getInternalName(GuestThread.class);

    private final MethodNode method;
    private final InsnList code;
    private final ClassPath path;

    private RacePoints(MethodNode method, ClassPath path) {
        this.method = method;
        this.path = path;
        code = method.instructions;
    }

    /** Returns whether a class is under test. The JDK's classes and Lockstep's own are not. */
    static boolean appliesTo(ClassNode type) {
        return !ClassNames.isCopy(type.name) && !type.name.startsWith("dev/lockstep/");
    }

    static void insert(ClassNode type, MethodNode method, ClassPath path) {
        if (appliesTo(type) && !method.name.equals("<clinit>") && method.instructions.size() <= MAX_INSTRUCTIONS) {
            new RacePoints(method, path).insert();
        }
    }

    private void insert() {
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof FieldInsnNode access && isVolatile(path, access.owner, access.name)) {
                surround(access, access.getOpcode() == PUTFIELD || access.getOpcode() == PUTSTATIC);
            } else if (instruction instanceof MethodInsnNode call && !call.name.equals("<init>")) {
                String owner = jdkOwnerOf(call.owner, call);
                if (owner != null) {
                    insertAt(call, owner);
                }
            }
        }
    }

    private void insertAt(MethodInsnNode call, String owner) {
        boolean isJdk = owner.startsWith("java/");
        if (call.getOpcode() == INVOKESTATIC) {
            if ((owner.endsWith("/CompletableFuture") && call.name.endsWith("Async"))
                    || (owner.endsWith("LockSupport") && call.name.equals("unpark"))) {
                code.insert(call, point());
            }
        } else if ((isJdk && THREAD_SAFE.test(owner)) || isOrderedAccess(owner, call)) {
            surround(call, isPublishing(call));
        } else if (isJdk && COLLECTION_INTERFACES.test(owner) && !call.name.equals("hasNext")) {
            surroundIfThreadSafe(call);
        } else if ((owner.contains("concurrent/locks/") && call.name.startsWith("unlock"))
                || (owner.equals(THREAD) && (call.name.equals("start") || call.name.equals("interrupt")))) {
            code.insert(call, point());
        }
    }

    private void surround(AbstractInsnNode operation, boolean publishes) {
        code.insertBefore(operation, point());
        if (publishes) {
            code.insert(operation, point());
        }
    }

    /** Passes the receiver to the runtime, because only its class shows whether the collection is thread-safe. */
    private void surroundIfThreadSafe(MethodInsnNode call) {
        InsnList before = new InsnList();
        List<VarInsnNode> arguments = Bytecode.spill(method, before, Type.getArgumentTypes(call.desc));
        before.add(Bytecode.list(Bytecode.op(DUP), Bytecode.call(Hooks.class, "beforeCollectionCall")));
        arguments.forEach(before::add);
        code.insertBefore(call, before);
        if (isPublishing(call)) {
            code.insert(call, Bytecode.call(Hooks.class, "afterCollectionCall"));
        }
    }

    private static boolean isPublishing(MethodInsnNode call) {
        return PUBLISHING.test(call.name);
    }

    private static boolean isOrderedAccess(String owner, MethodInsnNode call) {
        return (owner.equals("java/lang/invoke/VarHandle") || owner.endsWith("/misc/Unsafe"))
                && ORDERED_ACCESS.matcher(call.name).matches();
    }

    /**
     * Returns the first class outside the library from which {@code owner} inherits the method, or null if the library
     * declares it.
     */
    private @Nullable String jdkOwnerOf(String owner, MethodInsnNode call) {
        ClassNode type = ClassNames.isCopy(owner) ? null : path.outline(owner);
        if (type == null) {
            return ClassNames.originalOf(owner);
        }
        return ClassPath.declares(type, call.name, call.desc) ? null : jdkOwnerOf(type.superName, call);
    }

    static boolean isVolatile(ClassPath path, String owner, String name) {
        ClassNode type = path.outline(owner);
        if (type == null) {
            return false;
        }
        for (FieldNode field : type.fields) {
            if (field.name.equals(name)) {
                return (field.access & ACC_VOLATILE) != 0;
            }
        }
        return isVolatile(path, type.superName, name);
    }

    /** Returns a test for names of the JDK, which recur at many call sites. */
    private static Predicate<String> cachedMatcher(String regex) {
        Function<String, Boolean> matches = Pattern.compile(regex).asMatchPredicate()::test;
        Map<String, Boolean> known = new ConcurrentHashMap<>();
        return name -> known.computeIfAbsent(name, matches);
    }

    private static MethodInsnNode point() {
        return Bytecode.call(Hooks.class, "racePoint");
    }
}
