package dev.lockstep.scenario.results;

import dev.lockstep.kernel.SimulationHooks;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/** The CPU time of each thread of each replica. All replicas have the same number of threads. */
final class ThreadTimes {

    private final SimulationHooks hooks;
    private final int threads;
    private final double[] nanos;

    ThreadTimes(SimulationHooks hooks, int replicas) {
        this.hooks = hooks;
        threads = hooks.threads(0);
        nanos = new double[replicas * threads];
    }

    /** Adds or subtracts the time spent so far, given the total of each replica. */
    void add(long sign, IntToLongFunction spentNanos) {
        for (int i = 0; i < nanos.length; i++) {
            int replica = i / threads;
            nanos[i] += (double) sign * hooks.threadCpuNanos(replica, i % threads, spentNanos.applyAsLong(replica));
        }
    }

    double totalNanos() {
        return Arrays.stream(nanos).sum();
    }

    /** Returns the utilization of a replica's busiest thread. */
    double busiest(int replica, double elapsedNanos) {
        double busiest = 0;
        for (int thread = 0; thread < threads; thread++) {
            busiest = Math.max(busiest, utilization(replica, thread, elapsedNanos));
        }
        return busiest;
    }

    /** Returns the mean number of cores that a replica used. */
    double cores(int replica, double elapsedNanos) {
        double cores = 0;
        for (int thread = 0; thread < threads; thread++) {
            cores += utilization(replica, thread, elapsedNanos);
        }
        return cores;
    }

    /** Work is charged in full when it begins, so an interval can get more than its length. */
    private double utilization(int replica, int thread, double elapsedNanos) {
        return Math.clamp(nanos[replica * threads + thread] / Math.max(1, elapsedNanos), 0, 1);
    }
}
