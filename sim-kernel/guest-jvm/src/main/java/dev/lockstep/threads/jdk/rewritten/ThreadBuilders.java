package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.threads.scheduler.GuestVirtualThreads;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Substitutes for the thread builders. The nested interfaces have the methods of the JDK's, which are sealed. */
public final class ThreadBuilders {
    private static final String THREAD = "dev/lockstep/threads/scheduler/GuestThread";

    private ThreadBuilders() {}

    @ReplacesInternal(THREAD)
    public static OfVirtual ofVirtual() {
        return new Virtual();
    }

    @ReplacesInternal(THREAD)
    public static OfPlatform ofPlatform() {
        return new Platform();
    }

    @ReplacesInternal(THREAD)
    public static Thread startVirtualThread(Runnable task) {
        return ofVirtual().start(task);
    }

    @Replaces(Thread.Builder.class)
    public interface Builder {
        Builder name(String name);

        Builder name(String prefix, long start);

        Builder inheritInheritableThreadLocals(boolean inherits);

        Builder uncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler);

        Thread unstarted(Runnable task);

        Thread start(Runnable task);

        ThreadFactory factory();
    }

    @Replaces(Thread.Builder.OfVirtual.class)
    public interface OfVirtual extends Builder {
        @Override
        OfVirtual name(String name);

        @Override
        OfVirtual name(String prefix, long start);

        @Override
        OfVirtual inheritInheritableThreadLocals(boolean inherits);

        @Override
        OfVirtual uncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler);
    }

    @Replaces(Thread.Builder.OfPlatform.class)
    public interface OfPlatform extends Builder {
        @Override
        OfPlatform name(String name);

        @Override
        OfPlatform name(String prefix, long start);

        @Override
        OfPlatform inheritInheritableThreadLocals(boolean inherits);

        @Override
        OfPlatform uncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler);

        OfPlatform group(ThreadGroup group);

        OfPlatform daemon(boolean isDaemon);

        OfPlatform daemon();

        OfPlatform priority(int priority);

        OfPlatform stackSize(long bytes);
    }

    /** What both kinds of builder set. A factory has a copy, so that later changes of the builder do not affect it. */
    private static final class Settings {
        private static final long NO_COUNTER = -1;

        @Nullable
        String name;

        long counter = NO_COUNTER;
        boolean inheritsLocals = true;
        Thread.@Nullable UncaughtExceptionHandler handler;

        void name(String text) {
            name = Objects.requireNonNull(text);
            counter = NO_COUNTER;
        }

        void name(String prefix, long start) {
            if (start < 0) {
                throw new IllegalArgumentException("'start' is negative");
            }
            name(prefix);
            counter = start;
        }

        Settings copy() {
            Settings copy = new Settings();
            copy.name = name;
            copy.counter = counter;
            copy.inheritsLocals = inheritsLocals;
            copy.handler = handler;
            return copy;
        }

        Thread create(Function<@Nullable String, Thread> constructor) {
            Thread thread = constructor.apply(counter == NO_COUNTER ? name : name + counter++);
            thread.setUncaughtExceptionHandler(handler);
            return thread;
        }
    }

    private static Thread started(Thread thread) {
        thread.start();
        return thread;
    }

    private static final class Virtual implements OfVirtual {
        private Settings settings = new Settings();

        @Override
        public OfVirtual name(String name) {
            settings.name(name);
            return this;
        }

        @Override
        public OfVirtual name(String prefix, long start) {
            settings.name(prefix, start);
            return this;
        }

        @Override
        public OfVirtual inheritInheritableThreadLocals(boolean inherits) {
            settings.inheritsLocals = inherits;
            return this;
        }

        @Override
        public OfVirtual uncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
            settings.handler = Objects.requireNonNull(handler);
            return this;
        }

        @Override
        public Thread unstarted(Runnable task) {
            Objects.requireNonNull(task);
            return settings.create(name -> (Thread)
                    GuestVirtualThreads.create(task, Objects.requireNonNullElse(name, ""), settings.inheritsLocals));
        }

        @Override
        public Thread start(Runnable task) {
            return started(unstarted(task));
        }

        @Override
        public ThreadFactory factory() {
            Virtual copy = new Virtual();
            copy.settings = settings.copy();
            return copy::unstarted;
        }
    }

    private static final class Platform implements OfPlatform {
        private Settings settings = new Settings();
        private @Nullable ThreadGroup group;
        private @Nullable Boolean isDaemon;
        private @Nullable Integer priority;

        @Override
        public OfPlatform name(String name) {
            settings.name(name);
            return this;
        }

        @Override
        public OfPlatform name(String prefix, long start) {
            settings.name(prefix, start);
            return this;
        }

        @Override
        public OfPlatform inheritInheritableThreadLocals(boolean inherits) {
            settings.inheritsLocals = inherits;
            return this;
        }

        @Override
        public OfPlatform uncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
            settings.handler = Objects.requireNonNull(handler);
            return this;
        }

        @Override
        public OfPlatform group(ThreadGroup threadGroup) {
            group = Objects.requireNonNull(threadGroup);
            return this;
        }

        @Override
        public OfPlatform daemon(boolean on) {
            isDaemon = on;
            return this;
        }

        @Override
        public OfPlatform daemon() {
            return daemon(true);
        }

        @Override
        public OfPlatform priority(int level) {
            if (level < Thread.MIN_PRIORITY || level > Thread.MAX_PRIORITY) {
                throw new IllegalArgumentException();
            }
            priority = level;
            return this;
        }

        @Override
        public OfPlatform stackSize(long bytes) {
            if (bytes < 0) {
                throw new IllegalArgumentException();
            }
            return this;
        }

        @Override
        public Thread unstarted(Runnable task) {
            Objects.requireNonNull(task);
            Thread thread = settings.create(name ->
                    new Thread(group, task, name == null ? new Thread().getName() : name, 0, settings.inheritsLocals));
            if (isDaemon != null) {
                thread.setDaemon(isDaemon);
            }
            if (priority != null) {
                thread.setPriority(priority);
            }
            return thread;
        }

        @Override
        public Thread start(Runnable task) {
            return started(unstarted(task));
        }

        @Override
        public ThreadFactory factory() {
            Platform copy = new Platform();
            copy.settings = settings.copy();
            copy.group = group;
            copy.isDaemon = isDaemon;
            copy.priority = priority;
            return copy::unstarted;
        }
    }
}
