package dev.lockstep.scenario.progress;

import static dev.lockstep.node.TimeUnits.ONE_MILLI_NANOS;
import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import com.google.common.base.Ascii;
import com.google.common.math.LongMath;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The progress line of all long work. A terminal redraws it every second. Other streams, such as the consoles of IDEs and
 * Surefire, get whole lines at growing intervals. Thread-safe.
 *
 * <p>The line has the {@link RemainingTime} if the total is known. Work that may take over a minute also names, once, the
 * settings that drive its cost.
 */
@Internal
public final class ConsoleProgress implements ProgressListener, AutoCloseable {

    /** What the positions that are reported count. */
    public enum Unit {
        RUNS,
        /** Nanoseconds of a simulation. */
        VIRTUAL_TIME,
        /** Nanoseconds of wall-clock time. */
        TIME
    }

    private static final long MIN_INTERVAL_NANOS = 10 * ONE_SECOND_NANOS;

    /** Below the time after which CI services cancel a silent job. */
    private static final long MAX_INTERVAL_NANOS = 60 * ONE_SECOND_NANOS;

    /** Before this, the warm-up of the JVM makes short work look long. */
    private static final long SETTLED_NANOS = 20 * ONE_SECOND_NANOS;

    private static final long LONG_WORK_NANOS = 120 * ONE_SECOND_NANOS;
    private static final String ERASE_LINE = "\r\033[K";

    /** A line that wraps cannot be erased. */
    private static final int TERMINAL_WIDTH = 79;

    private final String task;
    private final Unit unit;
    private final PrintStream out;
    private final boolean isTerminal;
    private final LongSupplier clockNanos;
    private final long startNanos;
    private Runnable onPoll = () -> {};
    private @Nullable Thread ticker;

    /** Negative until a position is reported. */
    private long done = -1;

    private long total;
    private long expectedEnd = Long.MAX_VALUE;
    /** The time since the start at which the work is stopped, or 0. */
    private long limitNanos;

    private String detail = "";

    /** The position in a run that is in progress, if runs are counted. */
    private long runNanos;

    private long runEndNanos;

    /** The time of the next line, since the start. */
    private long dueNanos;

    private final RemainingTime remaining;
    private final WorkMeter work = new WorkMeter();
    private List<Scenario> scenarios = List.of();
    private long plannedRuns;
    private boolean hasNamedCost;

    private boolean isDrawn;

    /** Reports the number of runs in whole lines on standard error. */
    public ConsoleProgress(String task) {
        this(task, Unit.RUNS, System.err, false);
    }

    public ConsoleProgress(String task, Unit unit, PrintStream out, boolean isTerminal) {
        this(task, unit, out, isTerminal, System::nanoTime, ConsoleProgress::processCpuNanos);
    }

    ConsoleProgress(
            String task,
            Unit unit,
            PrintStream out,
            boolean isTerminal,
            LongSupplier clockNanos,
            LongSupplier cpuNanos) {
        // wall-clock time has no warm-up
        this.remaining = new RemainingTime(unit == Unit.TIME ? () -> Long.MAX_VALUE : cpuNanos);
        this.task = task;
        this.unit = unit;
        this.out = out;
        this.isTerminal = isTerminal;
        this.clockNanos = clockNanos;
        this.startNanos = clockNanos.getAsLong();
        this.dueNanos = isTerminal ? ONE_SECOND_NANOS : MIN_INTERVAL_NANOS;
    }

