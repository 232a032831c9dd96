package dev.lockstep.scenario;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Reports the progress of long work in whole lines, because the consoles of IDEs and Surefire cannot redraw a bar. */
@Internal
public final class ConsoleProgress implements ProgressListener {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String task;
    private final Consumer<String> lines;
    private final LongSupplier clockNanos;
    private final long startNanos;
    private long printedNanos;
    private String state = "still running";

    /** Reports to standard error. */
    public ConsoleProgress(String task) {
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
        update(NumberFormats.countedOf(runs, allRuns, "run"));
    }

    /** Executes work on this thread while another one polls, so that lines also appear during a single long run. */
    public <T> T during(Supplier<T> work) {
        ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(new ThreadFactoryBuilder()
                .setNameFormat("console-progress")
                .setDaemon(true)
                .build());
        try {
            Future<?> unused = poller.scheduleWithFixedDelay(this::poll, 0, 1, TimeUnit.SECONDS);
            return work.get();
        } finally {
            poller.shutdownNow();
        }
    }

    /** Sets what the next line says. */
    public synchronized void update(String text) {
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
