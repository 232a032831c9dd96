package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.RunThresholds;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.SessionVerdict;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.history.report.SessionReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep history show}. */
@Command(name = "show", description = "Show a session, its runs and their metrics.%n")
public final class HistoryShowCommand extends Subcommand {

    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "A session ID, or a unique prefix or suffix. Default: the newest session.")
    private @Nullable String id;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of runs. Default: ${DEFAULT-VALUE}.")
    private int limit;

    public HistoryShowCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        OptionValues.requirePositive("--limit", limit);
        SessionRow row;
        List<RunRow> runs;
        SessionVerdict verdict;
        Map<String, RunThresholds> thresholds;
        StoredRunResult only;
        try (HistoryStore store = session.openHistory()) {
            row = id == null ? newest(store) : store.session(id);
            runs = store.runs(row, limit);
            verdict = store.list(List.of(row)).verdictOf(row);
            thresholds = store.thresholds(row, runs);
            only = row.runs() == 1 ? store.run(runs.get(0).run()).orElse(null) : null;
        }
        if (session.isJson()) {
            Map<String, Object> object = new LinkedHashMap<>();
            object.put("session", row);
            object.put("runs", runs);
            object.put("verdict", verdict);
            object.put("thresholds", thresholds);
            session.printJson(object);
        } else {
            new SessionReport(row, runs, verdict, thresholds, only).print(session.out());
        }
        return ExitCode.HELD;
    }

    private static SessionRow newest(HistoryStore store) {
        return store.sessions(HistoryFilter.ALL, 1).stream()
                .findFirst()
                .orElseThrow(() -> new InvalidInputException("there is no session yet"));
    }
}