    private static long processCpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }

    /** Sets the scenarios of the work, and the number of its runs, which is 0 if it is not known. */
    public synchronized ConsoleProgress simulating(List<Scenario> simulated, long runs) {
        scenarios = simulated;
        plannedRuns = runs;
        return this;
    }

    /** Makes a position the total until the work passes it. A replay is expected to end at its failure. */
    public synchronized ConsoleProgress expectingEndAt(long position) {
        expectedEnd = position;
        return this;
    }

    /** Shows the time until the work is stopped, this long from now, unless it is expected to end earlier. */
    public synchronized void limitedTo(Duration limit) {
        limitNanos = LongMath.saturatedAdd(clockNanos.getAsLong() - startNanos, TimeUnit.NANOSECONDS.convert(limit));
    }

    /** Returns a meter that, once work is planned in it, determines the remaining time instead of the position. */
    public WorkMeter work() {
        return work;
    }

    /** Runs an action whenever the work polls. It may cancel the work. */
    public ConsoleProgress polling(Runnable action) {
        onPoll = action;
        return this;
    }

    /** Keeps the line current from another thread until {@link #close}, so that it also appears while the work reports nothing. */
    public synchronized ConsoleProgress ticking() {
        Thread thread = new Thread(this::tickUntilClosed, "console-progress");
        thread.setDaemon(true);
        ticker = thread;
        thread.start();
        return this;
    }

    private synchronized void tickUntilClosed() {
        try {
            while (Thread.currentThread().equals(ticker)) {
                tick();
                wait(ONE_SECOND_NANOS / ONE_MILLI_NANOS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Executes work on this thread while the line is {@linkplain #ticking kept current}. */
    public <T> T during(Supplier<T> work) {
        try (var _ = ticking()) {
            return work.get();
        }
    }

    /** Reports a position. The total is 0 if it is not known. */
    @Override
    public synchronized void reached(long position, long end, long events) {
        reached(position, end, "");
    }

    /** Reports a position, and a text to show after it. */
    public synchronized void reached(long position, long end, String text) {
        setPosition(position, end);
        detail = text;
        runEndNanos = 0;
        tick();
    }

    private void setPosition(long position, long end) {
        if (position > expectedEnd) {
            expectedEnd = Long.MAX_VALUE;
        }
        done = position;
        total = Math.min(end, expectedEnd);
    }

    /** Shows a text instead of a position. */
    public void update(String text) {
        reached(-1, 0, text);
    }

    @Override
    public void pollAt(long nowNanos, long endNanos, long events) {
        synchronized (this) {
            if (unit == Unit.RUNS) {
                runNanos = nowNanos;
                runEndNanos = endNanos;
            } else {
                setPosition(nowNanos, endNanos);
            }
        }
        poll();
    }

    @Override
    public void poll() {
        onPoll.run();
        tick();
    }

    /** Prints other output where a terminal shows the line. The line is later drawn again below it. */
    public synchronized void printAbove(Runnable print) {
        erase();
        print.run();
    }

    /** Stops ticking, and erases the line from a terminal. */
    @Override
    public void close() {
        Thread stopped;
        synchronized (this) {
            stopped = ticker;
            ticker = null;
            notifyAll();
            erase();
        }
        // the ticker needs the monitor to end
        if (stopped != null && !Thread.holdsLock(this)) {
            Uninterruptibles.joinUninterruptibly(stopped);
        }
    }

    private void erase() {
        if (isDrawn) {
            isDrawn = false;
            out.print(ERASE_LINE);
            out.flush();
        }
    }

    private synchronized void tick() {
        long elapsedNanos = clockNanos.getAsLong() - startNanos;
        recordPosition(elapsedNanos);
        if (elapsedNanos < dueNanos || (done < 0 && detail.isEmpty() && runEndNanos == 0)) {
            return;
        }
        if (elapsedNanos >= SETTLED_NANOS && !remaining.endsWithin(LONG_WORK_NANOS)) {
            nameCost();
        }
        String line = String.format(Locale.ROOT, "after %,d s: %s", elapsedNanos / ONE_SECOND_NANOS, state());
        if (isTerminal) {
            dueNanos = elapsedNanos + ONE_SECOND_NANOS;
            isDrawn = true;
            out.print(ERASE_LINE + Ascii.truncate(task + ", " + line, TERMINAL_WIDTH, "..."));
        } else {
            dueNanos = elapsedNanos + Math.clamp(elapsedNanos / 4, MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
            out.println("lockstep: " + task + ", " + line);
        }
        out.flush();
    }

    private void nameCost() {
        if (!hasNamedCost && !scenarios.isEmpty()) {
            hasNamedCost = true;
            RunCost.drivers(scenarios, plannedRuns)
                    .ifPresent(drivers -> printAbove(
                            () -> out.println("lockstep: " + task + ": to finish sooner, reduce " + drivers)));
        }
    }

    private void recordPosition(long elapsedNanos) {
        if (work.isPlanned()) {
            remaining.record(elapsedNanos, work.done(), work.total());
        } else if (total == 1 && done == 0 && runEndNanos > 0) {
            remaining.record(elapsedNanos, (double) runNanos / runEndNanos, total);
        } else {
            remaining.record(elapsedNanos, done > 0 && done <= total ? done : 0, total);
        }
    }

    private String state() {
        List<String> parts = new ArrayList<>();
        if (done >= 0) {
            parts.add(position());
        }
        remaining.text(limitNanos).ifPresent(parts::add);
        if (runEndNanos > 0) {
            parts.add("a run is at " + seconds(runNanos, runEndNanos));
        }
        if (!detail.isEmpty()) {
            parts.add(detail);
        }
        return String.join(", ", parts);
    }

    private String position() {
        return switch (unit) {
            case RUNS ->
                total > 0 && done <= total
                        ? NumberFormats.countedOf(done, total, "run")
                        : NumberFormats.counted(done, "run");
            case VIRTUAL_TIME -> seconds(done, total) + " of virtual time";
            case TIME -> seconds(done, total);
        };
    }

    private static String seconds(double nanos, double endNanos) {
        int decimals = endNanos < ONE_SECOND_NANOS ? 3 : endNanos < 100 * ONE_SECOND_NANOS ? 1 : 0;
        String number = "%,." + decimals + "f";
        return String.format(
                Locale.ROOT, number + " of " + number + " s", nanos / ONE_SECOND_NANOS, endNanos / ONE_SECOND_NANOS);
    }
}
