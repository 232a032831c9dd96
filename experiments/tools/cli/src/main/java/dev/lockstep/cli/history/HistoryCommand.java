package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.report.HistoryReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep history}. */
@Command(
        name = "history",
        description = "List the sessions in the run database, newest first.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep history --kind sweep --since 7d",
            "  lockstep history show 1f0c9a77",
            "",
            "A session is one execution of a command that records runs. Running sessions show their progress.",
            "A session whose process exited before finishing is 'broken off' and retains its completed runs."
        })
public final class HistoryCommand extends Subcommand {

    @Mixin
    private final HistorySelection selection = new HistorySelection();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            description = "Maximum number of sessions. Default: ${DEFAULT-VALUE}.")
    private int limit;

    public HistoryCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        OptionValues.requirePositive("--limit", limit);
        HistoryFilter filter = selection.filter();
        SessionList list;
        try (HistoryStore store = session.openHistory()) {
            list = store.list(store.sessions(filter, limit));
        }
        if (session.isJson()) {
            session.printJson(list);
        } else if (list.sessions().isEmpty()) {
            session.out().println("no session" + (filter.equals(HistoryFilter.ALL) ? " yet" : " matches"));
        } else {
            session.out().println(HistoryReport.of(list));
        }
        return ExitCode.HELD;
    }
}
