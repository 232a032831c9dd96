package dev.lockstep.probe;

/** A way in which the machine, or the JVM, can get into a run. */
public enum Leak {
    /** The time of day, which each run finds another one. */
    WALL_CLOCK(
            "the clock of the machine",
            "hand over services.clock(). If the library takes no Clock, nothing outside of it helps: keep what it does"
                    + " with the time out of messages, and periods that it measures so long, or so short, that they always"
                    + " end in the same way"),
    /** Time that passed while the machine computed. */
    NANO_TIME(
            "the time that computing takes",
            "hand over services.nanoTime(). If the library calls System.nanoTime itself, no virtual time passes for"
                    + " it: its timeouts end by chance, so set them beyond all runs, and let the executor's tasks do the"
                    + " waiting"),
    /** Where an object lies, as far as hash codes tell. */
    IDENTITY_HASH(
            "identity hash codes",
            "give the class a hashCode of its own, if it is yours. If it is the library's, order by something else,"
                    + " such as the node's id"),
    /** The order of a hash table whose keys are told apart by where they lie. */
    HASH_ORDER(
            "the order of a hash table",
            "give the keys a hashCode of their own, if their class is yours, as endpoints of a library often are. An"
                    + " enum has none: there it takes an EnumMap, or a patch of the library"),
    /** The order of {@code Set.of} and {@code Map.of}, which each start of a JVM draws anew. */
    SALTED_ORDER(
            "the order of Set.of or Map.of",
            "hand over a LinkedHashSet or a TreeMap in place of Set.of and Map.of. What the library makes itself takes"
                    + " a patch"),
    /** Draws that no seed repeats. */
    CHANCE(
            "chance without a seed",
            "hand over services.random(). If the library takes no Random, look for a setting that turns the draw off,"
                    + " or into a constant"),
    /** Work on threads that the host knows nothing of. */
    THREAD(
            "a thread of its own",
            "hand over services.executor(). If the library takes no executor, switch off what the thread does, such as"
                    + " metrics and timers: what it tells the node comes at another moment in each run"),
    /** Streams whose parts run on several threads. */
    PARALLEL_STREAM(
            "a parallel stream",
            "harmless if the order of its parts shows nowhere. It cannot be turned off from outside, only be given one"
                    + " thread: -Djava.util.concurrent.ForkJoinPool.common.parallelism=0"),
    /** Waiting in real time, in which no virtual time passes. */
    WAITING(
            "waiting in real time",
            "use the form of the call that gives a future. Whoever waits in a callback waits for ever, as nothing else"
                    + " happens meanwhile"),
    /** What all nodes of a process share, and what outlives their crashes and the run. */
    STATIC_STATE(
            "state in a static field",
            "one JVM holds all nodes here, and one run after the other: reset the field when a replica is built, or"
                    + " run with --parallel 1 and one seed for each JVM"),
    /** Settings of the machine and of whoever uses it. */
    MACHINE(
            "settings of the machine",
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
