package dev.lockstep.cli.run;

import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Shortened;
import dev.lockstep.scenario.WarmUp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set the duration and the warm-up of a real-thread run. */
final class RealTimes {

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "Override the scenario's duration, such as 20s. Faults scheduled after the end are omitted.")
    private @Nullable String duration;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            description = "Initial period excluded from measurement. Default: warm-up runs come first until JIT"
                    + " compilation settles (at most 60s), and measurement starts after the first quarter of"
                    + " the workload (at most 1s into it).")
    private @Nullable String warmUp;

    /** Returns whether a separate, unmeasured warm-up run comes first. */
    boolean warmsUpBefore() {
        return warmUp == null;
    }

    Scenario shortened(Scenario given, CommandSession session) {
        if (duration == null) {
            return given;
        }
        Duration length = OptionValues.duration("--duration", duration);
        Shortened shortened;
        try {
            shortened = Shortened.to(length, given);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--duration " + duration + ": " + e.getMessage(), e);
        }
        shortened
                .leftOut()
                .forEach(fault -> session.err()
                        .println("omitted a fault scheduled after the end of the run: " + fault.text(given.cluster())));
        return shortened.scenario();
    }

    /** Returns the initial period that is excluded from measurement. */
    Duration unmeasured(Scenario changed) {
        if (warmUp != null) {
            return requireShorter(OptionValues.duration("--warm-up", warmUp), changed);
        }
        return WarmUp.unmeasured(changed);
    }

    private Duration requireShorter(Duration unmeasured, Scenario scenario) {
        Duration length = scenario.duration();
        if (unmeasured.isNegative() || unmeasured.compareTo(length) >= 0) {
            throw new InvalidInputException("--warm-up " + warmUp + " must be at least 0s and shorter than the run, "
                    + DurationText.format(length));
        }
        Duration until = scenario.window() == null ? null : scenario.window().until();
        if (until != null && unmeasured.compareTo(until) >= 0) {
            throw new InvalidInputException(
                    "--warm-up " + warmUp + " must end before window.until=" + DurationText.format(until));
        }
        return unmeasured;
    }
}
