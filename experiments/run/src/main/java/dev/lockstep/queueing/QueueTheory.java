package dev.lockstep.queueing;

import dev.lockstep.data.DurationDistribution;

/**
 * Closed-form mean waiting times of queues (Kleinrock, "Queueing Systems", volume 1, 1975). Arrivals are Poisson unless
 * stated otherwise. Times are in nanoseconds, and rates in operations per nanosecond.
 */
public final class QueueTheory {

    private QueueTheory() {}

    /** Returns the mean service time. */
    public static double meanService(DurationDistribution service) {
        return ServiceMoments.of(service).mean();
    }

    /** Returns whether the service time has a nonzero variance. */
    public static boolean varies(DurationDistribution service) {
        ServiceMoments moments = ServiceMoments.of(service);
        return moments.square() > moments.mean() * moments.mean() * (1 + 1e-9);
    }

    /**
     * Returns the mean wait of an M/G/1 queue, by the Pollaczek-Khinchine formula. M/M/1 and M/D/1 are special cases.
     *
     * @param rate the arrival rate, which must be below the service rate
     * @return the mean wait, which is infinite if the service time has infinite variance
     */
    public static double waitOfOneServer(double rate, DurationDistribution service) {
        ServiceMoments moments = ServiceMoments.of(service);
        double load = requireLoad(rate * moments.mean());
        return rate * moments.square() / (2 * (1 - load));
    }

    /**
     * Returns the mean wait of an M/M/c queue, by the Erlang C formula.
     *
     * @param rate the arrival rate, which must be below the combined service rate
     * @param meanService the mean service time
     */
    public static double waitOfServers(double rate, double meanService, int servers) {
        double offered = rate * meanService;
        double load = requireLoad(offered / servers);
        // Compute Erlang B by its recurrence, then derive Erlang C from it.
        double blocked = 1;
        for (int server = 1; server <= servers; server++) {
            blocked = offered * blocked / (server + offered * blocked);
        }
        double waits = blocked / (1 - load * (1 - blocked));
        return waits * meanService / (servers * (1 - load));
    }

    /**
     * Returns the mean wait of a D/M/1 queue: evenly spaced arrivals and exponential service.
     *
     * @param rate the arrival rate, which must be below the service rate
     */
    public static double waitOfConstantArrivals(double rate, double meanService) {
        double load = requireLoad(rate * meanService);
        // The probability of waiting is the root below 1 of p = exp((p - 1) / load).
        double low = 0;
        double high = 1 - load * (1 - load);
        for (int step = 0; step < Double.SIZE; step++) {
            double middle = (low + high) / 2;
            if (middle < Math.exp((middle - 1) / load)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return meanService * low / (1 - low);
    }

    /**
     * Returns an upper bound on the mean wait of a multi-server queue, for any service time distribution. The bound is
     * the wait under round-robin assignment (Kingman, "Some inequalities for the queue GI/G/1", Biometrika 49, 1962)
     * or, for Poisson arrivals, under random assignment if that is lower. A shared queue is better than both (Wolff,
     * "Upper bounds on work in system for multichannel queues", Journal of Applied Probability 24, 1987).
     *
     * @param rate the arrival rate, which must be below the combined service rate
     * @param isConstant whether arrivals are evenly spaced
     */
    public static double waitAtMost(double rate, boolean isConstant, DurationDistribution service, int servers) {
        ServiceMoments moments = ServiceMoments.of(service);
        double load = requireLoad(rate * moments.mean() / servers);
        double ofArrivals = isConstant ? 0 : 1 / (rate * rate);
        double ofService = moments.square() - moments.mean() * moments.mean();
        double roundRobin = rate * (ofArrivals + ofService / servers) / (2 * (1 - load));
        return isConstant ? roundRobin : Math.min(roundRobin, waitOfOneServer(rate / servers, service));
    }

    /**
     * Returns the blocking probability of an M/M/c/K queue.
     *
     * @param offered the offered load: the arrival rate times the mean service time; any positive value
     * @param capacity the maximum number of operations in the system, waiting or in service
     */
    public static double loss(double offered, int servers, int capacity) {
        return full(offered, servers, capacity)[0];
    }

    /** Returns the mean wait of the admitted operations in an M/M/c/K queue; see {@link #loss}. */
    public static double waitWithLoss(double rate, double meanService, int servers, int capacity) {
        double[] full = full(rate * meanService, servers, capacity);
        return full[1] / (rate * (1 - full[0])) - meanService;
    }

    /**
     * Returns the blocking probability and the mean number of operations in the system, by a recurrence over the
     * capacity like that of Erlang B.
     */
    private static double[] full(double offered, int servers, int capacity) {
        double full = 1;
        double inSystem = 0;
        for (int size = 1; size <= capacity; size++) {
            double ratio = offered / Math.min(size, servers) * full;
            full = ratio / (1 + ratio);
            inSystem = full * size + (1 - full) * inSystem;
        }
        return new double[] {full, inSystem};
    }

    private static double requireLoad(double load) {
        if (!(load > 0 && load < 1)) {
            throw new IllegalArgumentException(
                    "load=" + load + " must be above 0 and below 1, or the queue grows without bound");
        }
        return load;
    }
}
