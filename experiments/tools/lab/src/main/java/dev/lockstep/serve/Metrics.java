package dev.lockstep.serve;

import java.util.List;

/** The server's {@code /metrics} endpoint, in the Prometheus text format. */
final class Metrics {

    private static final double MILLIS_PER_SECOND = 1e3;

    private Metrics() {}

    /** Renders the server's current metrics. */
    static String of(Jobs jobs, Alerts alerts) {
        PrometheusText metrics = new PrometheusText();
        metrics.add("runs_started_total", "counter", "Runs that were started from the page.", jobs.started());
        metrics.add(
                "alerts_total",
                "counter",
                "Runs that failed a check or a threshold, and crossings of windowed thresholds.",
                alerts.raised());
        metrics.add(
                "webhook_failures_total",
                "counter",
                "Alerts that could not be delivered to the webhook.",
                alerts.undelivered());
        List<Job> unfinished = jobs.all().stream().filter(job -> !job.isOver()).toList();
        metrics.head("run_progress_ratio", "gauge", "Fraction of the run's virtual time that has elapsed.");
        unfinished.forEach(job -> metrics.value(
                "run_progress_ratio", labels(job), job.view(Integer.MAX_VALUE).progress()));
        metrics.head("run_operations_per_second", "gauge", "Successful operations in virtual time.");
        for (Job job : unfinished) {
            LiveMetrics.Interval latest = job.latest();
            if (latest != null) {
                metrics.value("run_operations_per_second", labels(job), latest.operationsPerSecond());
            }
        }
        metrics.head("run_latency_p99_seconds", "gauge", "99th percentile of latency in virtual time.");
        for (Job job : unfinished) {
            LiveMetrics.Interval latest = job.latest();
            Double millis = latest == null ? null : latest.p99Millis();
            if (millis != null) {
                metrics.value("run_latency_p99_seconds", labels(job), millis / MILLIS_PER_SECOND);
            }
        }
        addThresholds(unfinished, metrics);
        Runtime runtime = Runtime.getRuntime();
        metrics.add(
                "heap_used_bytes",
                "gauge",
                "Heap in use, garbage included.",
                runtime.totalMemory() - runtime.freeMemory());
        return metrics.toString();
    }

    private static void addThresholds(List<Job> jobs, PrometheusText metrics) {
        metrics.head("run_threshold_crossed", "gauge", "1 if the latest window crossed the threshold.");
        for (Job job : jobs) {
            job.crossedNow()
                    .forEach((threshold, isCrossed) -> metrics.value(
                            "run_threshold_crossed",
                            labels(job, "," + PrometheusText.label("threshold", threshold)),
                            isCrossed ? 1 : 0));
        }
    }

    private static String labels(Job job) {
        return labels(job, "");
    }

    private static String labels(Job job, String more) {
        return "{" + PrometheusText.label("run", String.valueOf(job.id())) + ","
                + PrometheusText.label("scenario", job.scenario().name()) + more + "}";
    }
}
