package dev.lockstep.probe;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JDK methods that are suspicious regardless of their arguments. */
final class SuspiciousCalls {

    private static final Pattern STATE_CHANGE = Pattern.compile(
            "(?:put|add|remove|offer|poll|push|pop|set|getAnd|compute|merge|clear|accumulate|update|increment|decrement"
                    + "|compareAndSet|reset).*");

    private record Rule(Leak leak, Predicate<String> descriptor) {}

    /** The rules, keyed by internal class name and method name. */
    private final Map<String, Rule> rules = new TreeMap<>();

    SuspiciousCalls() {
        Predicate<String> any = descriptor -> true;
        Predicate<String> withoutArguments = descriptor -> descriptor.startsWith("()");
        Predicate<String> withoutExecutor = descriptor -> !descriptor.contains("Executor");
        Predicate<String> withoutLocale = descriptor -> !descriptor.contains("Ljava/util/Locale;");
        Predicate<String> withoutCharset = descriptor -> !descriptor.contains("harset") && !descriptor.contains("[C");

        add(Leak.WALL_CLOCK, any, "java/lang/System", "currentTimeMillis");
        for (String type : List.of(
                "Instant", "LocalDate", "LocalTime", "LocalDateTime", "ZonedDateTime", "OffsetDateTime", "Year")) {
            add(Leak.WALL_CLOCK, descriptor -> !descriptor.contains("Clock;"), "java/time/" + type, "now");
        }
        add(Leak.WALL_CLOCK, any, "java/time/Clock", "systemUTC", "systemDefaultZone", "system", "tickMillis");
        add(Leak.WALL_CLOCK, withoutArguments, "java/util/Date", "<init>");
        add(Leak.WALL_CLOCK, any, "java/util/Calendar", "getInstance");
        add(Leak.NANO_TIME, any, "java/lang/System", "nanoTime");
        add(Leak.IDENTITY_HASH, any, "java/lang/System", "identityHashCode");

        add(Leak.CHANCE, withoutArguments, "java/util/Random", "<init>");
        add(Leak.CHANCE, withoutArguments, "java/util/SplittableRandom", "<init>");
        add(Leak.CHANCE, any, "java/security/SecureRandom", "<init>", "getInstanceStrong", "getInstance");
        add(Leak.CHANCE, any, "java/util/concurrent/ThreadLocalRandom", "current");
        add(Leak.CHANCE, withoutArguments, "java/util/random/RandomGenerator", "getDefault");
        add(Leak.CHANCE, "(Ljava/util/List;)V"::equals, "java/util/Collections", "shuffle");
        add(Leak.CHANCE, any, "java/lang/Math", "random");
        add(Leak.CHANCE, any, "java/lang/StrictMath", "random");
        add(Leak.CHANCE, any, "java/util/UUID", "randomUUID");

        add(Leak.THREAD, withoutExecutor, "java/util/concurrent/CompletableFuture", "supplyAsync", "runAsync");
        add(Leak.THREAD, any, "java/util/concurrent/CompletableFuture", "orTimeout", "completeOnTimeout");
        add(Leak.THREAD, any, "java/util/concurrent/ForkJoinPool", "commonPool");
        add(
                Leak.THREAD,
                any,
                "java/util/concurrent/Executors",
                "newCachedThreadPool",
                "newFixedThreadPool",
                "newScheduledThreadPool",
                "newSingleThreadExecutor",
                "newSingleThreadScheduledExecutor",
                "newThreadPerTaskExecutor",
                "newVirtualThreadPerTaskExecutor",
                "newWorkStealingPool");
        for (String pool : List.of("ThreadPoolExecutor", "ScheduledThreadPoolExecutor", "ForkJoinPool")) {
            add(Leak.THREAD, any, "java/util/concurrent/" + pool, "<init>");
        }
        add(Leak.THREAD, any, "java/util/Timer", "<init>");
        add(Leak.THREAD, any, "java/lang/Thread", "startVirtualThread");
        for (String builder : List.of("", "$OfVirtual", "$OfPlatform")) {
            add(Leak.THREAD, any, "java/lang/Thread$Builder" + builder, "start");
        }
        add(Leak.THREAD, any, "java/util/stream/Gatherers", "mapConcurrent");
        add(Leak.WAITING, any, "java/lang/Thread", "sleep");
        add(Leak.WAITING, any, "java/util/concurrent/TimeUnit", "sleep");
        add(Leak.WAITING, any, "java/util/concurrent/CountDownLatch", "await");
        add(Leak.WAITING, any, "java/util/concurrent/locks/LockSupport", "park", "parkNanos", "parkUntil");

        add(Leak.MACHINE, any, "java/lang/Runtime", "availableProcessors", "freeMemory", "totalMemory", "maxMemory");
        add(Leak.MACHINE, withoutArguments, "java/lang/String", "toLowerCase", "toUpperCase");
        add(Leak.MACHINE, withoutArguments, "java/lang/String", "getBytes");
        add(Leak.MACHINE, withoutLocale, "java/lang/String", "format", "formatted");
        add(
                Leak.MACHINE,
                descriptor -> descriptor.contains("[B") && withoutCharset.test(descriptor),
                "java/lang/String",
                "<init>");
        add(Leak.MACHINE, any, "java/util/Locale", "getDefault");
        add(Leak.MACHINE, any, "java/util/TimeZone", "getDefault");
        add(Leak.MACHINE, any, "java/time/ZoneId", "systemDefault");
        add(Leak.MACHINE, any, "java/nio/charset/Charset", "defaultCharset");
        add(Leak.MACHINE, any, "java/lang/System", "getenv");
        add(Leak.MACHINE, any, "java/net/InetAddress", "getLocalHost");
        add(Leak.MACHINE, any, "java/lang/ProcessHandle", "current");
    }

    private void add(Leak leak, Predicate<String> descriptor, String owner, String... methods) {
        for (String method : methods) {
            rules.put(owner + "." + method, new Rule(leak, descriptor));
        }
    }

    /**
     * Returns the kind of nondeterminism that a call introduces, or null if none is known. All names are in class file
     * format.
     */
    @Nullable
    Leak of(String owner, String method, String descriptor) {
        if (owner.startsWith("java/util/") && (method.equals("parallelStream") || method.equals("parallel"))) {
            return Leak.PARALLEL_STREAM;
        } else if (method.equals("wait") && (descriptor.equals("()V") || descriptor.equals("(J)V"))) {
            return Leak.WAITING;
        }
        Rule rule = rules.get(owner + "." + method);
        return rule != null && rule.descriptor.test(descriptor) ? rule.leak : null;
    }

    /** Guesses from its name whether a method mutates a collection, an atomic or a similar object. */
    static boolean changesState(String owner, String method) {
        return (owner.startsWith("java/util/") || owner.equals("java/lang/ThreadLocal"))
                && STATE_CHANGE.matcher(method).matches();
    }
}
