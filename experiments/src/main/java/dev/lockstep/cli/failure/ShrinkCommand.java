package dev.lockstep.cli.failure;

import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.ShrinkSession;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep shrink}. */
@Command(
        name = "shrink",
        description =
                "Looks for the simplest run that breaks the same check as that of a capsule: with the fewest faults and"
                        + " administrative actions, the fewest nodes and clients, and the most defaults.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Written are a capsule, the scenario in a few lines, and the source of a JUnit test that fails as long as"
                    + " the",
            "bug is there. Ctrl-C ends the search, and keeps the simplest run so far.",
            "",
            "Exit codes: 1 the check is broken, and its run was shrunk; 0 no check failed this time; 2 bad input; 130",
            "ended by Ctrl-C."
        })
public final class ShrinkCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "CAPSULE", description = "The file that a failed run has written.")
    private Path file = Path.of("");

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Most simpler runs to try; ${DEFAULT-VALUE} if not given.")
    private int runs;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "2m",
            description = "Time on the wall after which the search ends; ${DEFAULT-VALUE} if not given.")
    private String budget = "";

    @Mixin
    private Workers workers = new Workers();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the files go; into the folder of the capsule if not given.")
    private @Nullable Path out;

    @Mixin
    private final JsonOption json = new JsonOption();

    public ShrinkCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (runs < 1) {
            throw new InvalidInputException("--runs " + runs + " must be at least 1");
        }
        ShrinkLimits limits = new ShrinkLimits(runs, budget(), workers.count());
        Capsule capsule = Capsule.read(file);
        if (capsule.showsAssertion()) {
            throw new InvalidInputException(
                    "file=" + file + " must have a check that was broken, but shows the assertion"
                            + " of a test: only that test can tell whether a simpler run fails, too");
        }
        Path folder = out != null ? out : Objects.requireNonNullElse(file.getParent(), Path.of(""));
        return new ShrinkSession(terminal, limits, json.isGiven()).shrink(file, capsule, folder);
    }

    private Duration budget() {
        try {
            Duration time = DurationText.parse(budget);
            if (time.isNegative() || time.isZero()) {
                throw new InvalidInputException("--budget " + budget + " must be above 0");
            }
            return time;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--budget " + budget + ": " + e.getMessage(), e);
        }
    }
}
