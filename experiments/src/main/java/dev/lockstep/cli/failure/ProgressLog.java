package dev.lockstep.cli.failure;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Prints a line of progress at growing intervals, for output that is piped and so has no progress bar. */
final class ProgressLog {

    private static final int FIRST_INTERVAL_SECONDS = 10;

    /** Below the time after which CI services cancel a silent job. */
    private static final int MAX_INTERVAL_SECONDS = 60;

    private final PrintStream out;
    private double dueSeconds = FIRST_INTERVAL_SECONDS;
    private double lastRunSeconds;
    private int waitedSeconds;

    ProgressLog(PrintStream out) {
        this.out = out;
    }

    /** Executes a search, and keeps printing while one of its runs takes long. */
    <T> T during(Supplier<T> search) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            var unused = timer.scheduleAtFixedRate(this::secondPassed, 1, 1, TimeUnit.SECONDS);
            return search.get();
        } finally {
            timer.shutdown();
        }
    }

    synchronized void reached(double elapsedSeconds, double cpuSeconds, String message) {
        lastRunSeconds = elapsedSeconds;
        waitedSeconds = 0;
        if (elapsedSeconds >= dueSeconds) {
            print(elapsedSeconds, String.format(Locale.ROOT, "%s, %,.0f CPU s", message, cpuSeconds));
        }
    }

    synchronized void secondPassed() {
        waitedSeconds++;
        if (waitedSeconds >= FIRST_INTERVAL_SECONDS && lastRunSeconds + waitedSeconds >= dueSeconds) {
            print(lastRunSeconds + waitedSeconds, "waiting " + waitedSeconds + " s for a run or its checks");
        }
    }

    private void print(double elapsedSeconds, String message) {
        dueSeconds =
                elapsedSeconds + Math.min(MAX_INTERVAL_SECONDS, Math.max(FIRST_INTERVAL_SECONDS, elapsedSeconds / 4));
        out.println(String.format(Locale.ROOT, "after %,.0f s: %s", elapsedSeconds, message));
        out.flush();
    }
}
