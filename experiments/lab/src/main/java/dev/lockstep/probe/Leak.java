package dev.lockstep.probe;

/** A way in which the machine, or the JVM, can get into a run. */
public enum Leak {
    /** The time of day, which each run finds another one. */
    WALL_CLOCK(
            "the system clock",
            "pass services.clock(). If the library accepts no Clock, there is no external fix: keep timestamps out"
                    + " of messages, and make its intervals so long or so short that the outcome is always the same"),
    /** Time that passed while the machine computed. */
    NANO_TIME(
            "elapsed wall-clock time",
            "pass services.nanoTime(). A library that calls System.nanoTime directly does not see virtual time, so its"
                    + " timeouts fire unpredictably: set them longer than any run, and schedule delays on the executor"),
    /** Where an object lies, as far as hash codes tell. */
    IDENTITY_HASH(
            "identity hash codes",
            "override hashCode if you own the class. For a library class, sort by a stable key such as the node id"),
    /** The order of a hash table whose keys are told apart by where they lie. */
    HASH_ORDER(
            "hash table iteration order",
            "override hashCode in the key class if you own it, as is common for a library's endpoints. Enum keys"
                    + " require an EnumMap or a patch to the library"),
    /** The order of {@code Set.of} and {@code Map.of}, which each start of a JVM draws anew. */
    SALTED_ORDER(
            "Set.of or Map.of iteration order",
            "pass a LinkedHashSet or a TreeMap instead. Collections that the library creates internally require a patch"),
    /** Draws that no seed repeats. */
    CHANCE(
            "unseeded randomness",
            "pass services.random(). If the library accepts no Random, look for a setting that disables the"
                    + " randomization or makes it constant"),
    /** Work on threads that the host knows nothing of. */
    THREAD(
            "an unmanaged thread",
            "pass services.executor(). If the library accepts no executor, disable its background work, such as"
                    + " metrics and timers, which reaches the node at a different time in each run"),
    /** Streams whose parts run on several threads. */
    PARALLEL_STREAM(
            "a parallel stream",
            "harmless if no result depends on the processing order. It cannot be disabled externally, only limited to"
                    + " one thread: -Djava.util.concurrent.ForkJoinPool.common.parallelism=0"),
    /** Waiting in real time, in which no virtual time passes. */
    WAITING(
            "a blocking call",
            "use the asynchronous variant that returns a future. A callback that blocks never resumes, because no"
                    + " other event runs in the meantime"),
    /** What all nodes of a process share, and what outlives their crashes and the run. */
    STATIC_STATE(
            "state in a static field",
            "all nodes and successive runs share one JVM: reset the field when a replica is created, or"
                    + " run with --parallel 1 and one seed for each JVM"),
    /** Settings of the machine and of whoever uses it. */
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

    /** What gets in, in a few words. */
    public String cause() {
        return cause;
    }

    /** What to do about it, and how to live with it if that is not possible. */
    public String remedy() {
        return remedy;
    }
}
