package dev.lockstep.threads.scheduler;

import dev.lockstep.random.Mix;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The random choices of an incarnation. They are keyed, so that removing a fault or a message leaves unrelated choices
 * unchanged.
 */
final class Choices {
    private final Incarnation.Settings settings;
    private final Map<Long, SplittableRandom> byThreadName = new TreeMap<>();
    private SplittableRandom schedule;
    private long scheduleNanos = Long.MIN_VALUE;

    Choices(Incarnation.Settings settings) {
        this.settings = settings;
        schedule = new SplittableRandom(Mix.mix(settings.scheduleKey(), scheduleNanos));
    }

    /** Returns the source of scheduling choices, whose key is (node, time, index within the instant). */
    SplittableRandom forScheduler(long nowNanos) {
        if (nowNanos != scheduleNanos) {
            scheduleNanos = nowNanos;
            schedule = new SplittableRandom(Mix.mix(settings.scheduleKey(), nowNanos));
        }
        return schedule;
    }

    /**
     * Returns 64 random bits, whose key is (incarnation, thread name, index for that name). An election timeout thus
     * depends neither on the number of request ids generated before it nor on the exact time.
     */
    long forGuest(GuestThread thread) {
        if (thread.randomNumbers == null) {
            thread.randomNumbers =
                    byThreadName.computeIfAbsent(key(thread.getName()), seed -> new SplittableRandom(seed));
        }
        return thread.randomNumbers.nextLong();
    }

    /** Ignores digits, which usually count the threads that were started earlier. */
    private long key(String threadName) {
        return threadName.chars().filter(c -> c < '0' || c > '9').asLongStream().reduce(settings.seed(), Mix::mix);
    }
}
