package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.threshold.ThresholdAlert;

/** Prints the alerts of windowed thresholds to standard error as they occur. Thread-safe. */
final class AlertLines {

    /** Each run limits its own alerts, but a command can have thousands of runs. */
    private static final int MAX_LINES = 50;

    /** Erases the progress line, which then redraws itself on the next line. */
    private static final String ERASE_LINE = "\r\033[K";

    private final CommandSession session;
    private int lines;

    AlertLines(CommandSession session) {
        this.session = session;
    }

    /** Prints an alert, followed by a suffix that identifies its run. */
    synchronized void print(ThresholdAlert alert, String suffix) {
        if (lines > MAX_LINES) {
            return;
        }
        String text = lines++ < MAX_LINES ? alert.text() + suffix : "further alerts are suppressed";
        session.err().println((session.canRedraw() ? ERASE_LINE : "") + "alert: " + text);
        session.err().flush();
    }
}
