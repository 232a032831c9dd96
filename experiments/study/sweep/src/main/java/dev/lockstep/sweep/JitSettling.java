package dev.lockstep.sweep;

import dev.lockstep.metric.Metrics;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.CompilationWatch;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.WarmUp;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * Warms up the JVM for the runs of one scenario. A warm-up run has no faults and may end in a lull of the compiler,
 * so a measured run that still compiles counts as more warm-up, and is repeated.
 */
@Internal
public final class JitSettling {

    /** The limit of the warm-up run and all discarded runs together. */
    public static final int MAX_SECONDS = 60;

    /** In a shorter measurement, the compilation that every start causes never becomes negligible. */
    private static final int MIN_MEASURED_SECONDS = 2;

    private final Consumer<String> status;
    private double spentSeconds;
    private boolean hasRepeated;

    /** Creates an instance that reports the warm-up run and the first repetition in a line each. */
    public JitSettling(Consumer<String> status) {
        this.status = status;
    }

    /** Returns the fraction of a run's CPU time that the compiler took, if it is known and distorts the costs. */
    public static OptionalDouble compilerFraction(RealResult run) {
        ResourceUse use = run.resources();
        Long compiler = use == null ? null : use.system().compilerNanos();
        Long all = use == null ? null : use.processCpuNanos();
        return compiler == null || all == null || all == 0 || compiler <= CompilationWatch.SETTLED_FRACTION * all
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.min(1, (double) compiler / all));
    }

    /** Accounts for the warm-up run. */
    public void warmedUp(WarmUp.Outcome outcome) {
        spentSeconds += outcome.seconds();
        status.accept(String.format(Locale.ROOT, "warmed up for %.1f s", outcome.seconds()));
    }

    /** Returns whether to repeat a run instead of reporting it. A run that found anything is never discarded. */
    public boolean discards(RealResult run) {
        OptionalDouble compiler = compilerFraction(run);
        boolean isFinding = !run.stopped().equals("TIME_LIMIT")
                || Metrics.leaks(run)
                || run.whyInvalid().isPresent();
        if (compiler.isEmpty()
                || isFinding
                || run.seconds() - run.measuredFromSeconds() < MIN_MEASURED_SECONDS
                || spentSeconds + run.seconds() > MAX_SECONDS) {
            return false;
        }
        spentSeconds += run.seconds();
        if (!hasRepeated) {
            status.accept(String.format(
                    Locale.ROOT,
                    "repeating the run until JIT compilation settles (%.0f %% of the CPU time), for at most %d s",
                    100 * compiler.getAsDouble(),
                    MAX_SECONDS));
        }
        hasRepeated = true;
        return true;
    }
}
