package dev.lockstep.threads.loader;

import dev.lockstep.check.FailedCode;
import dev.lockstep.threads.jdk.Texts;
import dev.lockstep.threads.scheduler.ClassStatics;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Races;
import org.jspecify.annotations.Nullable;

/**
 * The entry points that rewritten code calls on its hot paths. Each {@link GuestLoader} defines its own copy of this
 * class, so that the runtime is a JIT constant.
 */
public final class Hooks {
    private static final GuestRuntime RUNTIME = ((GuestLoader) Hooks.class.getClassLoader()).runtime();

    private Hooks() {}

    /** Returns the statics of a class, or null if the running thread must first initialize it or wait for that. */
    public static @Nullable ClassStatics statics(int id) {
        @Nullable ClassStatics[] all = RUNTIME.statics;
        return id < all.length ? all[id] : null;
    }

    public static ClassStatics initialize(int id, ClassStatics fresh) {
        return RUNTIME.incarnation().statics().initialize(id, fresh);
    }

    /** Called before each backward jump. */
    public static void loop() {
        if (--RUNTIME.fuel < 0) {
            RUNTIME.incarnation().scheduler().outOfFuel();
        }
    }

    public static void preemptionPoint() {
        RUNTIME.incarnation().scheduler().preemptionPoint();
    }

    public static void enterMonitor(Object monitor) {
        RUNTIME.incarnation().scheduler().monitors().enter(monitor);
    }

    public static void exitMonitor(Object monitor) {
        RUNTIME.incarnation().scheduler().monitors().exit(monitor);
    }

    public static void exitMonitorAtRacePoint(Object monitor) {
        exitMonitor(monitor);
        racePoint();
    }

    /** See {@link RacePoints}. Without preemption, this and the next two methods only read a field. */
    public static void racePoint() {
        Races races = RUNTIME.races;
        if (races != null) {
            races.point();
        }
    }

    public static void beforeCollectionCall(@Nullable Object collection) {
        Races races = RUNTIME.races;
        if (races != null) {
            races.beforeCollectionCall(collection);
        }
    }

    public static void afterCollectionCall() {
        Races races = RUNTIME.races;
        if (races != null) {
            races.afterCollectionCall();
        }
    }

    /** Called at the start of each exception handler. */
    public static void caught(Throwable thrown) {
        RUNTIME.incarnation().caught(thrown);
        Texts.removeHashes(thrown);
    }

    /**
     * Like {@link #caught}, for handlers in the JDK's pools and futures, which would otherwise swallow a linkage error.
     */
    public static void caughtByJdk(Throwable thrown) {
        caught(thrown);
        if (thrown instanceof LinkageError && FailedCode.isLinkageFailure(thrown)) {
            throw RUNTIME.incarnation().fail(thrown);
        }
    }

    /** Called before a call that cannot be simulated. */
    public static void reject(String what) {
        throw RUNTIME.incarnation().reject(what);
    }

    /** Like {@link #reject}, but throws the named {@link Refusal}. */
    public static void refuse(String refusal, String what) throws Throwable {
        throw Refusal.valueOf(refusal).of(what);
    }

    public static void beginSharedInitializer() {
        RUNTIME.beginSharedInitializer();
    }

    public static void endSharedInitializer() {
        RUNTIME.endSharedInitializer();
    }
}
