package dev.lockstep.realtime;

/**
 * The threading model for replicas. All clients always share one separate thread, because they represent other
 * machines.
 */
public sealed interface Threads {

    /** One platform thread per replica. */
    record PerReplica() implements Threads {

        @Override
        public String toString() {
            return "a thread per replica";
        }
    }

    /**
     * A pool of threads that all replicas share. A replica occupies its thread while it waits for its disk or is slowed
     * down.
     *
     * @param threads the size of the pool, at least 1
     */
    record Pool(int threads) implements Threads {

        public Pool {
            if (threads < 1) {
                throw new IllegalArgumentException("threads=" + threads + " must be at least 1");
            }
        }

        @Override
        public String toString() {
            return threads == 1 ? "one thread for all replicas" : threads + " threads for all replicas";
        }
    }

    /** One virtual thread per replica. The CPU time of virtual threads cannot be measured. */
    record Virtual() implements Threads {

        @Override
        public String toString() {
            return "a virtual thread per replica";
        }
    }

    /** Returns the model with one virtual thread per replica. */
    static Threads virtual() {
        return new Virtual();
    }

    /** Returns the model with one platform thread per replica. */
    static Threads perReplica() {
        return new PerReplica();
    }

    /**
     * Returns the model in which all replicas share a pool of the given size.
     *
     * @throws IllegalArgumentException if the size is less than 1
     */
    static Threads pool(int threads) {
        return new Pool(threads);
    }
}
