package dev.lockstep.measure.window;

import static dev.lockstep.measure.window.ObservedPeriod.NEVER;
import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import com.google.common.primitives.Longs;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.availability.Disturbances;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.TraceDelayed;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Decides during a run which times are in its measurement window. The window opens once the {@link Startup} has ended and the
 * clients have settled, or at an earlier disturbance, and it covers only time under load. The opening never moves into the past,
 * so each operation can be classified when it ends.
 */
@Internal
public final class WindowBounds {
    private static final long SETTLING_NANOS = ONE_SECOND_NANOS;

    /** Settling takes at most this part of the load, so that a short run has a window. */
    private static final int MIN_SETTLINGS_PER_LOAD = 10;

    /** Slow start leaves at least this part of the load to the window: its end is the closest to a steady state. */
    private static final int PARTS_PER_LOAD = 4;

    private final Startup startup;
    private final boolean isFixed;
    private final Deadline deadline;
    private final long settlingNanos;
    private final Allowances allowances;

    /** The times of faults, administrative actions and load peaks. {@link Disturbances} may add to them on another thread. */
    private final NavigableSet<Long> disturbancesNanos = new ConcurrentSkipListSet<>();

    private LoadPeriods load;
    private int cutRows;

    /** The opening, once it has passed. */
    private long openedNanos = NEVER;

    /** The value of {@link #settledNanos} when the window opened. */
    private long finalSettledNanos = NEVER;

    /**
     * What can delay an undisturbed opening.
     *
     * @param protocolReadyNanos when the protocol has finished a start-up that its clients do not notice. A disturbance ends it
     * @param clientsReadyNanos when the last of many clients is expected to have made its first request
     * @param maxFillingNanos the most time that a load which begins at the first success gets for its first responses. It gets as
     *     long as the start-up took, which includes one latency
     * @param slowStartNanos the time after the first success in which new connections open their congestion windows
     */
    public record Allowances(
            long protocolReadyNanos, long clientsReadyNanos, long maxFillingNanos, long slowStartNanos) {
        public static final Allowances NONE = new Allowances(0, 0, 0, 0);
    }

    /**
     * Creates the bounds of one run.
     *
     * @param isFixed whether the window opens with the load, regardless of the start-up
     */
    public WindowBounds(LoadPeriods load, int groups, boolean isFixed, Deadline deadline, Allowances allowances) {
        this.load = load;
        this.isFixed = isFixed;
        this.deadline = deadline;
        this.settlingNanos = Math.min(SETTLING_NANOS, load.nanosBetween(0, NEVER) / MIN_SETTLINGS_PER_LOAD + 1);
        this.startup = new Startup(groups, settlingNanos);
        this.allowances = allowances;
    }

    /** Returns the longest delay of the opening that an allowance for clients or first responses may cause. */
    public static long maxAllowanceNanos(LoadPeriods load) {
        return (load.endNanos() - load.startNanos()) / 3;
    }

    /** Records the start of a fault, an administrative action or a load peak, at the latest when it happens. */
    public void disturbed(long timeNanos) {
        disturbancesNanos.add(timeNanos);
    }

    public void delayed(TraceDelayed delay) {
        load = load.after(delay);
        cutRows = delay.cutRows();
    }

    /** Returns the number of rows of a trace that waiting for the cluster has moved past the end of the load. */
    public int cutRows() {
        return cutRows;
    }

    public Startup startup() {
        return startup;
    }

    public LoadPeriods load() {
        return load;
    }

    /** Returns when the window opens unless something else happens first, or {@link ObservedPeriod#NEVER} if that is unknown. */
    public long openingNanos() {
        if (openedNanos != NEVER) {
            return openedNanos;
        } else if (isFixed) {
            return load.startNanos();
        }
        long readyNanos = startup.readyNanos();
        long fillingNanos = Math.min(readyNanos - startup.firstInvokedNanos(), allowances.maxFillingNanos);
        long servingNanos = Math.max(
                after(Math.max(readyNanos, allowances.clientsReadyNanos), settlingNanos),
                Math.max(after(readyNanos, fillingNanos), Math.min(slowStartEndNanos(), lastPartNanos())));
        long undisturbedNanos =
                Math.max(servingNanos, Math.min(allowances.protocolReadyNanos, firstDisturbanceNanos()));
        return Math.max(load.startNanos(), Math.min(undisturbedNanos, disturbedOpeningNanos()));
    }

    private boolean hasSlowStart() {
        return allowances.slowStartNanos > settlingNanos;
    }

    private long slowStartEndNanos() {
        return after(startup.readyNanos(), allowances.slowStartNanos);
    }

    private long lastPartNanos() {
        return load.endNanos() - (load.endNanos() - load.startNanos()) / PARTS_PER_LOAD;
    }

    /** Returns whether the connections may be in slow start at a time that has passed. */
    public boolean isInSlowStart(long timeNanos) {
        return hasSlowStart() && startup.readyNanos() <= timeNanos && timeNanos < slowStartEndNanos();
    }

