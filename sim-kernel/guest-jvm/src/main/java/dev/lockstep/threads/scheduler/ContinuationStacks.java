package dev.lockstep.threads.scheduler;

import com.google.common.base.Throwables;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Runs each simulated thread in a JDK-internal continuation on the host thread. */
final class ContinuationStacks implements Stacks {
    private static final MethodHandle CREATE;
    private static final MethodHandle RESUME;
    private static final MethodHandle YIELD;

    static {
        try {
            JdkInternals.exportTo(ContinuationStacks.class.getModule(), "jdk.internal.vm");
            Class<?> type = Class.forName("jdk.internal.vm.Continuation");
            Class<?> scopeType = Class.forName("jdk.internal.vm.ContinuationScope");
            Object scope = scopeType.getConstructor(String.class).newInstance("lockstep");
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            CREATE = lookup.unreflectConstructor(type.getConstructor(scopeType, Runnable.class))
                    .bindTo(scope)
                    .asType(MethodType.methodType(Object.class, Runnable.class));
            RESUME = lookup.unreflect(type.getMethod("run")).asType(MethodType.methodType(void.class, Object.class));
            YIELD = lookup.unreflect(type.getMethod("yield", scopeType))
                    .bindTo(scope)
                    .asType(MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has no continuations; set -D" + CONTINUATIONS + "=false", e);
        }
    }

    /**
     * A continuation that yields takes all monitors of its platform thread with it, and the JVM assumes that none is held when it
     * resumes. If the caller is in a {@code synchronized} block, that corrupts the lock stack and can crash the JVM. Another
     * continuation therefore keeps the caller's monitors while the guest runs.
     */
    @Override
    public boolean run(Scheduler scheduler) {
        GuestThread thread = scheduler.next();
        if (thread == null) {
            return true;
        }
        Object callersMonitors = create(ContinuationStacks::yieldOnce);
        resume(callersMonitors);
        try {
            for (; thread != null; thread = scheduler.next()) {
                if (thread.stack == null) {
                    thread.stack = create(thread::execute);
                }
                resume(thread.stack);
            }
            return true;
        } finally {
            resume(callersMonitors);
        }
    }

    @Override
    public void suspend(Scheduler scheduler, GuestThread thread) {
        try {
            yieldOnce();
        } catch (IllegalStateException pinned) {
            throw thread.incarnation.reject("waiting inside native code, which needs -D" + CONTINUATIONS + "=false");
        }
    }

    private static Object create(Runnable body) {
        try {
            return (Object) CREATE.invokeExact(body);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static void resume(Object continuation) {
        try {
            RESUME.invokeExact(continuation);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static void yieldOnce() {
        try {
            YIELD.invokeExact();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Throwable thrown) {
        Throwables.throwIfUnchecked(thrown);
        return new IllegalStateException(thrown);
    }
}
