package dev.lockstep.explore.generate;

import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;

/**
 * Samples the durations of faults on two time scales: message delays and timeouts.
 *
 * @param scale the scale of the protocol's timeouts
 * @param delayScale the scale of a message's network delay
 * @param healAt the end of the fault-injection phase
 * @param syncNanos the median duration of a sync on a healthy disk
 * @param messageNanos the time that a healthy node takes to receive and send a message
 */
public record FaultTiming(
        TimeoutScale scale, TimeoutScale delayScale, Duration healAt, double syncNanos, double messageNanos) {

    private static final double HALF = 0.5;

    /** The limit on the duration of one slowed step, because healing does not speed up a step in progress. */
    private static final double LONGEST_STEP_NANOS = 1.2e9;

    private static final double MAX_SLOWDOWN = 10_000;

    /** Returns the timing for a cluster whose faults heal at the given time. */
    public static FaultTiming of(Scenario cluster, Environment environment, Duration healAt) {
        return new FaultTiming(
                TimeoutScale.of(cluster.deployment()),
                new TimeoutScale(environment.delay(), environment.delay()),
                healAt,
                environment.syncNanos(),
                environment.messageNanos());
    }

    FaultTiming healingAt(Duration time) {
        return new FaultTiming(scale, delayScale, time, syncNanos, messageNanos);
    }

    /** Returns the largest factor by which a node may be slowed down. */
    double maxSlowdown(int replicas) {
        double stepNanos = Math.max(syncNanos, messageNanos * replicas);
        return Math.clamp(Math.floor(LONGEST_STEP_NANOS / stepNanos), 2, MAX_SLOWDOWN);
    }

    /** Returns a uniformly distributed time between {@code from} and the healing. */
    Duration anyTimeFrom(KeyedDraw draw, Duration from) {
        return from.plusMillis(draw.below("at", healAt.minus(from).toMillis()));
    }

    /** Returns a short duration: a few message delays, or a fraction of a timeout. */
    public Duration brief(KeyedDraw draw, String purpose) {
        return draw.happens("soon " + purpose, HALF)
                ? delayScale.sample(draw, purpose, 0.2, 8)
                : scale.sample(draw, purpose, 0.005, 1);
    }

    /** Returns the duration of a write on a stalled disk: a few message delays, or long enough to miss heartbeats. */
    public Duration stalledWrite(KeyedDraw draw, String purpose) {
        return draw.happens("short " + purpose, HALF)
                ? delayScale.sample(draw, purpose, 0.2, 8)
                : new TimeoutScale(scale.shortest(), scale.shortest()).sample(draw, purpose, 0.1, 0.5);
    }

    /** Returns {@code lasts}, capped so that a fault that begins at {@code at} ends by the healing. */
    public Duration capped(Duration at, Duration lasts) {
        Duration remaining = healAt.minus(at);
        return remaining.isNegative() ? Duration.ZERO : remaining.compareTo(lasts) < 0 ? remaining : lasts;
    }
}
