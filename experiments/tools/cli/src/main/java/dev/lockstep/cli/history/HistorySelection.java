package dev.lockstep.cli.history;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberText;
import dev.lockstep.history.HistoryFilter;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that filter the sessions in the run database. */
final class HistorySelection {

    @Option(names = "--scenario", paramLabel = "NAME", description = "Filter by scenario.")
    private @Nullable String scenario;

    @Option(names = "--protocol", paramLabel = "NAME", description = "Filter by protocol, such as raft.")
    private @Nullable String protocol;

    @Option(names = "--kind", paramLabel = "COMMAND", description = "Filter by command, such as sweep.")
    private @Nullable String kind;

    @Option(
            names = {"--since", "--days"},
            paramLabel = "TIME",
            description = "Only sessions started within this period, such as 7d or 12h. A number means days.")
    private @Nullable String since;

    @Option(names = "--failed", description = "Only failed checks, crossed thresholds and aborted sessions.")
    private boolean isFailed;

    /**
     * Returns the filter for these options.
     *
     * @throws InvalidInputException if {@code --since} is not a valid duration
     */
    HistoryFilter filter() {
        return new HistoryFilter(scenario, protocol, kind, since == null ? null : since(since), isFailed);
    }

    private static LocalDateTime since(String text) {
        return ago("--since", withUnit(text));
    }

    /** Reads a number without a unit as days. */
    static String withUnit(String period) {
        return NumberText.read(period) == null ? period : period + "d";
    }

    /**
     * Returns the UTC time that is the given duration before now.
     *
     * @throws InvalidInputException if the text is not a non-negative duration
     */
    static LocalDateTime ago(String option, String text) {
        try {
            Duration ago = DurationText.parse(text);
            if (ago.isNegative()) {
                throw new IllegalArgumentException("duration=" + text + " must not be negative, such as 7d");
            }
            return LocalDateTime.now(ZoneOffset.UTC).minus(ago);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + " " + text + ": " + e.getMessage(), e);
        }
    }
}
