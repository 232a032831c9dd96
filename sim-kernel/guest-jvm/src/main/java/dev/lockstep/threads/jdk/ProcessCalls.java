package dev.lockstep.threads.jdk;

import dev.lockstep.node.ProcessExit;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.GuestThreadGroup;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import dev.lockstep.threads.scheduler.ShutdownHooks;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes for process and machine queries. The results are the same on every machine and independent of the host
 * JVM.
 */
public final class ProcessCalls {
    private ProcessCalls() {}

    @Replaces(System.class)
    public static void exit(int status) {
        Incarnation incarnation = Incarnation.current();
        ProcessExit exit = exitWith(status);
        ShutdownHooks.of(incarnation).run();
        throw incarnation.fail(exit);
    }

    @Replaces(Runtime.class)
    public static void exit(Runtime runtime, int status) {
        exit(status);
    }

    @Replaces(Runtime.class)
    public static void halt(Runtime runtime, int status) {
        throw Incarnation.current().fail(exitWith(status));
    }

    private static ProcessExit exitWith(int status) {
        return GapTracker.examine(new ProcessExit(status, Incarnation.current().justCaught()), status);
    }

    @Replaces(SecurityManager.class)
    @SuppressWarnings("removal")
    public static GuestThreadGroup getThreadGroup(SecurityManager manager) {
        return Objects.requireNonNull(GuestThread.currentThread().getThreadGroup());
    }

    @Replaces(Runtime.class)
    public static void addShutdownHook(Runtime runtime, GuestThread hook) {
        ShutdownHooks.of(Incarnation.current()).add(hook);
    }

    @Replaces(Runtime.class)
    public static boolean removeShutdownHook(Runtime runtime, GuestThread hook) {
        return ShutdownHooks.of(Incarnation.current()).remove(hook);
    }

    /** Turns off the monitoring that Azul's builds of the JDK add to connections. */
    @ReplacesInternal("com/azul/tooling/in/NetConnectionEvent")
    public static boolean isEnabled() {
        return false;
    }

    public static @Nullable Object handle(Object signal, Object handler) {
        return null;
    }

    @Replaces(Runtime.class)
    public static int availableProcessors(Runtime runtime) {
        return ProcessLaunch.current().processors();
    }

    @Replaces(Runtime.class)
    public static long maxMemory(Runtime runtime) {
        return ProcessLaunch.current().maxHeapBytes();
    }

    @Replaces(Runtime.class)
    public static long totalMemory(Runtime runtime) {
        return ProcessLaunch.current().initialHeapBytes();
    }

    @Replaces(Runtime.class)
    public static long freeMemory(Runtime runtime) {
        return totalMemory(runtime) / 2;
    }

    @Replaces(ClassLoader.class)
    public static ClassLoader getSystemClassLoader() {
        return Incarnation.current().loader();
    }

    @Replaces(ServiceLoader.class)
    public static <S> ServiceLoader<S> load(Class<S> service) {
        ClassLoader context = GuestThread.currentThread().getContextClassLoader();
        return ServiceLoader.load(service, context == null ? getSystemClassLoader() : context);
    }
}
