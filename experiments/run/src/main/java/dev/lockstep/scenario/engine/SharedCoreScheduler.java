package dev.lockstep.scenario.engine;

import dev.lockstep.kernel.Scheduler;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.SharedProcess;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Simulates the thread scheduling of a {@link SharedProcess}. An idle thread sleeps. When work arrives it wakes after a
 * delay, waits for a core and pays the wake-up cost. It keeps the core until it has no more work, or until its time
 * slice expires while other threads wait. As on real threads, busier cores therefore mean larger batches per wake-up
 * and a lower cost per operation.
 */
final class SharedCoreScheduler implements Scheduler {

    private static final long LATE = ContentHash.hash("process wakes late");
    private static final long COLLECTION = ContentHash.hash("process collects");

    /** The typical time slice of the Linux scheduler. */
    private static final long SLICE_NANOS = 3_000_000;

    /** The interval at which one of the waiting threads polls for a core. */
    private static final long POLL_NANOS = 4_000;

    private final SharedProcess process;
    private final long seed;
    private final Distribution wakeDelayNanos;
    private final long[] coreBusyUntil;

    /** One thread per replica, followed by the thread that all clients share. */
    private final Worker[] workers;

    /** The clients that wait for their thread to run. */
    private final BitSet queued = new BitSet();

    /** The clients whose next callback has reserved its time on that thread. */
    private final BitSet reserved = new BitSet();

    private int queuedCount;
    private int waiting;
    private long callbacks;

    /** The weighted callbacks since the last GC pause. */
    private double sinceCollection;

    private long unobserved;
    private boolean hasObserverWork;
    private long observersBusyUntil;
    private long collectingUntil;

    private static final class Worker {
        private long busyUntil = -1;
        private long sliceUntil;
        private long cpuNanos;
        private long wakeUps;
        private int core;
        private State state = State.RAN;
    }

    private enum State {
        /** The thread is running, or has gone to sleep after running. */
        RAN,
        WAKING,
        WAITING
    }

    SharedCoreScheduler(SharedProcess process, int replicas, long seed) {
        this.process = process;
        this.seed = seed;
        wakeDelayNanos = process.wakesLate().nanos();
        coreBusyUntil = new long[process.cores()];
        workers = new Worker[replicas + 1];
        Arrays.setAll(workers, thread -> new Worker());
    }

    @Override
    public long turn(int node, long nowNanos) {
        return node < workers.length - 1 ? turnOfThread(node, nowNanos) : turnOfClient(node, nowNanos);
    }

    /**
     * Returns when a client may run. Hundreds of clients can wait for their one thread, and if all retried after each
     * callback, the retries would be most of the run's events. Each therefore waits in proportion to the length of the
     * queue.
     */
    private long turnOfClient(int node, long nowNanos) {
        if (reserved.get(node)) {
            reserved.clear(node);
            return nowNanos;
        }
        Worker worker = workers[workers.length - 1];
        long callbackNanos = process.clients().callback().toNanos();
        long atNanos = turnOfThread(workers.length - 1, nowNanos);
        boolean runs = worker.state == State.RAN && atNanos == worker.busyUntil && mayKeepCore(worker);
        queuedCount += (runs ? 0 : 1) - (queued.get(node) ? 1 : 0);
        queued.set(node, !runs);
        if (!runs) {
            return Math.max(atNanos, nowNanos + queuedCount * callbackNanos);
        }
        occupy(worker, atNanos + callbackNanos);
        reserved.set(node, atNanos > nowNanos);
        return atNanos;
    }

    private boolean mayKeepCore(Worker worker) {
        return waiting == 0 || worker.busyUntil < worker.sliceUntil;
    }

