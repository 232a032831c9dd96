package dev.lockstep.history;

import dev.lockstep.metric.Grader;
import dev.lockstep.metric.ResourceNoise;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;

/** Applies the alert rules to a trend. */
final class TrendRules {

    /** The simulator's CPU seconds per million events. */
    static final String CPU_PER_MILLION_EVENTS = "cpuSecondsPerMillionEvents";
    /** The fraction of invoked operations that failed or were abandoned. */
    static final String ERROR_SHARE = "errorShare";

    static final String LATENCY_MEAN = "latencyMeanMillis";
    static final String LATENCY_P95 = "latencyP95Millis";

    private static final double OUTLIER_RATIO = 2;
    private static final double TOLERANCE = 0.2;
    private static final double MAX_ERROR_FRACTION = 0.01;

    private TrendRules() {}

    /**
     * Returns the alerts for all periods.
     *
     * @param points the periods in chronological order
     * @param measures the metrics to compare with the previous period
     */
    static List<TrendAlert> alerts(List<TrendPoint> points, List<Metric> measures) {
        List<TrendAlert> alerts = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            TrendPoint now = points.get(i);
            addOutliers(now, alerts);
            addErrors(now, alerts);
            if (i > 0) {
                for (Metric measure : measures) {
                    addChange(points.get(i - 1), now, measure, alerts);
                }
            }
        }
        return alerts;
    }

    /**
     * Returns only the alerts about changes between periods. Used for searches, which overload the system on purpose.
     */
    static List<TrendAlert> changes(List<TrendPoint> points, List<Metric> measures) {
        List<TrendAlert> alerts = new ArrayList<>();
        for (int i = 1; i < points.size(); i++) {
            for (Metric measure : measures) {
                addChange(points.get(i - 1), points.get(i), measure, alerts);
            }
        }
        return alerts;
    }

    /** Returns the metrics whose means a rule needs. */
    static List<String> examinedBy(TrendAlert.Rule rule, List<String> watched) {
        return switch (rule) {
            case OUTLIERS -> List.of(LATENCY_MEAN, LATENCY_P95);
            case ERRORS -> List.of(ERROR_SHARE);
            default -> watched;
        };
    }

    private static void addOutliers(TrendPoint point, List<TrendAlert> alerts) {
        Double mean = point.means().get(LATENCY_MEAN);
        Double p95 = point.means().get(LATENCY_P95);
        if (mean != null && p95 != null && p95 > OUTLIER_RATIO * mean) {
            alerts.add(new TrendAlert(TrendAlert.Rule.OUTLIERS, point.from(), LATENCY_P95, p95, mean));
        }
    }

    private static void addErrors(TrendPoint point, List<TrendAlert> alerts) {
        Double errors = point.means().get(ERROR_SHARE);
        if (errors != null && errors > MAX_ERROR_FRACTION) {
            alerts.add(new TrendAlert(TrendAlert.Rule.ERRORS, point.from(), ERROR_SHARE, errors, MAX_ERROR_FRACTION));
        }
    }

    /** Returns whether a period has a value with which the next one's can be compared. */
    static boolean isComparable(TrendPoint before, String metric) {
        return before.means().containsKey(comparedAs(before, metric));
    }

    /** A period from before the measurement window has only the values of the whole run. */
    private static String comparedAs(TrendPoint before, String metric) {
        return before.means().containsKey(metric)
                ? metric
                : WindowMetrics.counterpartOf(metric).orElse(metric);
    }

    private static void addChange(TrendPoint before, TrendPoint now, Metric measure, List<TrendAlert> alerts) {
        String name = comparedAs(before, measure.name());
        if (!now.acrossRevisions() && now.coverage(name) < (1 - TOLERANCE) * before.coverage(name)) {
            alerts.add(new TrendAlert(
                    TrendAlert.Rule.MISSING, now.from(), name, now.coverage(name), before.coverage(name)));
        }
        Double then = before.means().get(name);
        Double today = now.means().get(name);
        if (then == null || today == null) {
            return;
        }
        ResourceNoise noise =
                ResourceNoise.of(name, before.means(), now.means()).orElse(null);
        if (noise != null && !noise.isExceeded(then, today)) {
            return;
        }
        boolean isCertain = noise == null || noise.isCertainlyExceeded(then, today);
        Grader.Rating rating = Grader.rate(measure, then, today, TOLERANCE);
        if (rating != Grader.Rating.TOLERATED && rating != Grader.Rating.BETTER) {
            TrendAlert.Rule rule =
                    rating == Grader.Rating.WORSE && isCertain ? TrendAlert.Rule.WORSE : TrendAlert.Rule.CHANGED;
            alerts.add(new TrendAlert(
                    now.acrossRevisions() ? TrendAlert.Rule.REVISION : rule, now.from(), name, today, then));
        }
    }
}
