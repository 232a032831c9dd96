package dev.lockstep.cli;

import static dev.lockstep.node.TimeUnits.ONE_MILLI_NANOS;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import java.util.Locale;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/** A progress bar that appears only on a terminal, and only after the task has run for a second. */
@Internal
public final class ProgressDisplay implements ProgressListener, AutoCloseable {

    private static final long DISPLAY_DELAY_NANOS = 1_000_000_000L;
    private static final long MILLIS_PER_SECOND = 1_000L;
    private static final int WIDTH = 100;
    private static final String RUNNING = "running";

    private final CommandSession session;
    private final boolean isShown;
    private final String task;
    private final String unit;
    /** The amount of progress per step. The bar estimates the remaining time from integer steps. */
    private final long stepSize;

    private final long stepsPerUnit;
    private final long startNanos = System.nanoTime();
    private @Nullable ProgressBar bar;

    private ProgressDisplay(CommandSession session, String task, String unit, long stepSize, long stepsPerUnit) {
        this.session = session;
        this.isShown = session.isInteractive();
        this.task = task;
        this.unit = unit;
        this.stepSize = stepSize;
        this.stepsPerUnit = stepsPerUnit;
    }

    /** Returns a display of one run's virtual time. */
    public static ProgressDisplay ofRun(CommandSession session) {
        return ofRun(session, RUNNING);
    }

    /** Returns a display of one run's virtual time, labelled with the given name. */
    public static ProgressDisplay ofRun(CommandSession session, String name) {
        return new ProgressDisplay(session, name, " virtual s", ONE_MILLI_NANOS, MILLIS_PER_SECOND);
    }

    /** Returns a display of the elapsed time of a real-thread run. */
    public static ProgressDisplay ofRealRun(CommandSession session) {
        return new ProgressDisplay(session, RUNNING, " s", ONE_MILLI_NANOS, MILLIS_PER_SECOND);
    }

    /** Returns a display of the elapsed time of the JVM warm-up. */
    public static ProgressDisplay ofWarmUp(CommandSession session) {
        return new ProgressDisplay(session, "warming up", " s", ONE_MILLI_NANOS, MILLIS_PER_SECOND);
    }

    /** Returns a display of completed trials. */
    public static ProgressDisplay ofTrials(CommandSession session) {
        return new ProgressDisplay(session, RUNNING, " trials", 1, 1);
    }

    /** Returns a display of a sweep's completed runs. */
    public static ProgressDisplay ofSweep(CommandSession session) {
        return new ProgressDisplay(session, RUNNING, " runs", 1, 1);
    }

    /** Returns a display of completed cost measurement JVMs. */
    public static ProgressDisplay ofProcesses(CommandSession session) {
        return new ProgressDisplay(session, RUNNING, " JVMs", 1, 1);
    }

    /** Returns a display of the candidate runs tried while shrinking. */
    static ProgressDisplay ofShrinking(CommandSession session) {
        return new ProgressDisplay(session, "shrinking", " runs", 1, 1);
    }

    @Override
    public void poll() {
        session.requireNotAbandoned();
    }

    @Override
    public void reached(long nowNanos, long endNanos, long events) {
        if (isShown) {
            reached(nowNanos, endNanos, String.format(Locale.ROOT, "%,d events", events));
        }
    }

    /** Updates the bar and the message next to it. */
    public void reached(long nowNanos, long endNanos, String message) {
        if (!isShown || System.nanoTime() - startNanos < DISPLAY_DELAY_NANOS) {
            return;
        }
        ProgressBar shown = bar;
        if (shown == null) {
            shown = open(endNanos / stepSize);
            bar = shown;
        }
        shown.stepTo(nowNanos / stepSize);
        shown.setExtraMessage(message);
    }

    /** Removes the bar, if it is shown. */
    @Override
    public void close() {
        if (bar != null) {
            bar.close();
            bar = null;
        }
    }

    private ProgressBar open(long end) {
        return new ProgressBarBuilder()
                .setTaskName(task)
                .setInitialMax(end)
                .setUnit(unit, stepsPerUnit)
                .setStyle(ProgressBarStyle.ASCII)
                .setConsumer(new ConsoleProgressBarConsumer(session.err(), WIDTH))
                .clearDisplayOnFinish()
                .build();
    }
}
