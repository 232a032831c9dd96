package dev.lockstep.sweep;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.store.ShellWords;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * Prints what long runs will cost and how to shorten them, and then their progress at growing intervals. Short runs
 * print nothing. It has its own thread, because a run may not call its listener for many seconds.
 */
@Internal
public final class ProgressForecast implements AutoCloseable {
    private static final long TICK_MILLIS = 250;

    /** With the start of the JVM, the first line appears within five seconds. */
    private static final double FIRST_LINE_SECONDS = 2.75;

    /** A run is long if it has this much left. */
    private static final double LONG_SECONDS = 12;

    private static final double MIN_INTERVAL_SECONDS = 5;
    private static final double MAX_INTERVAL_SECONDS = 300;
    private static final int START_UP_CLASSES = 1_000;

    private final Consumer<String> out;
    private final DoubleSupplier clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Set<Followed> running = new LinkedHashSet<>();

    /** The latest two thirds of the time. The start is not typical: the code is cold, and the load has not begun. */
    private final Deque<Sample> samples = new ArrayDeque<>(List.of(new Sample(0, 0, Long.MAX_VALUE)));

    private final Thread ticker = new Thread(this::tickUntilClosed, "progress-forecast");
    private final long runs;
    private long endedRuns;
    private long endedEvents;
    private boolean isAnnounced;

    private double nextLineSeconds = FIRST_LINE_SECONDS;

    /** The number of runs done at a time, including fractions of those in progress, and the classes loaded by then. */
    private record Sample(double seconds, double done, long classes) {}

    ProgressForecast(long runs, Consumer<String> out, DoubleSupplier clock) {
        this.runs = runs;
        this.out = out;
        this.clock = clock;
    }

    /** Starts a forecast for this many runs. It passes its lines to {@code out} until it is closed. */
    public static ProgressForecast start(long runs, Consumer<String> out) {
        long startNanos = System.nanoTime();
        ProgressForecast forecast = new ProgressForecast(runs, out, () -> (System.nanoTime() - startNanos) / 1e9);
        forecast.ticker.setDaemon(true);
        forecast.ticker.start();
        return forecast;
    }

    /**
     * Returns the listener for a run that begins. Close it when the run has ended.
     *
     * @param shortening returns the assignments that shorten the run, given the projected wall-clock seconds of all runs
     */
    public synchronized Followed follow(DoubleFunction<List<String>> shortening) {
        Followed run = new Followed(shortening);
        running.add(run);
        return run;
    }

    /** Prints the projection now if the run is long, unless it has been printed. */
    public synchronized void announce() {
        if (!isAnnounced) {
            nextLineSeconds = 0;
            tick();
        }
    }

    private void tickUntilClosed() {
        try {
            while (!closed.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                tick();
            }
        } catch (InterruptedException | OutOfMemoryError reportedByTheRun) {
            closed.countDown();
        }
    }

    synchronized void tick() {
        Sample now = new Sample(
                clock.getAsDouble(),
                endedRuns + running.stream().mapToDouble(run -> run.fraction).sum(),
                loadedClasses());
        while (samples.size() > 1 && samples.getFirst().seconds < now.seconds / 3) {
            samples.removeFirst();
        }
        Sample from = samples.getFirst();
        samples.addLast(now);
        // a hosted server spends its first seconds on loading classes, which says nothing about the rest

        boolean isLoadingClasses = now.classes - from.classes > START_UP_CLASSES;
        if (now.seconds < nextLineSeconds || running.isEmpty() || closed.getCount() == 0) {
            return;
        }
        double pace = pace(now);
        double remaining = (runs - now.done) / pace;
        if (isAnnounced) {
            out.accept("progress     " + position(now) + (pace > 0 ? "; about " + text(remaining) + " left" : ""));
        } else if (remaining >= LONG_SECONDS && (now.seconds >= LONG_SECONDS || !isLoadingClasses)) {
            out.accept("projected    "
                    + (pace > 0
                            ? "about " + text(now.seconds + remaining) + " at the pace so far"
                            : "unknown until virtual time advances")
                    + " (" + position(now) + ")");
            printAdvice(pace > 0 ? now.seconds + remaining : MAX_INTERVAL_SECONDS);
            isAnnounced = true;
        } else {
            return;
        }
        nextLineSeconds = now.seconds + Math.min(MAX_INTERVAL_SECONDS, Math.max(MIN_INTERVAL_SECONDS, now.seconds));
    }

    /** Returns the runs per second. A run speeds up as it is compiled, but may also be in the middle of a burst. */
    private double pace(Sample now) {
        double best = samples.stream()
                .filter(from -> from.seconds <= 0.8 * now.seconds)
                .mapToDouble(from -> (now.done - from.done) / (now.seconds - from.seconds))
                .max()
                .orElse(0);
        return best > 0 ? best : now.done / now.seconds;
    }

    private void printAdvice(double seconds) {
        List<String> words = running.iterator().next().shortening.apply(seconds).stream()
                .flatMap(assignment -> Stream.of("--set", assignment))
                .toList();
        if (!words.isEmpty()) {
            out.accept("to shorten   " + ShellWords.join(words));
        }
    }

    private String position(Sample now) {
        long events =
                endedEvents + running.stream().mapToLong(run -> run.events).sum();
        String whole = runs == 1 ? "the virtual time" : String.format(Locale.ROOT, "%,d runs", runs);
        return String.format(
                Locale.ROOT,
                "%.2f %% of %s and %,d events in %s",
                100 * now.done / runs,
                whole,
                events,
                text(now.seconds));
    }

    private static long loadedClasses() {
        return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    }

    private static String text(double seconds) {
        return new Forecast(1, seconds).text();
    }

    @Override
    public void close() {
        closed.countDown();
        Uninterruptibles.joinUninterruptibly(ticker);
    }

    /** The position of one run in progress. */
    public final class Followed implements ProgressListener, AutoCloseable {
        private final DoubleFunction<List<String>> shortening;
        private volatile double fraction;
        private volatile long events;

        private Followed(DoubleFunction<List<String>> shortening) {
            this.shortening = shortening;
        }

        @Override
        public void reached(long nowNanos, long endNanos, long eventsSoFar) {
            fraction = Math.min(1, nowNanos / (double) endNanos);
            events = eventsSoFar;
        }

        @Override
        public void pollAt(long nowNanos, long endNanos, long eventsSoFar) {
            reached(nowNanos, endNanos, eventsSoFar);
        }

        @Override
        public void close() {
            synchronized (ProgressForecast.this) {
                running.remove(this);
                endedRuns++;
                endedEvents += events;
            }
        }
    }
}
