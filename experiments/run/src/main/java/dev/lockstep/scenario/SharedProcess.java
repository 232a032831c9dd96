package dev.lockstep.scenario;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.node.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A model of all nodes running in one process, as they do on real threads. The cores are shared by one thread per
 * replica, one for all clients, and one for the workload and observers. {@code lockstep calibrate} measures the
 * parameters.
 *
 * @param cores the number of threads that can run at the same time, from 1 to 4096
 * @param wakesLate the delay from the time at which work is due until a sleeping thread is ready to run
 * @param replicaWakeUp the CPU time for a replica's thread to sleep and wake up, including cache misses
 * @param clients the costs of the clients' thread, where {@code callback} applies to each client callback
 * @param observers the costs of the thread for the workload and observers, where {@code callback} applies to each
 *     callback of any node
 * @param collector the garbage collector that periodically stops all threads; null for none
 */
public record SharedProcess(
        int cores,
        DurationDistribution wakesLate,
        Duration replicaWakeUp,
        ThreadCosts clients,
        ThreadCosts observers,
        @Nullable Collector collector) {

    private static final int MAX_CORES = 4096;

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if {@code cores} is out of range or {@code replicaWakeUp} is negative
     */
    public SharedProcess {
        if (cores < 1 || cores > MAX_CORES) {
            throw new IllegalArgumentException("cores=" + cores + " must be between 1 and " + MAX_CORES);
        }
        Quantities.requireNotNegative("replicaWakeUp", replicaWakeUp);
    }

    /**
     * The CPU time that a thread spends per wake-up and per callback.
     *
     * @param wakeUp the CPU time to sleep and wake up
     * @param callback the CPU time per callback
     */
    public record ThreadCosts(Duration wakeUp, Duration callback) {

        /**
         * Validates the costs.
         *
         * @throws IllegalArgumentException if either is negative
         */
        public ThreadCosts {
            Quantities.requireNotNegative("wakeUp", wakeUp);
            Quantities.requireNotNegative("callback", callback);
        }
    }

    /**
     * A stop-the-world garbage collector.
     *
     * @param everyCallbacks the number of callbacks between two pauses
     * @param lasts the length of a pause
     * @param clientWeight the number of callbacks for which a client's counts, because it stands for all that its operation
     *     allocates; null for 1
     */
    public record Collector(
            long everyCallbacks,
            DurationDistribution lasts,
            @Nullable Double clientWeight) {

        /**
         * Validates the fields.
         *
         * @throws IllegalArgumentException if {@code everyCallbacks} is less than 1, or the weight is negative
         */
        @Internal
        public Collector {
            if (clientWeight != null && !(clientWeight >= 0 && Double.isFinite(clientWeight))) {
                throw new IllegalArgumentException("clientWeight=" + clientWeight + " must be finite and at least 0");
            }
            if (everyCallbacks < 1) {
                throw new IllegalArgumentException("everyCallbacks=" + everyCallbacks + " must be at least 1");
            }
        }
    }
}
