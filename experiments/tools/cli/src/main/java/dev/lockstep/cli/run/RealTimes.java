package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Shortened;
import dev.lockstep.scenario.real.WarmUp;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The warm-up and the duration of a real-thread run. */
final class RealTimes {

    static final String DURATION_HELP =
            "Override the scenario's duration, such as 20s. Faults scheduled after the end are omitted.";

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

    /** Returns the value of {@code --warm-up}, or null. */
    @Nullable
    Duration warmUp() {
        return warmUp == null ? null : OptionValues.duration("--warm-up", warmUp);
    }

    /**
     * Applies {@code --duration}, if it is given. A longer run continues the repeated faults, and a shorter one omits those after its end.
     *
     * @param notes receives a line for each omitted fault
     */
    static Scenario lasting(@Nullable String duration, Scenario given, Consumer<String> notes) {
        if (duration == null) {
            return given;
        }
        Duration length = OptionValues.duration("--duration", duration);
        Shortened changed;
        try {
            changed = length.compareTo(given.duration()) > 0
                    ? new Shortened(given.toBuilder().duration(length).build(), List.of())
                    : Shortened.to(length, given);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--duration " + duration + ": " + e.getMessage(), e);
        }
        changed.leftOut()
                .forEach(fault -> notes.accept(
                        "omitted a fault scheduled after the end of the run: " + fault.text(given.cluster())));
        return MetricSelection.of(given).applyTo(changed.scenario());
    }

    /** Returns the initial period that is excluded from measurement. */
    Duration unmeasured(Scenario changed) {
        Duration given = warmUp();
        return given == null ? WarmUp.unmeasured(changed) : requireShorter(given, changed);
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
