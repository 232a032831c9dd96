package dev.lockstep.spark;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.RunPlace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Executes runs on the executors of one Spark application. Each request is a job with a single task, so its results
 * return as soon as it completes, and Spark retries it if the executor is lost.
 */
final class SparkPlace implements RunPlace {

    private static final long EXECUTOR_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_MILLIS = 100;

    private final SparkApplication application;
    private volatile boolean isStopped;

    /**
     * Starts a Spark application.
     *
     * @throws InvalidInputException if Spark fails to start or the master provides no executor
     */
    SparkPlace(SparkInstallation spark, String master, List<Path> added) {
        boolean isLocal = master.startsWith("local");
        try {
            this.application = new SparkApplication(spark.loader(), master, settings(spark, isLocal));
        } catch (IllegalStateException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new InvalidInputException("--on " + master + ": Spark failed to start: " + reason, e);
        }
        added.forEach(entry -> application.addJar(PackedClasses.jar(entry)));
        if (!isLocal) {
            spark.program().forEach(entry -> application.addJar(PackedClasses.jar(entry)));
            awaitExecutor(master);
        }
    }

    private static Map<String, String> settings(SparkInstallation spark, boolean isLocal) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("spark.app.name", "lockstep");
        settings.put("spark.ui.enabled", "false");
        // Otherwise each job logs twenty lines under spark-submit, which configures logging itself.
        settings.put("spark.log.level", "WARN");
        // Losing an executor should not fail the run.
        settings.put("spark.task.maxFailures", "100");
        if (isLocal) {
            // No other machine needs to reach the driver.
            settings.put("spark.driver.host", "127.0.0.1");
        }
        settings.putAll(spark.defaults());
        return settings;
    }

    private void awaitExecutor(String master) {
        long begin = System.nanoTime();
        while (application.executors() == 0) {
            if (System.nanoTime() - begin > EXECUTOR_TIMEOUT_NANOS) {
                close();
                throw new InvalidInputException(
                        "--on " + master + " must have a free worker, but none became available within "
                                + TimeUnit.NANOSECONDS.toSeconds(EXECUTOR_TIMEOUT_NANOS) + " s");
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                close();
                throw new IllegalStateException("interrupted while waiting for an executor", e);
            }
        }
    }

    @Override
    public int slots() {
        try {
            return application.defaultParallelism();
        } catch (IllegalStateException ended) {
            // On Ctrl-C, Spark shuts itself down while results are still being reported.
            return 0;
        }
    }

    @Override
    public String carryOut(String request) {
        if (isStopped) {
            throw new IllegalStateException("the runs were stopped");
        }
        try {
            return application.execute(request);
        } catch (IllegalStateException e) {
            throw new IllegalStateException("Spark aborted the run: " + e.getMessage(), e);
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        application.cancelAllJobs();
    }

    @Override
    public void close() {
        application.close();
    }
}
