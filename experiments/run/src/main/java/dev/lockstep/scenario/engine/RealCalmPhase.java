package dev.lockstep.scenario.engine;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.scenario.checks.ProgressCheck;
import dev.lockstep.scenario.checks.RunChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Ends {@code progress} on real threads, and lets wall-clock time pass in a {@link CalmPhase} if the check needs one. */
final class RealCalmPhase implements RealTimeHost.Epilogue {

    /** The phase may last for as long as its run, plus this many limits of {@code progress}: enough to see a deadline missed. */
    private static final int LIMITS = 3;

    private final RunComponents components;
    private final RunChecks checks;
    private final ProgressCheck check;
    private final List<Observer> ofHost;
    private final LongConsumer atEndOfRun;

    private boolean hasEnded;
    private boolean hasBegun;
    private long lastNanos;
    private @Nullable InvariantViolation violation;

    /**
     * Creates the end of a run whose host delivers events to the check on the coordinator's thread.
     *
     * @param ofHost the observers that apply faults to real processes
     * @param atEndOfRun receives the time of the end if a phase follows, to take the last readings
     */
    RealCalmPhase(
            RunComponents components,
            RunChecks checks,
            ProgressCheck check,
            List<Observer> ofHost,
            LongConsumer atEndOfRun) {
        this.ofHost = ofHost;
        this.components = components;
        this.checks = checks;
        this.check = check;
        this.atEndOfRun = atEndOfRun;
    }

    @Override
    public boolean isNeeded(long endNanos) {
        hasEnded = true;
        finishCheck(endNanos);
        check.watchdogs().forEach(Watchdog::acceptQueue);
        return violation == null && check.needsCalmPhase();
    }

    @Override
    public List<Observer> observers() {
        List<Observer> observers = new ArrayList<>(components.environment());
        observers.addAll(ofHost);
        observers.add(check.invariant());
        return observers;
    }

    @Override
    public void begin(RealTimeHost host) {
        hasBegun = true;
        atEndOfRun.accept(host.nowNanos());
        CalmPhase phase = new CalmPhase(components, check);
        Duration limit = checks.limits()
                .limit()
                .multipliedBy(LIMITS)
                .plus(components.scenario().duration());
        phase.run(host);
        tick(host, phase, host.nowNanos(), limit);
    }

    private void tick(RealTimeHost host, CalmPhase phase, long fromNanos, Duration limit) {
        lastNanos = host.nowNanos();
        if (!phase.tick(lastNanos)) {
            host.stop();
        } else if (lastNanos - fromNanos >= limit.toNanos()) {
            phase.cutShort("reached its limit of " + DurationText.format(limit));
            host.stop();
        } else {
            phase.lateHealing().ifPresent(action -> action.run(host));
            host.schedule(lastNanos + CalmPhase.TICK_NANOS, _ -> tick(host, phase, fromNanos, limit));
        }
    }

    /** Completes the check after the host has stopped without a failure, and returns its violation, if any. */
    @Nullable
    InvariantViolation finish(long endNanos) {
        if (hasBegun || !hasEnded) {
            finishCheck(hasBegun ? lastNanos : endNanos);
        }
        return violation;
    }

    private void finishCheck(long nowNanos) {
        try {
            check.invariant().finish(nowNanos);
        } catch (InvariantViolation found) {
            violation = found.at(components.seed(), nowNanos, 0, -1);
        }
    }
}
