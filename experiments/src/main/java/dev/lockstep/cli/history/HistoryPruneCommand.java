package dev.lockstep.cli.history;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.SessionRow;
import dev.lockstep.report.HistoryReport;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lockstep history prune}. */
@Command(
        name = "prune",
        description = "Takes old sessions with their runs out of the history. Without --yes it only shows which.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {"", "Baselines stay, and so do sessions that are under way."})
public final class HistoryPruneCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--older-than",
            required = true,
            paramLabel = "TIME",
            description = "Sessions that began longer ago, such as 90d.")
    private String age = "";

    @Option(names = "--yes", description = "Takes them out. Nothing brings them back.")
    private boolean isDone;

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    public HistoryPruneCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        LocalDateTime before = HistorySelection.ago("--older-than", age);
        List<SessionRow> old;
        try (HistoryStore store = history.open(terminal)) {
            old = store.before(before);
            if (isDone) {
                store.remove(old);
            }
        }
        if (json.isGiven()) {
            terminal.out().println(LockstepMapper.json().write(Map.of("removed", isDone, "sessions", old)));
            return ExitCode.HELD;
        }
        if (old.isEmpty()) {
            terminal.out().println("no session is older than " + age);
            return ExitCode.HELD;
        }
        new HistoryReport(old).print(terminal.out());
        long runs = old.stream().mapToLong(SessionRow::runs).sum();
        String what = old.size() + (old.size() == 1 ? " session" : " sessions") + " with " + runs
                + (runs == 1 ? " run" : " runs");
        terminal.out().println(isDone ? what + " taken out" : what + " would go; add --yes to take them out");
        return ExitCode.HELD;
    }
}
