package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.ShrinkSession;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.Workers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep shrink}. */
@Command(
        name = "shrink",
        description = "Reduce a failure to a minimal counterexample that violates the same check: the fewest"
                + " faults, administrative actions, operations, nodes, clients and non-default settings.%n",
        footer = {
            "",
            "Writes a capsule, a minimal scenario, and a JUnit test that fails until the bug is fixed. Ctrl-C",
            "stops the search and saves the smallest counterexample so far. An unfinished search prints the",
            "command that continues it.",
            "",
            "Exit codes: 0 the failure did not recur, 1 it recurred, 2 bad input, 130 interrupted."
        })
public final class ShrinkCommand extends Subcommand {

    @Parameters(paramLabel = "CAPSULE", description = "The capsule (reproduction file) written by a failed run.")
    private Path file = Path.of("");

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "" + ShrinkLimits.DEFAULT_RUNS,
            description = "Maximum number of candidate runs. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--events",
            paramLabel = "N",
            defaultValue = "" + ShrinkLimits.DEFAULT_EVENTS,
            description = "Maximum number of events in all candidate runs. Default: ${DEFAULT-VALUE}.")
    private long events;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "Stop after this wall-clock time, as Ctrl-C does. Default: no limit.")
    private @Nullable String budget;

    @Mixin
    private Workers workers = new Workers();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output directory. Default: the directory of the capsule.")
    private @Nullable Path out;

    public ShrinkCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        OptionValues.requirePositive("--runs", runs);
        OptionValues.requirePositive("--events", events);
        ShrinkLimits limits = new ShrinkLimits(runs, events, workers.count());
        Duration time = budget();
        Capsule capsule = Capsule.read(file);
        capsule.classDifference().ifPresent(difference -> session.messages().println("note: " + difference));
        if (capsule.showsAssertion()) {
            throw new InvalidInputException("file=" + file
                    + " must record a failed check, but records a test assertion, which only that test can evaluate");
        }
        session.claimOutput(out);
        Path folder = out != null ? out : Objects.requireNonNullElse(file.getParent(), Path.of(""));
        return new ShrinkSession(session, limits, time, session.isJson()).shrink(file, capsule, folder);
    }

    private @Nullable Duration budget() {
        if (budget == null) {
            return null;
        }
        Duration time = OptionValues.duration("--budget", budget);
        if (time.isNegative() || time.isZero()) {
            throw new InvalidInputException("--budget " + budget + " must be above 0");
        }
        return time;
    }
}
