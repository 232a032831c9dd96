package dev.lockstep.cli.failure;

import java.io.PrintStream;
import java.util.Locale;

/** Prints a line of progress at growing intervals, for output that is piped and so has no progress bar. */
final class ProgressLog {

    private static final int FIRST_INTERVAL_SECONDS = 10;

    /** Below the time after which CI services cancel a silent job. */
    private static final int MAX_INTERVAL_SECONDS = 60;

    private final PrintStream out;
    private double dueSeconds = FIRST_INTERVAL_SECONDS;

    ProgressLog(PrintStream out) {
        this.out = out;
    }

    void reached(double elapsedSeconds, double cpuSeconds, String message) {
        if (elapsedSeconds >= dueSeconds) {
            dueSeconds = elapsedSeconds
                    + Math.min(MAX_INTERVAL_SECONDS, Math.max(FIRST_INTERVAL_SECONDS, elapsedSeconds / 4));
            out.println(
                    String.format(Locale.ROOT, "after %,.0f s: %s, %,.0f CPU s", elapsedSeconds, message, cpuSeconds));
            out.flush();
        }
    }
}
