package dev.lockstep.scenario.engine;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.Observer;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.scenario.checks.ProgressCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lets virtual time pass in a {@link CalmPhase}, one event at a time and within its limits. */
final class SimulatedCalmPhase {

    /** The phase may have this many times the events of its run, or {@link #MIN_EVENT_LIMIT} if that is more. */
    private static final int EVENT_FACTOR = 10;

    private static final long MIN_EVENT_LIMIT = 2_000_000;

    /** A shorter phase takes a few hundredths of a second, whatever the length of its run. */
    private static final long NOTICEABLE_EVENTS = 100_000;

    private static final Duration TIME_LIMIT = Duration.ofHours(4);

    private final WiredSimulation wired;
    private final Simulation simulation;
    private final ProgressCheck check;
    private final CalmPhase phase;
    private final long runEvents;
    private final long eventLimit;
    private final long untilNanos;
    private long tickNanos;
    private boolean isFast;

    /**
     * Continues a simulation that has ended, but is still open.
     *
     * @param isShown whether the caller's observers and listeners, and the roles, receive the events of the phase
     */
    SimulatedCalmPhase(WiredSimulation wired, ProgressCheck check, boolean isShown) {
        RunComponents components = wired.components();
        this.wired = wired;
        this.check = check;
        this.simulation = wired.simulation();
        this.phase = new CalmPhase(components, check);
        this.runEvents = simulation.events();
        this.eventLimit = Math.max(MIN_EVENT_LIMIT, EVENT_FACTOR * runEvents);
        // the clock of an idle simulation has stayed at its last event
        long endNanos =
                check.watchdogs().stream().mapToLong(Watchdog::endNanos).max().orElseThrow();
        this.untilNanos = endNanos + TIME_LIMIT.toNanos();
        this.tickNanos = endNanos + CalmPhase.TICK_NANOS;
        List<Observer> observers = new ArrayList<>(isShown ? components.roleObservers() : List.of());
        observers.addAll(components.environment());
        observers.addAll(isShown ? wired.delivery().ofCaller() : List.of());
        observers.addAll(wired.checks().beginCalmPhase(simulation.hooks().checkActivity()));
        simulation.hooks().continueWith(observers, isShown, eventLimit);
        simulation.schedule(endNanos, phase);
    }

    /**
     * Dispatches at most this many events, and returns whether the phase continues.
     *
     * @throws InvariantViolation if a check fails, or the phase ends without a recovery
     */
    boolean advance(int events) {
        try {
            if (!simulation.hooks().runSome(tickNanos, events) || (simulation.stopReason() == null && tick())) {
                return true;
            }
        } catch (UnsupportedGuestException limit) {
            // the run itself could be simulated
            phase.cutShort("could not be simulated ("
                    + String.valueOf(limit.getMessage()).lines().findFirst().orElse("") + ")");
        }
        if (simulation.stopReason() == StopReason.EVENT_LIMIT) {
            phase.cutShort(String.format(Locale.ROOT, "reached its limit of %,d events", eventLimit));
        }
        end();
        return false;
    }

    private void end() {
        simulation.stop();
        try {
            wired.checks().endCalmPhase(simulation.nowNanos());
        } catch (InvariantViolation violation) {
            throw violation.at(simulation.seed(), simulation.nowNanos(), simulation.events(), -1);
        }
        long events = simulation.events() - runEvents;
        List<String> caveats = new ArrayList<>();
        if (check.watchdogs().stream().anyMatch(Watchdog::hasRecoveredLate)) {
            caveats.add("the run ended in a wait, and service returned in the calm phase");
        }
        if (events > Math.max(NOTICEABLE_EVENTS, EVENT_FACTOR * runEvents)) {
            caveats.add("the calm phase took over " + EVENT_FACTOR + " times the events of the run");
        }
        if (!caveats.isEmpty()) {
            wired.checks().noteOnProgress(String.join("; ", caveats));
        }
    }

    private boolean tick() {
        wired.checks().load().sample();
        if (!phase.tick(tickNanos)) {
            return false;
        } else if (tickNanos >= untilNanos) {
            phase.cutShort("reached its limit of " + DurationText.format(TIME_LIMIT));
            return false;
        } else if (!isFast && phase.maySpeedUp()) {
            isFast = true;
            simulation.schedule(tickNanos, phase.speedUp());
        }
        phase.lateHealing().ifPresent(action -> simulation.schedule(tickNanos, action));
        tickNanos += CalmPhase.TICK_NANOS;
        return true;
    }
}
