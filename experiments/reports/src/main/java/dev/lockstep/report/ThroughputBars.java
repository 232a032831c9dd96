package dev.lockstep.report;

import dev.lockstep.data.DurationText;
import dev.lockstep.measure.Availability;
import dev.lockstep.measure.LatencyInterval;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The sparkline of a timeline. A bar shows the worst second of its column, because the mean would hide a short outage.
 * Only whole seconds under load count, and a column without load is a dot.
 */
final class ThroughputBars {

    /** At a lower rate several seconds are averaged, because random arrivals would leave single seconds empty. */
    private static final int MIN_OPERATIONS = 20;

    private final List<Long> perSecond;
    private final int firstSuccess;

    /** The seconds from which and until which clients are known to have waited or been served. */
    private final int loadFrom;

    private final int loadUntil;

    /** The whole seconds of the load after its first success. */
    private final List<Long> whole;

    private final int windowSeconds;

    /**
     * Creates the bars.
     *
     * @param perSecond the number of successful operations in each second of the run
     * @param loadFrom the second from which clients waited; ignored if it is after the first success
     * @param unservedUntil the end of the run in seconds if clients were still waiting then, or else 0
     */
    ThroughputBars(List<Long> perSecond, int loadFrom, double unservedUntil) {
        this.perSecond = perSecond;
        IntSummaryStatistics served = served(perSecond);
        boolean lastsToTheEnd = served.getCount() == 0 || unservedUntil > 0;
        this.firstSuccess = served.getCount() == 0 ? 0 : served.getMin();
        this.loadFrom = Math.min(loadFrom, firstSuccess);
        this.loadUntil = lastsToTheEnd ? perSecond.size() : served.getMax() + 1;
        int wholeUntil = lastsToTheEnd ? Math.min(loadUntil, (int) unservedUntil) : loadUntil - 1;
        this.whole = perSecond.subList(Math.min(firstSuccess + 1, wholeUntil), wholeUntil);
        double rate = mean(perSecond.subList(firstSuccess, Math.max(0, served.getMax() + 1)));
        this.windowSeconds =
                rate == 0 ? 1 : (int) Math.max(1, Math.min(whole.size(), Math.ceil(MIN_OPERATIONS / rate)));
    }

    static ThroughputBars of(RunResult result) {
        List<Long> perSecond = result.succeededPerSecond();
        return new ThroughputBars(
                perSecond,
                firstWait(result, served(perSecond).getMin()),
                endsUnserved(result) ? result.virtualSeconds() : 0);
    }

    int seconds() {
        return perSecond.size();
    }

    private static IntSummaryStatistics served(List<Long> perSecond) {
        return IntStream.range(0, perSecond.size())
                .filter(second -> perSecond.get(second) > 0)
                .summaryStatistics();
    }

    /** The start-up ends at the first success, or at an earlier fault, which may begin an outage. */
    private static int firstWait(RunResult result, int firstSuccess) {
        double end = firstSuccess;
        if (result.measures().getOrDefault(Availability.OUTAGES, 0).longValue() > 0) {
            for (FaultWindow fault : FaultWindow.effective(result.faults())) {
                end = Math.min(end, fault.fromSeconds());
            }
        }
        return (int) end
                - result.measures().getOrDefault(Availability.STARTUP, 0).intValue();
    }

    /** Distinguishes an outage that lasts to the end from a load that stops before it. */
    private static boolean endsUnserved(RunResult result) {
        List<LatencyInterval> intervals = result.latencyOverTime().intervals();
        return result.operations().pending() > 0
                || (!intervals.isEmpty() && intervals.get(intervals.size() - 1).unsuccessful() > 0);
    }

    /** Returns the caption and the bars. */
    List<String> lines(int secondsPerColumn) {
        List<Double> rates = new ArrayList<>();
        List<Integer> idle = new ArrayList<>();
        for (int from = 0; from < perSecond.size(); from += secondsPerColumn) {
            if (from + secondsPerColumn <= loadFrom || from >= loadUntil) {
                idle.add(rates.size());
            }
            rates.add(IntStream.range(Math.max(from, firstSuccess), Math.min(from + secondsPerColumn, loadUntil))
                    .mapToDouble(this::rateAround)
                    .min()
                    .orElse(0));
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

    private String statistic(int secondsPerColumn) {
        if (secondsPerColumn == 1) {
            return windowSeconds == 1 ? "" : ", mean over " + text(windowSeconds);
        }
        return windowSeconds == 1 ? ", worst second of each" : ", worst mean over " + text(windowSeconds);
    }

    /** Returns the rate in the window around a second. A partial second takes that of the nearest whole ones. */
    private double rateAround(int second) {
        if (whole.isEmpty()) {
            return perSecond.get(second);
        }
        int from = Math.max(0, Math.min(second - firstSuccess - 1 - windowSeconds / 2, whole.size() - windowSeconds));
        return mean(whole.subList(from, from + windowSeconds));
    }

    private static double mean(List<Long> counts) {
        return counts.stream().mapToLong(Long::longValue).average().orElse(0);
    }

    private static String text(int seconds) {
        return DurationText.format(Duration.ofSeconds(seconds));
    }
}
