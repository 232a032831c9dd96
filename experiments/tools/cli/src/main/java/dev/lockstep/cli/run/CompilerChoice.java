package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.Watchable;
import dev.lockstep.data.TextFiles;
import dev.lockstep.scenario.ProgressListener;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a scenario file is worth the optimizing JIT compiler. A short run needs a third less CPU time with
 * the first-tier compiler alone, and a long one more. A JVM cannot change compilers, so the launcher
 * chooses them by the previous run of the file. If an edit has made the run long, it is {@linkplain Relaunch restarted}.
 *
 * <p>Without this choice, a repeated short run takes 1.6 s by the clock instead of 1.3 s (two scenarios, 0.26 and 0.37 s longer; medians of
 * 15 alternating pairs on two idle cores, JDK 17).
 */
final class CompilerChoice {

    /** The launcher sets this property to the file of the {@link ShortScenarios} if it may choose the compilers. */
    private static final String LIST_PROPERTY = "lockstep.shortScenarios";

    /** The launcher sets this property if it has disabled the optimizing compiler. */
    static final String FIRST_TIER_PROPERTY = "lockstep.firstTierOnly";

    /** Up to this CPU time, a simulation ends about as soon without the optimizing compiler, and costs less. */
    static final double SHORT_SECONDS = 3;

    /** Longer than a short simulation, so that a restarted one does not count as short again. */
    static final double RESTART_AFTER_SECONDS = 4;

    /** With less CPU time left, a restart costs more than it saves. */
    static final double RESTART_REMAINING_SECONDS = 16;

    /** Ends a run that has to be restarted. */
    static final class LongRunException extends CancellationException {
        private static final long serialVersionUID = 1L;
    }

    private final ShortScenarios list;
    private final String scenario;
    private final boolean isFirstTierOnly;
    private boolean hasReadStream;

    CompilerChoice(ShortScenarios list, String scenario, boolean isFirstTierOnly) {
        this.list = list;
        this.scenario = scenario;
        this.isFirstTierOnly = isFirstTierOnly;
    }

    /** Returns empty unless the launcher chooses the compilers, and the argument is a file. */
    static Optional<CompilerChoice> of(String argument) {
        String list = System.getProperty(LIST_PROPERTY);
        try {
            return list == null || !Files.isRegularFile(Path.of(argument))
                    ? Optional.empty()
                    : Optional.of(new CompilerChoice(
                            new ShortScenarios(Path.of(list)),
                            absolute(argument),
                            Boolean.getBoolean(FIRST_TIER_PROPERTY)));
        } catch (InvalidPathException notInThisLocale) {
            return Optional.empty();
        }
    }

    private static String absolute(String argument) {
        // not normalized, because the launcher builds the same string
        return argument.startsWith("/") ? argument : Path.of("").toAbsolutePath() + "/" + argument;
    }

    /** Runs a command. Once it has read a stream, such as a piped trace, it is not restarted: the data would be gone. */
    <T> T trackingInputs(Supplier<T> command) {
        return TextFiles.tracking(file -> hasReadStream |= Watchable.isStream(file.toString()), command);
    }

    /** Throws {@link LongRunException} if the optimizing compiler is off. The last single run says nothing about a command of several. */
    void beforeSeveralRuns() {
        if (isFirstTierOnly && !hasReadStream) {
            throw new LongRunException();
        }
    }

    /**
     * Returns a listener that throws {@link LongRunException} if the run needs the optimizing compiler and lacks it.
     *
     * @param cpuSeconds returns the CPU time of the run so far
     */
    ProgressListener listener(DoubleSupplier cpuSeconds) {
        return !isFirstTierOnly
                ? ProgressListener.NONE
                : new ProgressListener() {
                    private double done;

                    @Override
                    public void reached(long nowNanos, long endNanos, long events) {
                        done = nowNanos / (double) endNanos;
                        poll();
                    }

                    @Override
                    public void poll() {
                        double seconds = cpuSeconds.getAsDouble();
                        if (!hasReadStream
                                && seconds > RESTART_AFTER_SECONDS
                                && seconds * (1 - done) > RESTART_REMAINING_SECONDS * done) {
                            list.update(scenario, false);
                            throw new LongRunException();
                        }
                    }
                };
    }

    /** Records the CPU time of a completed run for the next invocation. */
    void completed(double cpuSeconds) {
        list.update(scenario, cpuSeconds <= SHORT_SECONDS);
    }
}
