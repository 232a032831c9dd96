package dev.lockstep.threads;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.lockstep.threads.loader.GuestClasses;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The runtimes for the classes of one loader. Each worker thread gets its own, so that runs proceed in parallel, and a runtime passes to
 * another worker when its last node has ended, so that classes are loaded and compiled only once.
 */
final class RuntimePool {
    /** Soft, as a pool refers to its key. */
    private static final LoadingCache<ClassLoader, RuntimePool> POOLS =
            CacheBuilder.newBuilder().weakKeys().softValues().build(CacheLoader.from(RuntimePool::new));

    private final GuestClasses classes;
    private final List<Lease> leases = new ArrayList<>();

    private RuntimePool(ClassLoader source) {
        classes = new GuestClasses(source);
    }

    /** A runtime for one incarnation, which must be released. */
    static Lease acquire(ClassLoader source) {
        JdkInternals.requireSupported(Runtime.version().feature());
        return POOLS.getUnchecked(source).acquire();
    }

    /** More workers than cores share runtimes, taking turns callback by callback. */
    private synchronized Lease acquire() {
        long worker = Thread.currentThread().getId();
        leases.removeIf(lease -> lease.runtime.isAbandoned());
        Lease lease = leases.stream()
                .filter(candidate -> candidate.worker == worker)
                .findFirst()
                .or(() -> leases.stream()
                        .min(Comparator.comparingInt(candidate -> candidate.users))
                        .filter(least -> least.users == 0
                                || leases.size() >= Runtime.getRuntime().availableProcessors()))
                .orElseGet(this::addLease);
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

    /** The use of one runtime. */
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
            }
        }
    }
}
