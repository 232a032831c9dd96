package dev.lockstep.cli.shared;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The time that an interrupted simulation has to stop with a partial result. It must pass both on the clock and in CPU
 * time, so that a busy machine does not lose the result.
 */
final class GracePeriod {

    /** Leaves time to print or exit within the two seconds that the manual promises. */
    private static final Duration LENGTH = Duration.ofMillis(1_200);

    private final Supplier<Duration> wallTime;
    private final Supplier<Duration> cpuTime;
    private final Duration wallEnd;
    private final Duration cpuEnd;

    GracePeriod(Supplier<Duration> wallTime, Supplier<Duration> cpuTime) {
        this.wallTime = wallTime;
        this.cpuTime = cpuTime;
        wallEnd = wallTime.get().plus(LENGTH);
        cpuEnd = cpuTime.get().plus(LENGTH);
    }

    static GracePeriod start() {
        return new GracePeriod(
                () -> Duration.ofNanos(System.nanoTime()),
                () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
    }

    boolean isOver() {
        return wallTime.get().compareTo(wallEnd) >= 0 && cpuTime.get().compareTo(cpuEnd) >= 0;
    }
}
