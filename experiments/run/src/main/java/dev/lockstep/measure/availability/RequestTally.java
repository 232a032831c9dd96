package dev.lockstep.measure.availability;

/**
 * Counts the requests that were served in time, and those that were not.
 *
 * <p>A closed loop sends nothing while it waits, so a long outage delays only a few of its requests (coordinated omission). The
 * time that unserved requests occupied the loop therefore counts as the number of served requests that would have fit into it.
 */
final class RequestTally {

    private long served;
    private long unserved;
    private long servedInLoop;
    private long unservedInLoop;
    private double servedLoopNanos;
    private double unservedLoopNanos;

    /** Adds a request; {@code thinkNanos} is {@link ThinkTimes#OPEN_LOOP} unless a closed loop sent it. */
    void add(boolean isServed, long latencyNanos, long thinkNanos) {
        boolean isInLoop = thinkNanos != ThinkTimes.OPEN_LOOP;
        if (isServed) {
            served++;
            servedInLoop += isInLoop ? 1 : 0;
            servedLoopNanos += isInLoop ? (double) latencyNanos + thinkNanos : 0;
        } else {
            unserved++;
            unservedInLoop += isInLoop ? 1 : 0;
            unservedLoopNanos += isInLoop ? (double) latencyNanos + thinkNanos : 0;
        }
    }

    /** Adds the requests of another tally, and returns this one. */
    RequestTally include(RequestTally other) {
        served += other.served;
        unserved += other.unserved;
        servedInLoop += other.servedInLoop;
        unservedInLoop += other.unservedInLoop;
        servedLoopNanos += other.servedLoopNanos;
        unservedLoopNanos += other.unservedLoopNanos;
        return this;
    }

    boolean isEmpty() {
        return served + unserved == 0;
    }

    /**
     * Returns the fraction of requests served in time, or 0 if none were.
     *
     * @param overall the tally of all requests, which sets the pace of the loop if none of these was served in it
     */
    double fraction(RequestTally overall) {
        RequestTally pace = servedLoopNanos == 0 ? overall : this;
        double displaced = pace.servedLoopNanos == 0 ? 0 : unservedLoopNanos * pace.servedInLoop / pace.servedLoopNanos;
        return served == 0 ? 0 : served / (served + unserved + Math.max(0, displaced - unservedInLoop));
    }
}
