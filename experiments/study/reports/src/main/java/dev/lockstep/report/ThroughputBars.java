package dev.lockstep.report;

import dev.lockstep.data.DurationText;
import dev.lockstep.measure.LatencyInterval;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The sparkline of a timeline. A bar shows the worst second of its column, because the mean would hide a short outage.
 * A partial second never lowers a bar, and a column without load is a dot.
 */
final class ThroughputBars {

    /** At a lower rate several seconds are averaged, because random arrivals would leave single seconds empty. */
    private static final int MIN_OPERATIONS = 20;

    /** A client that waited for less than this does not explain a second without a success. */
    private static final double MIN_WAIT_SECONDS = 0.5;

    private final List<Long> perSecond;
    private final int firstSuccess;

    /** The seconds from which and until which clients are known to have waited or been served. */
    private final int loadFrom;

    private final int loadUntil;

    /** The seconds in which the load paused. */
    private final BitSet paused = new BitSet();

    /** The seconds in which a client certainly waited. If one has no success, it is not averaged with others. */
    private final BitSet stalled = new BitSet();

    /** The whole seconds of the load after its first success. */
    private final int[] whole;

    private final int windowSeconds;

    /**
     * Creates the bars.
     *
     * @param perSecond the number of successful operations in each second of the run
     * @param loadFrom the second from which clients waited; ignored if it is after the first success
     * @param unservedUntil the end of the run in seconds if clients were still waiting then, or else 0
     * @param mayHaveWaited whether a client may have been waiting in a second
     */
    ThroughputBars(List<Long> perSecond, int loadFrom, double unservedUntil, IntPredicate mayHaveWaited) {
        this.perSecond = perSecond;
        IntSummaryStatistics served = served(perSecond);
        boolean lastsToTheEnd = served.getCount() == 0 || unservedUntil > 0;
        this.firstSuccess = served.getCount() == 0 ? 0 : served.getMin();
        this.loadFrom = Math.min(loadFrom, firstSuccess);
        this.loadUntil = lastsToTheEnd ? perSecond.size() : served.getMax() + 1;
        int wholeUntil = lastsToTheEnd ? Math.min(loadUntil, (int) unservedUntil) : loadUntil - 1;
        findPauses(mayHaveWaited);
        this.whole = IntStream.range(firstSuccess + 1, wholeUntil)
                .filter(second -> mayHaveWaited.test(second)
                        || paused.get(second - 1, second + 2).isEmpty())
                .toArray();
        double rate = mean(IntStream.rangeClosed(firstSuccess, served.getMax()).filter(second -> !paused.get(second)));
        this.windowSeconds =
                rate == 0 ? 1 : (int) Math.max(1, Math.min(whole.length, Math.ceil(MIN_OPERATIONS / rate)));
    }

    /** Marks the gaps in which nobody waited, unless they are short enough to lie between random arrivals. */
    private void findPauses(IntPredicate mayHaveWaited) {
        double rate = mean(IntStream.range(firstSuccess, loadUntil).filter(second -> perSecond.get(second) > 0));
        int from = firstSuccess;
        for (int second = firstSuccess; second < loadUntil; second++) {
            if (perSecond.get(second) > 0 || mayHaveWaited.test(second)) {
                if ((second - from) * rate >= MIN_OPERATIONS) {
                    paused.set(from, second);
                }
                from = second + 1;
            }
        }
    }

    static ThroughputBars of(RunResult result) {
        List<Long> perSecond = result.succeededPerSecond();
        ThroughputBars bars = new ThroughputBars(
                perSecond,
                served(perSecond).getMin()
                        - result.measures()
                                .getOrDefault(Availability.STARTUP, 0)
                                .intValue(),
                endsUnserved(result) ? result.virtualSeconds() : 0,
                waits(result)::get);
        result.slowestOperations().forEach(slow -> bars.stall(slow.atSeconds(), slow.latencyMillis() / 1_000));
        List<FaultWindow> faults = FaultWindow.effective(result.faults());
        for (int i = 0; i < Math.min(faults.size(), result.faultImpacts().size()); i++) {
            bars.stall(faults.get(i).fromSeconds(), result.faultImpacts().get(i).outageSeconds());
        }
        return bars;
    }

    private void stall(double fromSeconds, double seconds) {
        if (seconds >= 2 * MIN_WAIT_SECONDS) {
            mark(stalled, fromSeconds, fromSeconds + seconds);
        }
    }

