package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.substitution.JdkCopies;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which classes a guest shares with the host, which JDK classes are copied and rewritten for it, and how the
 * copies are named.
 */
public final class ClassNames {
    public static final String OBJECT = "java/lang/Object";
    public static final String COPY_PREFIX = CallSites.COPY_PREFIX.replace('.', '/');

    /**
     * Classes whose copy replaces the original type. Atomics, exceptions and the interfaces that other JDK classes use
     * are not copied.
     */
    private static final Pattern RENAMED = Pattern.compile(
            "java/util/(concurrent/(?!atomic/|TimeUnit|Callable$|Executor$|ConcurrentMap$|\\w+Exception$).*"
                    + "|Timer.*|TaskQueue|\\w*EnumSet.*|EnumMap.*|Collections\\$Synchronized.*)|java/io/Piped\\w+");

    /**
     * Classes whose copy extends the original, so that it can be passed to the JDK. The copies order their entries by
     * deterministic hashes.
     */
    private static final Set<String> SUBCLASSED = Set.of(
            "java/util/HashMap",
            "java/util/HashSet",
            "java/util/Hashtable",
            "java/util/IdentityHashMap",
            "java/util/WeakHashMap");

    /** The classes that implement those hash tables, including nested classes. */
    private static final Pattern HASH_TABLES = Pattern.compile("java/util/(\\w*HashMap|HashSet|Hashtable)(\\$.*)?");

    /** Copies whose static fields hold threads or counters. */
    private static final Pattern STATEFUL =
            Pattern.compile(".*/(ForkJoinPool|ForkJoinWorkerThread|CompletableFuture|Executors|Timer)(\\$.*)?");

    /** The classes of {@code Set.of} and {@code Map.of}, whose copies take their order from the incarnation. */
    private static final Pattern IMMUTABLE = Pattern.compile(
            "java/util/(CollSer|ImmutableCollections\\$(Set12|SetN|Map1|MapN|AbstractImmutable(Collection|Set|Map))(\\$.*)?)");

    private ClassNames() {}

    /**
     * Returns whether the name is a Lockstep class that guests share with the host. Classes in or below a package named
     * {@code guest} are guest code instead, and may use no library.
     */
    static boolean isLockstep(String name) {
        return name.startsWith("dev/lockstep/")
                && !name.contains("/guest/")
                && !name.startsWith("dev/lockstep/threads/jdk/rewritten/");
    }

    public static boolean isCopy(String name) {
        return name.startsWith(COPY_PREFIX);
    }

    static String originalOf(String name) {
        return isCopy(name) ? name.substring(COPY_PREFIX.length()) : name;
    }

    static boolean isRenamed(String name) {
        return !name.startsWith("java/lang/") && RENAMED.matcher(name).matches();
    }

    static boolean isImmutable(String name) {
        return (name.startsWith("java/util/Imm") || name.startsWith("java/util/CollS"))
                && IMMUTABLE.matcher(name).matches();
    }

    public static boolean isSubclassed(String name) {
        return SUBCLASSED.contains(name);
    }

    static boolean isPartOfHashTable(String name) {
        return HASH_TABLES.matcher(name).matches();
    }

    /** Returns whether this is a node, view or iterator of a hash table that guests create as a copy. */
    public static boolean isNestedInHashTable(String name) {
        int nested = name.indexOf('$');
        return nested > 0 && isSubclassed(name.substring(0, nested));
    }

    static boolean isStatefulCopy(String name) {
        return STATEFUL.matcher(name).matches() || JdkCopies.contain(originalOf(name));
    }

    public static String staticsOf(String name) {
        return name + CallSites.STATICS_SUFFIX;
    }
}
