package dev.lockstep.queueing;

import java.util.Arrays;

/**
 * Control variates that reduce the variance of the estimated mean wait in a queue with Poisson arrivals.
 *
 * <p>The first is the difference between a wait and its conditional expectation at the previous arrival, given the
 * times at which the servers become free. This martingale difference has mean 0 for any queue (Henderson and Glynn,
 * "Approximating martingales for variance reduction in Markov process simulation", Mathematics of Operations Research
 * 27, 2002). The others are the inter-arrival time and the service time. None depends on the closed form of the mean
 * wait.
 */
public final class WaitControls {

    /** The number of control variates. */
    static final int COUNT = 3;

    private final double ratePerNano;
    private final double meanServiceNanos;
    private final boolean isServiceRandom;
    private final int firstServer;
    private final long[] freeAtNanos;
    private final double[] observed = new double[COUNT];
    private long lastInvokedNanos;
    private double expectedWaitNanos;

    /**
     * Creates the control variates for an initially empty queue with unlimited capacity.
     *
     * @param ratePerNano the true arrival rate
     * @param meanServiceNanos the true mean service time
     * @param isServiceRandom whether the service time varies; a constant is useless as a control variate
     * @param firstServer the node id of the first server
     * @param servers the number of servers
     */
    public WaitControls(
            double ratePerNano, double meanServiceNanos, boolean isServiceRandom, int firstServer, int servers) {
        this.ratePerNano = ratePerNano;
        this.meanServiceNanos = meanServiceNanos;
        this.isServiceRandom = isServiceRandom;
        this.firstServer = firstServer;
        this.freeAtNanos = new long[servers];
    }

    /** Returns the true means of the control variates in use. */
    double[] means() {
        double[] means = {1, 1 / ratePerNano, meanServiceNanos};
        return isServiceRandom ? means : Arrays.copyOf(means, COUNT - 1);
    }

    /**
     * Returns the control variates of the next operation, in arrival order.
     *
     * @param node the node id of its server
     * @return an array that is valid until the next call
     */
    double[] next(int node, long invokedNanos, long waitNanos, long serviceNanos) {
        observed[0] = 1 + (waitNanos - expectedWaitNanos) * ratePerNano;
        observed[1] = invokedNanos - lastInvokedNanos;
        observed[2] = serviceNanos;
        freeAtNanos[node - firstServer] = invokedNanos + waitNanos + serviceNanos;
        lastInvokedNanos = invokedNanos;
        expectedWaitNanos = expectedWait(firstFree() - invokedNanos);
        return observed;
    }

    /**
     * Returns the expected remaining busy time at the next arrival, after an exponential gap; 0 if the server is
     * already idle.
     */
    private double expectedWait(double busyNanos) {
        return busyNanos <= 0 ? 0 : busyNanos + StrictMath.expm1(-ratePerNano * busyNanos) / ratePerNano;
    }

    private long firstFree() {
        long first = freeAtNanos[0];
        for (long free : freeAtNanos) {
            first = Math.min(first, free);
        }
        return first;
    }
}
