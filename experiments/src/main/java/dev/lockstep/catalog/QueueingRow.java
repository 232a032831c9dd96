package dev.lockstep.catalog;

/**
 * A queue in closed form and as simulated. Times are in milliseconds.
 *
 * @param law kind of queue, in Kendall's notation
 * @param load offered load per server
 * @param operations number of operations
 * @param expectedWaitMillis mean wait in closed form, or its upper bound
 * @param isBound whether theory gives only an upper bound
 * @param waitMillis mean wait as simulated, after the warm-up
 * @param lowMillis lower end of the run's own 99 % interval of it
 * @param highMillis upper end
 * @param inputAsPlanned whether arrivals came at the planned rate, services took as long as planned, and each wait was what
 *     the operation before it left of the servers' time, all within their 99.9 % intervals; if not, what narrows the
 *     interval of the wait may hide an error
 * @param isLongEnough whether the run is long compared with the queue's correlation time; if not, the interval is too
 *     narrow
 * @param expectedLoss fraction of rejected operations, in closed form
 * @param loss the same as simulated
 * @param inSystem mean number of operations in the system, as the kernel counts them in inboxes and on CPUs
 * @param rateTimesLatency the same by Little's law: operations that succeeded per second, times their mean latency as
 *     clients measured it
 */
public record QueueingRow(
        String law,
        double load,
        long operations,
        double expectedWaitMillis,
        boolean isBound,
        double waitMillis,
        double lowMillis,
        double highMillis,
        boolean inputAsPlanned,
        boolean isLongEnough,
        double expectedLoss,
        double loss,
        double inSystem,
        double rateTimesLatency) {

    /** A row of a run that is long enough. */
    public QueueingRow(
            String law,
            double load,
            long operations,
            double expectedWaitMillis,
            boolean isBound,
            double waitMillis,
            double lowMillis,
            double highMillis,
            boolean inputAsPlanned,
            double expectedLoss,
            double loss,
            double inSystem,
            double rateTimesLatency) {
        this(
                law,
                load,
                operations,
                expectedWaitMillis,
                isBound,
                waitMillis,
                lowMillis,
                highMillis,
                inputAsPlanned,
                true,
                expectedLoss,
                loss,
                inSystem,
                rateTimesLatency);
    }

    /** The kernel's and the clients' counts differ by operations in flight at the end, and by histogram rounding. */
    private static final double LITTLE_TOLERANCE = 0.002;

    /** Whether the closed form lies in the interval, or a bound is met, and the interval can be trusted. */
    boolean agrees() {
        return inputAsPlanned && covers();
    }

    private boolean covers() {
        return lowMillis <= expectedWaitMillis && (isBound || expectedWaitMillis <= highMillis);
    }

    /** What is wrong with the row; empty if nothing is. */
    String remark() {
        String input = inputAsPlanned ? "" : "input not as planned ";
        return input
                + (isLongEnough ? "" : "too short ")
                + (covers() ? "" : "outside ")
                + (little() ? "" : "violates Little's law");
    }

    /** Whether Little's law holds. */
    boolean little() {
        return Math.abs(inSystem - rateTimesLatency) <= LITTLE_TOLERANCE * inSystem;
    }

    /** The half width of the interval, relative to the mean. */
    double halfWidth() {
        return (highMillis - lowMillis) / 2 / waitMillis;
    }
}