    /** Returns whether the window opened during slow start because the load was about to end. */
    public boolean cutsSlowStartShort() {
        return openingNanos() >= lastPartNanos() && isInSlowStart(openingNanos());
    }

    /** Returns the opening without the {@link Allowances}, which cannot excuse a wait. */
    public long settledNanos() {
        return finalSettledNanos != NEVER
                ? finalSettledNanos
                : Math.min(after(startup.readyNanos(), settlingNanos), disturbedOpeningNanos());
    }

    /** A disturbance opens the window at once after the start-up, and before its end if the first request misses its deadline. */
    private long disturbedOpeningNanos() {
        long afterNanos = disturbanceFrom(startup.readyNanos());
        long duringNanos = Math.max(firstDisturbanceNanos(), after(startup.firstInvokedNanos(), deadline.nanos()));
        return duringNanos < startup.finalNanos() ? Math.min(duringNanos, afterNanos) : afterNanos;
    }

    private static long after(long timeNanos, long nanos) {
        return timeNanos == NEVER ? NEVER : timeNanos + nanos;
    }

    /** Returns the time of the first fault, action or load peak, or NEVER. */
    public long firstDisturbanceNanos() {
        return disturbanceFrom(0);
    }

    private long disturbanceFrom(long timeNanos) {
        Long next = disturbancesNanos.isEmpty() ? null : disturbancesNanos.ceiling(timeNanos);
        return next == null ? NEVER : next;
    }

    /** Returns the latest end of a detected warm-up, which must not hide a disturbance. */
    public long warmUpLimitNanos() {
        return Math.max(firstDisturbanceNanos(), openingNanos());
    }

    /** Returns whether the window contains a time that has passed. */
    public boolean contains(long timeNanos) {
        if (openedNanos == NEVER && timeNanos >= openingNanos()) {
            finalSettledNanos = settledNanos() <= timeNanos ? settledNanos() : NEVER;
            openedNanos = openingNanos();
        }
        return timeNanos >= openedNanos && load.contains(timeNanos);
    }

    /** Returns whether the load has ended by a time that has passed. Until the start-up ends, a trace that waits can still extend it. */
    public boolean hasClosed(long timeNanos) {
        return !load.isEmpty() && timeNanos >= load.endNanos() && !(load.canExtend() && startup.readyNanos() == NEVER);
    }

    /** Returns whether a time that has passed is in the window, and closer to its end than to its opening. */
    boolean isInSecondHalf(long timeNanos) {
        return contains(timeNanos) && timeNanos - openedNanos >= load.endNanos() - timeNanos;
    }

    /**
     * Returns whether an operation that ends now is measured. One that the first disturbance catches in flight is too, because in
     * a closed loop no other would show the outage.
     */
    public boolean measures(long startNanos, long endNanos) {
        return contains(startNanos)
                || (load.contains(startNanos)
                        && endNanos > disturbedOpeningNanos()
                        && (startNanos >= startup.readyNanos() || includesStartup()));
    }

    /** Returns for how long a load that waits for the cluster was held, on average over the groups. */
    public long heldNanos() {
        return startup.meanNanosBefore(openingNanos());
    }

    /** Returns when the last group stopped holding a load that waits for the cluster, or NEVER. */
    public long releaseNanos() {
        return Math.min(startup.readyNanos(), openingNanos());
    }

    /** Returns whether the window opened before the start-up had ended. */
    public boolean includesStartup() {
        return openingNanos() < Math.max(startup.readyNanos(), allowances.protocolReadyNanos);
    }

    /** Returns the time until which a load must last to have a window, or NEVER if the start-up did not end. */
    public long neededNanos() {
        if (startup.readyNanos() == NEVER) {
            return NEVER;
        }
        long settledNanos =
                Longs.max(startup.readyNanos() + SETTLING_NANOS, allowances.protocolReadyNanos, load.startNanos());
        long lastPartNanos = (slowStartEndNanos() - load.startNanos()) / (PARTS_PER_LOAD - 1);
        return Math.max(settledNanos + SETTLING_NANOS, hasSlowStart() ? slowStartEndNanos() + lastPartNanos : 0);
    }

    /** Returns the next time at which the window may open or close, unless a fault opens it, or NEVER. */
    public long nextChangeNanos(long nowNanos) {
        long nextNanos = load.nextBoundNanos(nowNanos);
        // until the start-up ends, a trace that waits can still extend the load
        boolean mayOpen = load.contains(nowNanos)
                || (nowNanos >= load.startNanos() && load.canExtend() && startup.readyNanos() == NEVER);
        if (!mayOpen || contains(nowNanos)) {
            return nextNanos;
        }
        // a first request or success that comes now cannot open the window any sooner
        long soonestNanos = nowNanos
                + (startup.firstInvokedNanos() == NEVER ? Math.min(settlingNanos, deadline.nanos()) : settlingNanos);
        return Math.min(
                Math.min(nextNanos, disturbanceFrom(nowNanos + 1)),
                Math.min(openingNanos() > nowNanos ? openingNanos() : NEVER, soonestNanos));
    }
}
