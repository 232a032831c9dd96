package dev.lockstep.threads;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.lockstep.node.Internal;
import dev.lockstep.threads.loader.GuestClasses;
import dev.lockstep.threads.loader.LoadSettings;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A pool of guest runtimes for one class path. Each worker thread gets its own runtime, so that runs proceed in
 * parallel. A runtime is handed to another worker once its last node has exited, so that classes are loaded and
 * compiled only once.
 */
@Internal
public final class RuntimePool {
    /** The values are soft because a pool strongly references its key. */
    private static final LoadingCache<ClassLoader, Map<LoadSettings, RuntimePool>> POOLS =
            CacheBuilder.newBuilder().weakKeys().softValues().build(CacheLoader.from(() -> new ConcurrentHashMap<>()));

    /** The pools of guests with their own jars. A sweep may name any number of releases, so only recent ones are cached. */
    private static final LoadingCache<GuestClassPath, RuntimePool> POOLS_OF_JARS = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(Math.max(8, Runtime.getRuntime().availableProcessors()))
            .softValues()
            .build(CacheLoader.from(path -> new RuntimePool(path.newClasses())));

    private final GuestClasses classes;
    private final List<Lease> leases = new ArrayList<>();
    private int incarnations;

    private RuntimePool(GuestClasses classes) {
        this.classes = classes;
    }

    /** Drops the pools of a closed class loader, so that its classes can be unloaded. */
    public static void forget(ClassLoader source) {
        POOLS.invalidate(source);
        POOLS_OF_JARS.asMap().keySet().removeIf(path -> path.hostLoader().equals(source));
    }

    /** Drops the pools of class paths with a directory. Unlike a rebuilt jar, recompiled classes are not noticed otherwise. */
    public static void forgetDirectories() {
        POOLS_OF_JARS
                .asMap()
                .keySet()
                .removeIf(path -> path.jars().stream().anyMatch(jar -> !Files.isRegularFile(jar.path())));
    }

    static RuntimePool of(GuestClassPath path) {
        if (!path.jars().isEmpty()) {
            return POOLS_OF_JARS.getUnchecked(path);
        }
        return POOLS.getUnchecked(path.hostLoader())
                .computeIfAbsent(
                        path.settings(), settings -> new RuntimePool(new GuestClasses(path.hostLoader(), settings)));
    }

    boolean hasClass(String binaryName) {
        boolean exists = classes.contains(binaryName);
        releaseJarsIfIdle();
        return exists;
    }

    private synchronized void releaseJarsIfIdle() {
        if (incarnations == 0) {
            classes.releaseJars();
        }
    }

    /** Leases a runtime for one incarnation. The caller must release the lease. */
    static Lease acquire(GuestClassPath path) {
        JdkInternals.requireSupported(Runtime.version().feature());
        return of(path).acquire();
    }

    /**
     * Picks a runtime. If there are more workers than cores, workers share runtimes and take turns, one callback at a
     * time.
     */
    private synchronized Lease acquire() {
        long worker = Thread.currentThread().threadId();
        leases.removeIf(lease -> !lease.runtime.isReusable());
        Lease lease = leases.stream()
                .filter(candidate -> candidate.worker == worker)
                .findFirst()
                .or(() -> leases.stream()
                        .min(Comparator.comparingInt(candidate -> candidate.users))
                        .filter(least -> least.users == 0
                                || leases.size() >= Runtime.getRuntime().availableProcessors()))
                .orElseGet(this::addLease);
        incarnations++;
        if (lease.users++ == 0) {
            lease.worker = worker;
        }
        return lease;
    }

    private Lease addLease() {
        Lease lease = new Lease(classes.newRuntime());
        leases.add(lease);
        return lease;
    }

    /** A runtime and its reference count. */
    final class Lease {
        final GuestRuntime runtime;
        private long worker;
        private int users;

        private Lease(GuestRuntime runtime) {
            this.runtime = runtime;
        }

        void release() {
            synchronized (RuntimePool.this) {
                users--;
                incarnations--;
                releaseJarsIfIdle();
            }
        }
    }
}
