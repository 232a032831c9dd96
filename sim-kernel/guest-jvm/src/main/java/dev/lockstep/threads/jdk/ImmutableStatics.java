package dev.lockstep.threads.jdk;

import dev.lockstep.random.Mix;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;

/** Replaces the static fields of {@code ImmutableCollections} in the copies of its sets and maps. */
public final class ImmutableStatics {
    private static final Object ABSENT = new Object();
    private static final long ORDER = 0x5e7;

    private ImmutableStatics() {}

    /** Returns the marker for the second element of a set that has only one. */
    public static Object absent() {
        return ABSENT;
    }

    /** Returns the 32 bits that select where an iteration starts. They are constant if the host iterates. */
    public static long salt() {
        return GuestRuntime.isGuestThread() ? Mix.mix(Incarnation.current().hashSalt(), ORDER) >>> 32 : 0;
    }

    /** Returns the direction of an iteration. */
    public static boolean reverse() {
        return (salt() & 1) == 0;
    }
}
