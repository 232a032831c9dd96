package dev.lockstep.probe;

/** A source of nondeterminism through which the machine or the JVM can affect a run. */
public enum Leak {
    /** The time of day, which differs in every run. */
    WALL_CLOCK(
            "the system clock",
            "pass services.clock(). If the library accepts no Clock, there is no external fix: keep timestamps out"
                    + " of messages, and make its intervals so long or so short that the outcome is always the same"),
    /** Elapsed real time, as measured by {@code System.nanoTime}. */
    NANO_TIME(
            "elapsed wall-clock time",
            "pass services.nanoTime(). A library that calls System.nanoTime directly does not see virtual time, so its"
                    + " timeouts fire unpredictably: set them longer than any run, and schedule delays on the executor"),
    /** Identity hash codes, which differ between JVMs. */
    IDENTITY_HASH(
            "identity hash codes",
            "override hashCode if you own the class. For a library class, sort by a stable key such as the node id"),
    /** The iteration order of a hash table whose keys use identity hash codes. */
    HASH_ORDER(
            "hash table iteration order",
            "override hashCode in the key class if you own it, as is common for a library's endpoints. Enum keys"
                    + " require an EnumMap or a patch to the library"),
    /** The iteration order of {@code Set.of} and {@code Map.of}, which is randomized at each JVM start. */
    SALTED_ORDER(
            "Set.of or Map.of iteration order",
            "pass a LinkedHashSet or a TreeMap instead. Collections that the library creates internally require a patch"),
    /** Random numbers that are not derived from the seed. */
    CHANCE(
            "unseeded randomness",
            "pass services.random(). If the library accepts no Random, look for a setting that disables the"
                    + " randomization or makes it constant"),
    /** Work on threads that the simulator does not control. */
    THREAD(
            "an unmanaged thread",
            "pass services.executor(). If the library accepts no executor, disable its background work, such as"
                    + " metrics and timers, which reaches the node at a different time in each run"),
    /** Streams that are processed on several threads. */
    PARALLEL_STREAM(
            "a parallel stream",
            "harmless if no result depends on the processing order. It cannot be disabled externally, only limited to"
                    + " one thread: -Djava.util.concurrent.ForkJoinPool.common.parallelism=0"),
    /** Blocking in real time, during which virtual time does not advance. */
    WAITING(
            "a blocking call",
            "use the asynchronous variant that returns a future. A callback that blocks never resumes, because no"
                    + " other event runs in the meantime"),
    /** Static state, which all nodes share and which survives crashes and runs. */
    STATIC_STATE(
            "state in a static field",
            "all nodes and successive runs share one JVM: reset the field when a replica is created, or"
                    + " run with --parallel 1 and one seed for each JVM"),
    /** Machine and user settings, such as the locale, time zone and number of cores. */
    MACHINE(
            "system settings",
            "start each JVM with the same -Duser.language, -Duser.timezone, -Dfile.encoding and"
                    + " -XX:ActiveProcessorCount");

    private final String cause;
    private final String remedy;

    Leak(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Returns a short description of the source. */
    public String cause() {
        return cause;
    }

    /** Returns how to fix it, and a workaround if no fix is possible. */
    public String remedy() {
        return remedy;
    }
}
