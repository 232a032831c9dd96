package dev.lockstep.control;

import dev.lockstep.control.ControllerConfig.AdaptiveLoad;
import dev.lockstep.data.NumberFormats;
import java.util.OptionalDouble;

/**
 * Adjusts the offered load to the highest rate at which operations succeed in time. The rate grows geometrically, and
 * falls to somewhat below the measured throughput after a bad window. Near the rate of the last bad window it grows
 * more slowly, because an overload shows only after the deadline, when a backlog has already formed.
 */
final class LoadAdapter implements Controller {

    /** The fraction of the measured throughput that is offered after an overload, so that the backlog drains. */
    private static final double BACKOFF = 0.8;

    /** The largest reduction in one window. An outage has no throughput from which to estimate the capacity. */
    private static final double MIN_REDUCTION = 0.5;

    /** Arrivals are scheduled one ahead, so a rate near zero would never recover. */
    private static final double MIN_FACTOR = 0.01;

    private static final double CAUTIOUS_STEP = 0.1;

    /** The range around the estimated capacity in which the step is cautious. */
    private static final double NEAR = 1.3;

    private final AdaptiveLoad config;

    /** The factor that matched the throughput of the last overload, or 0. */
    private double capacity;

    LoadAdapter(AdaptiveLoad config) {
        this.config = config;
    }

    @Override
    public void control(Window window, Controls controls) {
        OptionalDouble ratio = window.successRatio();
        if (ratio.isEmpty() || window.invoked() == 0) {
            return;
        }
        double factor = window.loadFactor();
        double served = (double) window.succeeded() / window.invoked();
        double next;
        if (ratio.getAsDouble() >= config.successRatio()) {
            if (isBacklogGrowing(window)) {
                return;
            }
            boolean isNearCapacity = factor * NEAR > capacity && factor < capacity * NEAR;
            next = factor * (1 + config.step() * (isNearCapacity ? CAUTIOUS_STEP : 1));
        } else if (served > 1) {
            // the backlog is already draining
            return;
        } else {
            capacity = factor * served;
            next = factor * Math.max(MIN_REDUCTION, BACKOFF * served);
        }
        next = Math.min(config.maxFactor(), Math.max(MIN_FACTOR, next));
        if (next != factor) {
            controls.setLoadFactor(next);
            controls.note(NumberFormats.fixed(100 * ratio.getAsDouble(), 1) + " % succeeded in time, at "
                    + NumberFormats.integer(
                            Math.round(window.metric("throughput").orElse(0)))
                    + " op/s");
        }
    }

    /** Returns whether completions trail arrivals by more than twice the standard deviation of Poisson arrivals. */
    private static boolean isBacklogGrowing(Window window) {
        return window.invoked() - window.succeeded() - window.failed() > 2 * Math.sqrt((double) window.invoked());
    }
}
