package dev.lockstep.scenario.real;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ClockResolution;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNote.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides whether the timings of a real run are invalid, or need a note.
 *
 * <p>Where the operating system does not report the scheduling delay, a thread sleeps for 1 ms at a time, and sums the delays
 * that exceed the timer's resolution by over 1 ms. The run's GC pauses are subtracted, and so is the time in which it occupied
 * all cores itself. That is estimated as the square of their utilization, or with one core as the utilization. For example, a
 * delay in 40 % of the time leaves 15 % if the run used two of four cores. The sleeping thread's CPU time counts for the JVM,
 * but not for the replicas.
 */
@Internal
public final class TimingValidity {

    /** A scheduling delay or a timer's resolution matters above this fraction of the time that it is compared with. */
    private static final double TOLERANCE = 0.05;

    /** Throttling in a higher fraction of the periods can determine the p99 latency. */
    private static final double MAX_THROTTLED = 0.01;

    /** A clock that charges each tick to the running thread has a standard error of 10 % at this count. */
    private static final int MIN_TICKS = 100;

    private TimingValidity() {}

    /**
     * Returns the metrics of the scheduling delay. A run delays a thread only in a GC pause, or while it occupies all cores. That takes
     * two or more threads at once, so the fraction of that time is estimated as the square of its utilization, unless there is one core.
     *
     * @param jvm the usage of the JVM in which a thread was overdue
     * @param childCores the mean number of cores that the run's other processes used
     */
    public static Map<String, Double> delayMetrics(long overdueNanos, ResourceUse jvm, double childCores, int cores) {
        double nanos = Math.max(1, jvm.measuredNanos());
        double delayed =
                (overdueNanos - Objects.requireNonNullElse(jvm.garbage().pausedNanos(), 0L)) / nanos;
        double utilization = (Objects.requireNonNullElse(jvm.processCpuNanos(), 0L) / nanos + childCores) / cores;
        double occupied = cores == 1 ? utilization : utilization * utilization;
        return ImmutableMap.of(
                ResourceValues.DELAYED, Math.clamp(delayed, 0, 1),
                ResourceValues.DELAYED_BY_OTHERS, Math.max(0, Math.min(1, delayed) - occupied));
    }

    public static Optional<String> whyInvalid(ResourceUse use, Map<String, Number> metrics) {
        if (use.system().waitedNanos() != null && use.system().othersNanos() != null && use.processCpuNanos() != null) {
            return Optional.ofNullable(use.contendedNanos()).map(TimingValidity::waited);
        }
        Number delayed = metrics.get(ResourceValues.DELAYED_BY_OTHERS);
        if (delayed == null) {
            return Optional.of("the scheduling delay was not measured, so other processes may have interfered.");
        }
        return delayed.doubleValue() > TOLERANCE
                ? Optional.of(waited(Math.round(delayed.doubleValue() * use.measuredNanos())))
                : Optional.empty();
    }

    private static String waited(long nanos) {
        return String.format(
                Locale.ROOT,
                "other processes were busy, and runnable threads waited %.1f s for a core. Run it again when the machine is idle.",
                nanos / 1e9);
    }

    /** Returns the notes on the timings of a run whose network has this longest round trip. */
    public static List<RunNote> notes(
            ResourceUse use, Map<String, Number> metrics, ClockResolution clocks, Duration roundTrip) {
        List<RunNote> notes = new ArrayList<>();
        double delayed = metrics.getOrDefault(ResourceValues.DELAYED, 0).doubleValue();
        if (whyInvalid(use, metrics).isPresent()) {
            notes.add(new RunNote(Kind.INVALID_TIMINGS, "other processes competed for the cores", 0));
        } else if (delayed > TOLERANCE) {
            notes.add(new RunNote(Kind.SCHEDULING_DELAY, "the run itself or other processes delayed threads", delayed));
        }
        double throttled = metrics.getOrDefault(ResourceValues.THROTTLED, 0).doubleValue();
        if (throttled > MAX_THROTTLED) {
            notes.add(new RunNote(Kind.THROTTLED, "a CPU quota throttled the threads", throttled));
        }
        if (clocks.timerNanos() > TOLERANCE * roundTrip.toNanos()) {
            notes.add(new RunNote(
                    Kind.COARSE_TIMER, "the timer cannot resolve the network's delays", clocks.timerNanos() / 1e6));
        }
        Long cpuNanos = use.replicas().stream()
                .map(ResourceUse.NodeUse::use)
                .reduce(new ThreadUse(0L, 0L), ThreadUse::plus)
                .cpuNanos();
        if (cpuNanos != null && cpuNanos < MIN_TICKS * clocks.cpuNanos()) {
            notes.add(new RunNote(
                    Kind.COARSE_CPU_CLOCK,
                    "the replicas' CPU time is less than " + MIN_TICKS + " clock ticks",
                    clocks.cpuNanos() / 1e6));
        }
        return notes;
    }
}
