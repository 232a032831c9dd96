package dev.lockstep.cli.run;

import dev.lockstep.cli.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Shortened;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How long a run on real threads takes, and from when on it is measured. */
final class RealTimes {

    private static final Duration LONGEST_SETTLING = Duration.ofSeconds(1);
    private static final int SETTLING_PART = 4;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description =
                    "Time that the run takes, such as 20s, in place of the scenario's own. Faults that would begin"
                            + " later are left out.")
    private @Nullable String duration;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            description =
                    "Time at the beginning that is not measured, while the JVM compiles. If not given, the scenario runs"
                            + " for nothing before, until the JVM has compiled what it takes, for at most 30s; then all"
                            + " before the workload is left out, a quarter of what follows, and at most 1s of it.")
    private @Nullable String warmUp;

    /** Whether a run for nothing comes first. */
    boolean warmsUpBefore() {
        return warmUp == null;
    }

    Scenario shortened(Scenario given, Terminal terminal) {
        if (duration == null) {
            return given;
        }
        Duration length = time("--duration", duration);
        Shortened shortened;
        try {
            shortened = Shortened.to(length, given);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--duration " + duration + ": " + e.getMessage(), e);
        }
        shortened
                .leftOut()
                .forEach(fault -> terminal.err().println("left out, as it would begin after the end: " + fault.text()));
        return shortened.scenario();
    }

    /** Some of the workload is part of the warm-up: code that nothing runs is not compiled. */
    Duration unmeasured(Scenario changed) {
        if (warmUp != null) {
            return requireShorter(time("--warm-up", warmUp), changed.duration());
        }
        Duration start = changed.workload().start();
        Duration stop = changed.workload().stop();
        Duration end = stop == null ? changed.duration() : Collections.min(List.of(stop, changed.duration()));
        Duration part = end.minus(start).dividedBy(SETTLING_PART);
        return start.plus(Collections.min(List.of(part, LONGEST_SETTLING)));
    }

    private Duration requireShorter(Duration unmeasured, Duration length) {
        if (unmeasured.isNegative() || unmeasured.compareTo(length) >= 0) {
            throw new InvalidInputException("--warm-up " + warmUp + " must be at least 0s and shorter than the run, "
                    + DurationText.format(length));
        }
        return unmeasured;
    }

    static Duration time(String option, String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + " " + text + ": " + e.getMessage(), e);
        }
    }
}
