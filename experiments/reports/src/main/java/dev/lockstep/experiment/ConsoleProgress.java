package dev.lockstep.experiment;

import dev.lockstep.scenario.ProgressListener;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of long work in whole lines, because the consoles of IDEs and Surefire cannot redraw a bar. */
final class ConsoleProgress implements ProgressListener {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String task;
    private final Consumer<String> lines;
    private final LongSupplier clockNanos;
    private final long startNanos;
    private long printedNanos;
    private String state = "still running";

    /** Reports to standard error. */
    ConsoleProgress(String task) {
        this(task, line -> System.err.println(line), System::nanoTime);
    }

    ConsoleProgress(String task, Consumer<String> lines, LongSupplier clockNanos) {
        this.task = task;
        this.lines = lines;
        this.clockNanos = clockNanos;
        this.startNanos = clockNanos.getAsLong();
        this.printedNanos = startNanos;
    }

    @Override
    public void reached(long runs, long allRuns, long events) {
        update(String.format(Locale.ROOT, "%,d of %,d runs", runs, allRuns));
    }

    /** Sets what the next line says. */
    synchronized void update(String text) {
        state = text;
        poll();
    }

    @Override
    public synchronized void poll() {
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos - printedNanos >= INTERVAL_NANOS) {
            printedNanos = nowNanos;
            lines.accept("lockstep: " + task + ", after "
                    + Duration.ofNanos(nowNanos - startNanos).toSeconds() + " s: " + state);
        }
    }
}
