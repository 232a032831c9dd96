package dev.lockstep.threads.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The static fields of all classes in one incarnation. Classes are initialized as in JLS §12.4.2, under a simulated monitor. */
public final class StaticsTable {
    static final @Nullable ClassStatics[] NONE = new ClassStatics[0];

    private final Incarnation incarnation;
    private final Map<Integer, ClassStatics> unfinished = new HashMap<>();
    private final List<Initializer> running = new ArrayList<>();
    private @Nullable ClassStatics[] initialized = NONE;

    StaticsTable(Incarnation incarnation) {
        this.incarnation = incarnation;
    }

    @Nullable
    ClassStatics[] initialized() {
        return initialized;
    }

    /** Returns the static fields of the initialized classes. */
    public SortedMap<String, Object> byClassName() {
        SortedMap<String, Object> all = new TreeMap<>();
        for (ClassStatics statics : initialized) {
            if (statics != null) {
                all.put(statics.className(), statics);
            }
        }
        return all;
    }

    /**
     * Initializes a class, or waits for the thread that is already initializing it.
     *
     * @param fresh the instance to use as the class's statics, unless initialization has already begun
     */
    public ClassStatics initialize(int id, ClassStatics fresh) {
        ClassStatics begun = unfinished.putIfAbsent(id, fresh);
        ClassStatics statics = begun == null ? fresh : begun;
        Monitors monitors = incarnation.scheduler.monitors();
        monitors.enter(statics);
        try {
            if (begun == null) {
                runInitializer(id, statics);
            } else if (statics.failure != null) {
                Error error = new NoClassDefFoundError("Could not initialize class " + statics.className());
                error.initCause(statics.failure);
                throw error;
            }
            return statics;
        } finally {
            monitors.exit(statics);
        }
    }

    private void runInitializer(int id, ClassStatics statics) {
        if (id >= initialized.length) {
            initialized = Arrays.copyOf(initialized, Math.max(64, 2 * id));
            incarnation.runtime.statics = initialized;
        }
        Initializer initializer = new Initializer(incarnation.scheduler.running().id, id);
        running.add(initializer);
        initialized[id] = statics;
        try {
            statics.initialize();
        } catch (Throwable thrown) {
            statics.failure = thrown;
            initialized[id] = null;
            throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
        } finally {
            running.remove(initializer);
        }
        unfinished.remove(id);
    }

    /** Lets a thread treat the classes that it is initializing as initialized, which is much faster, but only while it runs. */
    void setRunning(GuestThread thread, boolean isRunning) {
        for (int i = 0; i < running.size(); i++) {
            Initializer initializer = running.get(i);
            if (initializer.threadId == thread.id) {
                initialized[initializer.classId] = isRunning ? unfinished.get(initializer.classId) : null;
            }
        }
    }

    private record Initializer(long threadId, int classId) {}
}
