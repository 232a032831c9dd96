package dev.lockstep.cli.failure;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recorded.HistoryCheck;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep check}. */
@Command(
        name = "check",
        description = "Says whether a recorded history is linearizable, and if not, which operations contradict each"
                + " other.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {"", "Exit codes: 0 linearizable, or undecided; 1 not linearizable; 2 bad input."})
public final class CheckCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(
            paramLabel = "HISTORY",
            description = "A file: history.jsonl or history.edn of 'run --out', a history of Jepsen in EDN or JSON, or"
                    + " the lines of its log. It may be packed with gzip.")
    private Path file = Path.of("");

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "What the operations mean: register, cas-register, key-value, mutex, queue, set, counter or"
                    + " multi-register. If not given, the first one that knows them.")
    private @Nullable String model;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "How many steps the search may take for each key before it gives up; 5000000 if not given.")
    private int limit = 5_000_000;

    @Option(names = "--strict", description = "Exit with code 1 if the result is undecided.")
    private boolean strict;

    @Mixin
    private final JsonOption json = new JsonOption();

    public CheckCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new InvalidInputException("--limit " + limit + " must be at least 1");
        }
        HistoryCheck check = HistoryCheck.of(file, model, limit);
        if (json.isGiven()) {
            terminal.out().println(LockstepMapper.json().write(check));
        } else {
            print(check, terminal.out());
        }
        boolean isUndecided = !check.undecided().isEmpty();
        return check.contradiction() != null || (strict && isUndecided) ? ExitCode.FAILED : ExitCode.HELD;
    }

    private static void print(HistoryCheck check, PrintStream out) {
        out.println(check.operations() + " operations, model " + check.model());
        check.undecided().forEach(part -> out.println("undecided: " + part));
        if (check.contradiction() != null) {
            out.println("NOT LINEARIZABLE: " + check.contradiction());
        } else if (check.undecided().isEmpty()) {
            out.println("linearizable");
        } else {
            out.println("UNDECIDED: nothing was found against the history, and nothing proven");
        }
    }
}
