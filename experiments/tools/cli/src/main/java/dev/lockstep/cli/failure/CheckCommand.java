package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.recorded.HistoryCheck;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep check}. */
@Command(
        name = "check",
        description = "Check whether a recorded operation history is linearizable, and show the conflicting"
                + " operations if it is not.%n",
        footer = {
            "",
            "Exit codes: 0 linearizable; 1 not linearizable, or no operation succeeded; 2 bad input; 4 the",
            "search reached its limit."
        })
public final class CheckCommand extends Subcommand {

    @Parameters(
            paramLabel = "HISTORY",
            description = "history.jsonl or history.edn from 'run --out', a Jepsen history in EDN or JSON, or a"
                    + " Jepsen log. May be gzip-compressed.")
    private Path file = Path.of("");

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "Sequential model: register, cas-register, key-value, mutex, queue, set, counter or"
                    + " multi-register. Default: inferred from the operations.")
    private @Nullable String model;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Initial value of every key, in EDN or JSON, such as 0 or [1 2]. Default: nil, 0 or empty.")
    private @Nullable String initial;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum search steps per key. Default: 5000000.")
    private int limit = 5_000_000;

    @Option(names = "--strict", description = "Exit with code 1 instead of 4 if the search reaches its limit.")
    private boolean strict;

    public CheckCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        OptionValues.requirePositive("--limit", limit);
        HistoryCheck check;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            check = HistoryCheck.of(file, model, initial, limit, progress);
        }
        session.print(() -> check, out -> print(check, out));
        return ExitCode.of(Judge.weigh(causes(check), true), session);
    }

    private List<Cause> causes(HistoryCheck check) {
        if (check.contradiction() != null) {
            return List.of(new Cause.CheckFailed(LinearizableClients.NAME));
        } else if (check.lacksSuccess()) {
            return List.of(new Cause.RequirementMissed("no operation succeeded"));
        }
        return check.undecided().stream()
                .<Cause>map(part -> strict
                        ? new Cause.RequirementMissed("--strict tolerates no undecided part: " + part)
                        : new Cause.CheckUndecided(LinearizableClients.NAME, part))
                .toList();
    }

    private void print(HistoryCheck check, PrintStream out) {
        out.println(NumberFormats.counted(check.operations(), "operation") + ", model " + check.model());
        if (check.undecided().size() > 1) {
            out.println(session.colored(verdict(check))); // there may be thousands
        }
        check.notes().forEach(note -> out.println("note: " + note));
        check.undecided().forEach(part -> out.println("undecided: " + part));
        out.println(session.colored(verdict(check)));
    }

    private static Banner verdict(HistoryCheck check) {
        if (check.contradiction() != null) {
            return new Banner(Tone.BAD, "NOT LINEARIZABLE: " + check.contradiction());
        }
        return check.undecided().isEmpty()
                ? new Banner(Tone.GOOD, "linearizable")
                : new Banner(
                        Tone.WARNING, "UNDECIDED: no violation was found, but linearizability was not established");
    }
}