    private long turnOfThread(int thread, long nowNanos) {
        Worker worker = workers[thread];
        if (nowNanos < Math.max(worker.busyUntil, collectingUntil)) {
            return Math.max(worker.busyUntil, collectingUntil);
        }
        observe(nowNanos);
        if (worker.state != State.RAN) {
            return takeCore(worker, nowNanos);
        }
        if (worker.busyUntil == nowNanos && mayKeepCore(worker)) {
            return nowNanos;
        }
        worker.state = State.WAKING;
        worker.busyUntil =
                nowNanos + Math.max(1, (long) wakeDelayNanos.sample(Mix.key(seed, LATE, thread, nowNanos, 0)));
        return worker.busyUntil;
    }

    @Override
    public void worked(int node, long nowNanos, long totalCpuNanos) {
        Worker worker = workers[Math.min(node, workers.length - 1)];
        if (isClientThread(worker)) {
            hasObserverWork = true;
        } else {
            occupy(worker, nowNanos + totalCpuNanos - worker.cpuNanos);
            worker.cpuNanos = totalCpuNanos;
        }
        unobserved++;
        callbacks++;
        SharedProcess.Collector collector = process.collector();
        if (collector == null) {
            return;
        }
        sinceCollection += isClientThread(worker) && collector.clientWeight() != null ? collector.clientWeight() : 1;
        if (sinceCollection >= collector.everyCallbacks()) {
            sinceCollection = 0;
            collectingUntil =
                    nowNanos + (long) collector.lasts().nanos().sample(Mix.key(seed, COLLECTION, callbacks, 0, 0));
        }
    }

    @Override
    public void shortened(int node, long savedNanos) {
        if (node < workers.length - 1) {
            Worker worker = workers[node];
            if (coreBusyUntil[worker.core] == worker.busyUntil) {
                coreBusyUntil[worker.core] -= savedNanos;
            }
            worker.busyUntil -= savedNanos;
            worker.cpuNanos -= savedNanos;
        }
    }

    /** Returns the CPU time that a replica has spent on wake-ups, in addition to its callbacks. */
    long wakeUpNanos(int replica) {
        return workers[replica].wakeUps * process.replicaWakeUp().toNanos();
    }

    private long takeCore(Worker worker, long nowNanos) {
        waiting += worker.state == State.WAKING ? 1 : 0;
        int core = earliestFreeCore();
        if (coreBusyUntil[core] >= nowNanos) {
            worker.state = State.WAITING;
            worker.busyUntil = Math.max(coreBusyUntil[core] + 1, nowNanos + POLL_NANOS * waiting);
            return worker.busyUntil;
        }
        waiting--;
        worker.state = State.RAN;
        worker.core = core;
        worker.wakeUps++;
        occupy(
                worker,
                nowNanos + (isClientThread(worker) ? process.clients().wakeUp() : process.replicaWakeUp()).toNanos());
        worker.sliceUntil = worker.busyUntil + SLICE_NANOS;
        return worker.busyUntil;
    }

    private void occupy(Worker worker, long untilNanos) {
        worker.busyUntil = untilNanos;
        coreBusyUntil[worker.core] = Math.max(coreBusyUntil[worker.core], untilNanos);
    }

    /**
     * Simulates the observer thread. Client callbacks wake it, and it takes the next free core to process all events
     * since it last ran.
     */
    private void observe(long nowNanos) {
        if (!hasObserverWork || nowNanos <= observersBusyUntil) {
            return;
        }
        int core = earliestFreeCore();
        if (coreBusyUntil[core] < nowNanos) {
            observersBusyUntil = nowNanos
                    + process.observers().wakeUp().toNanos()
                    + unobserved * process.observers().callback().toNanos();
            coreBusyUntil[core] = observersBusyUntil;
            unobserved = 0;
            hasObserverWork = false;
        }
    }

    private int earliestFreeCore() {
        int soonest = 0;
        for (int core = 1; core < coreBusyUntil.length; core++) {
            soonest = coreBusyUntil[core] < coreBusyUntil[soonest] ? core : soonest;
        }
        return soonest;
    }

    private boolean isClientThread(Worker worker) {
        return worker == workers[workers.length - 1];
    }
}
