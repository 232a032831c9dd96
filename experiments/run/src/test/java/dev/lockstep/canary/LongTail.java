package dev.lockstep.canary;

import dev.lockstep.network.LinkModel;
import java.time.Duration;
import java.util.List;

/**
 * A link model whose usual delay is about 2 ms, far below its bound.
 *
 * @param stalls whether the bound is reached in one millisecond of every 20 s, instead of by a Pareto distribution
 */
record LongTail(boolean stalls, Duration maxDelay) implements LinkModel {

    /** Returns the assignments that give a scenario each kind of long tail. */
    static List<String> assignments() {
        String model = "network.model={type: " + LongTail.class.getName() + ", settings: {stalls: %s, maxDelay: %s}}";
        return List.of(model.formatted(false, "2s"), model.formatted(false, "1h"), model.formatted(true, "2s"));
    }

    /** A tail that is frequent enough to raise the limit of a pass beyond a minute. */
    record Frequent() implements LinkModel {

        @Override
        public long delayNanos(Link link) {
            return link.random("delay") < 0.004 ? maxDelay().toNanos() : 0;
        }

        @Override
        public Duration maxDelay() {
            return Duration.ofSeconds(6);
        }
    }

    @Override
    public long delayNanos(Link link) {
        if (stalls) {
            return link.timeNanos() / 1_000_000 % 20_000 == 7_000 ? maxDelay.toNanos() : 2_000_000;
        }
        return (long) Math.min((double) maxDelay.toNanos(), 1e6 / Math.sqrt(1 - link.random("delay")));
    }
}
