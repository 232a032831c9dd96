package dev.lockstep.spark;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.RemoteRuns;
import dev.lockstep.sweep.RunPlace;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * Runs on the executors of one Spark application. Each order is a job with one task, so that its rows come back as it ends,
 * and Spark repeats it if it loses the executor.
 */
final class SparkPlace implements RunPlace {

    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long PAUSE_MILLIS = 100;

    private final JavaSparkContext context;
    private volatile boolean isStopped;

    /**
     * Begins an application.
     *
     * @throws InvalidInputException if the master gives it no executor
     */
    SparkPlace(String master, List<Path> added) {
        SparkConf conf = new SparkConf()
                .setMaster(master)
                .setIfMissing("spark.app.name", "lockstep sweep")
                .setIfMissing("spark.ui.enabled", "false")
                // else twenty lines for each job: spark-submit has set up logging before it sees our jar
                .setIfMissing("spark.log.level", "WARN")
                // a run has nothing to do with the executor that was lost
                .setIfMissing("spark.task.maxFailures", "100");
        this.context = new JavaSparkContext(conf);
        added.forEach(place -> context.addJar(PackedClasses.jar(place).toString()));
        if (!context.isLocal()) {
            awaitExecutor(master);
        }
    }

    private void awaitExecutor(String master) {
        long begin = System.nanoTime();
        while (executors() == 0) {
            if (System.nanoTime() - begin > PATIENCE_NANOS) {
                close();
                throw new InvalidInputException(
                        "--on " + master + " must have a free worker, but none became available within "
                                + TimeUnit.NANOSECONDS.toSeconds(PATIENCE_NANOS) + " s");
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                close();
                throw new IllegalStateException("interrupted while waiting for an executor", e);
            }
        }
    }

    /** Those that have reported, without the driver. */
    private int executors() {
        return context.statusTracker().getExecutorInfos().length - 1;
    }

    @Override
    public int slots() {
        try {
            return context.defaultParallelism();
        } catch (IllegalStateException ended) {
            // on Ctrl-C Spark ends by itself, while rows are still told
            return 0;
        }
    }

    @Override
    public String carryOut(String order) {
        if (isStopped) {
            throw new IllegalStateException("the sweep was stopped");
        }
        try {
            return context.parallelize(List.of(order), 1)
                    .map(RemoteRuns::carryOut)
                    .first();
        } catch (Exception e) {
            // Scala throws checked exceptions that it does not declare
            throw new IllegalStateException("Spark aborted the run: " + e.getMessage(), e);
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        // Spark would tell of each run that is given up
        context.setLogLevel("OFF");
        context.sc().cancelAllJobs();
    }

    @Override
    public void close() {
        context.close();
    }
}
