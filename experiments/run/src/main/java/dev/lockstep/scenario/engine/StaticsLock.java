package dev.lockstep.scenario.engine;

import dev.lockstep.scenario.Scenario;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Lets a run with the leak check execute alone. The check reads static fields, which all runs in a JVM share, so a
 * concurrent run would change its verdict.
 */
final class StaticsLock {

    private static final ReentrantReadWriteLock LOCK = new ReentrantReadWriteLock();

    private StaticsLock() {}

    /** Waits until a run of the scenario may execute, and executes it. */
    static <T> T execute(Scenario scenario, Supplier<T> run) {
        // a run that is started from within another one cannot wait for its end
        boolean isExclusive = scenario.checks().checksLeaks() && LOCK.getReadHoldCount() == 0;
        Lock lock = isExclusive ? LOCK.writeLock() : LOCK.readLock();
        // tryLock overtakes waiting writers, so ordinary runs never wait for each other
        if (!lock.tryLock()) {
            lock.lock();
        }
        try {
            return run.get();
        } finally {
            lock.unlock();
        }
    }
}
