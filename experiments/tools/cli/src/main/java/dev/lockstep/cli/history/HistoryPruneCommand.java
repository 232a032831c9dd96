package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.report.HistoryReport;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code lockstep history prune}. */
@Command(
        name = "prune",
        description = "Delete old sessions and their runs. Without --yes, only list them.%n",
        footer = {"", "Baselines and running sessions are never deleted."})
public final class HistoryPruneCommand extends Subcommand {

    @Option(
            names = "--older-than",
            required = true,
            paramLabel = "TIME",
            description = "Select sessions older than this, such as 90d. Required.")
    private String age = "";

    @Option(names = "--yes", description = "Delete the sessions. This cannot be undone.")
    private boolean isConfirmed;

    public HistoryPruneCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        LocalDateTime before = HistorySelection.ago("--older-than", age);
        List<SessionRow> old;
        SessionList list;
        try (HistoryStore store = session.openHistory()) {
            old = store.before(before);
            list = store.list(old);
            if (isConfirmed) {
                store.remove(old);
            }
        }
        if (session.isJson()) {
            session.printJson(Map.of("removed", isConfirmed, "sessions", old));
            return ExitCode.HELD;
        }
        if (old.isEmpty()) {
            session.out().println("no session is older than " + age);
            return ExitCode.HELD;
        }
        session.out().println(HistoryReport.of(list));
        long runs = old.stream().mapToLong(SessionRow::runs).sum();
        String what = NumberFormats.counted(old.size(), "session") + " with " + NumberFormats.counted(runs, "run");
        session.out().println(isConfirmed ? what + " deleted" : what + " would be deleted; add --yes to confirm");
        return ExitCode.HELD;
    }
}
