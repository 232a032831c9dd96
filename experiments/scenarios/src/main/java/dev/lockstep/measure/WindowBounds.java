package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

import dev.lockstep.node.Internal;
import dev.lockstep.workload.LoadPeriods;
import java.util.Arrays;
import java.util.Collection;

/**
 * Decides during a run which times are in its measurement window. The window opens once the {@link Startup} has ended and the
 * clients have settled, or at an earlier disturbance, and it covers only time under load. The opening never moves into the past,
 * so each operation can be classified when it ends.
 */
@Internal
public final class WindowBounds {
    /** Settling takes at most this part of the load. */
    private static final int MIN_SETTLINGS_PER_LOAD = 10;

    private final LoadPeriods load;
    private final Startup startup;
    private final boolean isFixed;
    private final long settlingNanos;
    private final long protocolReadyNanos;
    private final long clientsReadyNanos;
    private final long[] disturbancesNanos;

    /** The opening, once it has passed. */
    private long openedNanos = NEVER;

    /**
     * Creates the bounds of one run.
     *
     * @param isFixed whether the window opens with the load, regardless of the start-up
     * @param protocolReadyNanos when the protocol has finished a start-up that its clients do not notice
     * @param clientsReadyNanos when the last of many clients is expected to have made its first request
     * @param disturbancesNanos the times of administrative actions and load peaks
     */
    public WindowBounds(
            LoadPeriods load,
            int groups,
            boolean isFixed,
            long protocolReadyNanos,
            long clientsReadyNanos,
            Collection<Long> disturbancesNanos) {
        this.load = load;
        this.isFixed = isFixed;
        this.settlingNanos = Math.min(Startup.SETTLING_NANOS, load.nanosBetween(0, NEVER) / MIN_SETTLINGS_PER_LOAD + 1);
        this.startup = new Startup(groups, settlingNanos);
        this.protocolReadyNanos = protocolReadyNanos;
        this.clientsReadyNanos = clientsReadyNanos;
        this.disturbancesNanos =
                disturbancesNanos.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    Startup startup() {
        return startup;
    }

    public LoadPeriods load() {
        return load;
    }

    /** Returns when the window opens unless something else happens first, or {@link Availability#NEVER} if that is unknown. */
    public long openingNanos() {
        if (openedNanos != NEVER) {
            return openedNanos;
        } else if (isFixed) {
            return load.startNanos();
        }
        long readyNanos = startup.readyNanos();
        long settledNanos = readyNanos == NEVER
                ? NEVER
                : Math.max(Math.max(readyNanos, clientsReadyNanos) + settlingNanos, protocolReadyNanos);
        return Math.max(load.startNanos(), Math.min(settledNanos, firstDisturbanceNanos()));
    }

    /** Returns the latest end of a detected warm-up, which must not hide even a harmless fault. */
    public long warmUpLimitNanos() {
        return Math.min(firstDisturbanceNanos(), Math.max(startup.anyFaultNanos(), openingNanos()));
    }

    /** Returns the time of the first harmful fault, or of the first other disturbance after the start-up. */
    public long firstDisturbanceNanos() {
        return Math.min(startup.firstFaultNanos(), disturbanceFrom(startup.readyNanos()));
    }

    /** Returns the first action or load peak at or after a time, or NEVER. */
    private long disturbanceFrom(long timeNanos) {
        int found = Arrays.binarySearch(disturbancesNanos, timeNanos);
        int next = found < 0 ? -found - 1 : found;
        return next < disturbancesNanos.length ? disturbancesNanos[next] : NEVER;
    }

    /** Returns whether the window contains a time that has passed. */
    public boolean contains(long timeNanos) {
        if (openedNanos == NEVER && timeNanos >= openingNanos()) {
            openedNanos = openingNanos();
        }
        return timeNanos >= openedNanos && load.contains(timeNanos);
    }

    /** Returns whether a time that has passed is in the window, and closer to its end than to its opening. */
    boolean isInSecondHalf(long timeNanos) {
        return contains(timeNanos) && timeNanos - openedNanos >= load.endNanos() - timeNanos;
    }

    /**
     * Returns whether an operation that ends now is measured. One that the first disturbance catches in flight is too, because in
     * a closed loop no other would show the outage.
     */
    boolean measures(long startNanos, long endNanos) {
        return contains(startNanos)
                || (load.contains(startNanos)
                        && endNanos
                                > Math.min(
                                        firstDisturbanceNanos(),
                                        Math.max(startup.faultInServiceNanos(), openingNanos()))
                        && (startNanos >= startup.readyNanos() || includesStartup()));
    }

    /** Returns the time from the first request to the end of the start-up, or 0 if it did not end. */
    public long startupNanos() {
        return startup.readyNanos() == NEVER ? 0 : startup.readyNanos() - startup.firstInvokedNanos();
    }

    /** Returns whether the window opened before the start-up had ended. */
    public boolean includesStartup() {
        return openingNanos() < Math.max(startup.readyNanos(), protocolReadyNanos);
    }

    /** Returns the time until which a load must last to have a window, or NEVER if the start-up did not end. */
    public long neededNanos() {
        long readyNanos = startup.readyNanos();
        return readyNanos == NEVER
                ? NEVER
                : Math.max(readyNanos + Startup.SETTLING_NANOS, Math.max(protocolReadyNanos, load.startNanos()))
                        + Startup.SETTLING_NANOS;
    }

    /** Returns the next time at which the window may open or close, unless a fault opens it, or NEVER. */
    public long nextChangeNanos(long nowNanos) {
        long nextNanos = load.nextBoundNanos(nowNanos);
        if (!load.contains(nowNanos) || contains(nowNanos)) {
            return nextNanos;
        }
        long disturbanceNanos = disturbanceFrom(nowNanos + 1);
        return Math.min(Math.min(nextNanos, disturbanceNanos), Math.min(openingNanos(), nowNanos + settlingNanos));
    }
}