    /** Returns the seconds in which, by the latencies and failures of the run, a client may have been waiting. */
    private static BitSet waits(RunResult result) {
        double end = result.virtualSeconds();
        double longest = result.measures()
                .getOrDefault(Availability.LONGEST_UNSERVED, end)
                .doubleValue();
        double length = result.latencyOverTime().intervalSeconds();
        List<LatencyInterval> intervals = result.latencyOverTime().intervals();
        BitSet waits = new BitSet();
        // the operations of the warm-up are not recorded
        long unrecorded = intervals.stream()
                .takeWhile(interval -> interval.succeeded() == 0)
                .count();
        mark(waits, 0, unrecorded == intervals.size() ? end : (unrecorded + 1) * length);
        for (int i = 0; i < intervals.size(); i++) {
            double latency = Objects.requireNonNullElse(intervals.get(i).maxMillis(), 0.0) / 1_000;
            if (latency >= MIN_WAIT_SECONDS) {
                mark(waits, i * length - latency, (i + 1) * length);
            }
            if (intervals.get(i).unsuccessful() > 0) {
                mark(waits, i * length - longest, (i + 1) * length + longest);
            }
        }
        if (result.operations().pending() > 0) {
            mark(waits, end - longest, end);
        }
        return waits;
    }

    private static void mark(BitSet seconds, double from, double until) {
        seconds.set((int) Math.max(0, from), (int) Math.ceil(until));
    }

    int seconds() {
        return perSecond.size();
    }

    private static IntSummaryStatistics served(List<Long> perSecond) {
        return IntStream.range(0, perSecond.size())
                .filter(second -> perSecond.get(second) > 0)
                .summaryStatistics();
    }

    /** Distinguishes an outage that lasts to the end from a load that stops before it. */
    private static boolean endsUnserved(RunResult result) {
        List<LatencyInterval> intervals = result.latencyOverTime().intervals();
        return result.operations().pending() > 0
                || (!intervals.isEmpty() && intervals.getLast().unsuccessful() > 0);
    }

    /** Returns the caption and the bars. */
    List<String> lines(int secondsPerColumn) {
        List<Double> rates = new ArrayList<>();
        List<Integer> idle = new ArrayList<>();
        for (int from = 0; from < perSecond.size(); from += secondsPerColumn) {
            int until = Math.min(from + secondsPerColumn, loadUntil);
            if (from + secondsPerColumn <= loadFrom || paused.nextClearBit(from) >= until) {
                idle.add(rates.size());
            }
            rates.add(worstRate(from, until));
        }
        StringBuilder bars = new StringBuilder(Sparkline.of(rates));
        idle.forEach(column -> bars.setCharAt(column, '·'));
        double highest = rates.stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return List.of(
                String.format(
                        Locale.ROOT,
                        "throughput, operations/s (%s per column%s; highest bar %s)",
                        text(secondsPerColumn),
                        statistic(secondsPerColumn),
                        highest < 10 ? ReportNumbers.hundredths(highest) : ReportNumbers.integer(Math.round(highest))),
                "  " + bars);
    }

    /** Returns the lowest rate under load between two seconds, or 0 if there was no load. */
    double worstRate(int from, int until) {
        return IntStream.range(Math.max(from, firstSuccess), Math.min(until, loadUntil))
                .filter(second -> !paused.get(second))
                .mapToDouble(this::rateAround)
                .min()
                .orElse(0);
    }

    /** Describes the value of a column, after a comma; empty if it is the plain rate. */
    String statistic(int secondsPerColumn) {
        String window = (hasShortWindow() ? "up to " : "") + text(windowSeconds);
        if (secondsPerColumn == 1) {
            return windowSeconds == 1 ? "" : ", mean over " + window;
        }
        return windowSeconds == 1 ? ", worst second of each" : ", worst mean over " + window;
    }

    /** Returns the rate in the window around a second. A partial second takes at least that of the nearest whole ones. */
    private double rateAround(int second) {
        if (whole.length == 0 || isOutage(second)) {
            return perSecond.get(second);
        }
        double mean = mean(windowAround(second));
        // a blank means no success, whatever the nearest whole seconds had
        return mean == 0 ? perSecond.get(second) : Math.max(mean, (double) perSecond.get(second) / windowSeconds);
    }

    /** Returns the whole seconds around a second, without those of an outage. */
    private IntStream windowAround(int second) {
        int found = Arrays.binarySearch(whole, second);
        // the last second before a pause belongs to the load that precedes it
        int index = found >= 0 ? found : -found - (paused.get(second + 1) ? 2 : 1);
        int from = Math.max(0, Math.min(index - windowSeconds / 2, whole.length - windowSeconds));
        return Arrays.stream(whole, from, from + windowSeconds).filter(other -> !isOutage(other));
    }

    private boolean hasShortWindow() {
        return windowSeconds > 1
                && IntStream.range(firstSuccess, loadUntil)
                        .filter(second -> !paused.get(second) && !isOutage(second))
                        .anyMatch(second -> windowAround(second).count() < windowSeconds);
    }

    private boolean isOutage(int second) {
        return stalled.get(second) && perSecond.get(second) == 0;
    }

    private double mean(IntStream seconds) {
        return seconds.mapToLong(perSecond::get).average().orElse(0);
    }

    private static String text(int seconds) {
        return DurationText.format(Duration.ofSeconds(seconds));
    }
}
