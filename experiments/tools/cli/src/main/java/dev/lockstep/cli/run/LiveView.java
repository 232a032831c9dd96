package dev.lockstep.cli.run;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.study.real.LiveTable;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A live status table for a real-thread run. It is redrawn every second and erased when the run ends. */
final class LiveView implements AutoCloseable {

    private final PrintStream screen;
    private final Duration duration;
    private final LiveTable table = new LiveTable();
    private int shownLines;

    LiveView(PrintStream screen, Duration duration) {
        this.screen = screen;
        this.duration = duration;
    }

    /** Erases the table and runs a task that prints lines. The next sample draws the table again below them. */
    synchronized void above(Runnable printing) {
        close();
        printing.run();
    }

    synchronized void show(ResourceSample sample, LatencySummary latency, OperationCounts operations) {
        List<String> lines = new ArrayList<>(table.with(sample, latency));
        lines.add(
                0,
                String.format(
                        Locale.ROOT,
                        "%d of %d s   %,d ok, %,d failed or abandoned, %,d in flight",
                        TimeUnit.NANOSECONDS.toSeconds(sample.atNanos()),
                        duration.toSeconds(),
                        operations.succeeded(),
                        operations.failed() + operations.abandoned(),
                        operations.pending()));
        // disable line wrapping, so that the number of lines to erase is known even in a narrow window
        screen.print(erasure() + "\033[?7l" + String.join("\n", lines) + "\n\033[?7h");
        screen.flush();
        shownLines = lines.size();
    }

    @Override
    public synchronized void close() {
        screen.print(erasure());
        screen.flush();
        shownLines = 0;
    }

    private String erasure() {
        return shownLines == 0 ? "" : "\033[" + shownLines + "F\033[J";
    }
}
