package dev.lockstep.explore.generate;

import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The range of a protocol's timeouts, which is the time scale for generated faults. Much shorter faults have no effect,
 * and much longer ones leave little to observe.
 *
 * @param shortest the shortest timeout
 * @param longest the longest timeout
 */
public record TimeoutScale(Duration shortest, Duration longest) {

    public static TimeoutScale of(Deployment<?> deployment) {
        List<Duration> timeouts = ProtocolTimeouts.of(deployment);
        return new TimeoutScale(Collections.min(timeouts), Collections.max(timeouts));
    }

    /**
     * Returns a log-uniformly distributed duration.
     *
     * @param minMultiple the lower bound, as a multiple of the shortest timeout
     * @param maxMultiple the upper bound, as a multiple of the longest timeout
     */
    public Duration sample(KeyedDraw draw, String purpose, double minMultiple, double maxMultiple) {
        double from = minMultiple * shortest.toNanos();
        double to = Math.max(from, maxMultiple * longest.toNanos());
        double nanos = from * StrictMath.pow(to / from, draw.unit(purpose));
        // round to tenths of a millisecond for readability
        return Duration.ofNanos(Math.multiplyExact(Math.max(1, Math.round(nanos / 1e5)), 100_000));
    }
}
