package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.CsvRows;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.JsonRows;
import dev.lockstep.history.Rows;
import dev.lockstep.history.report.RowsTable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep history sql}. */
@Command(
        name = "sql",
        description = "Run a read-only DuckDB SQL query on the run database.%n",
        footer = {
            "",
            "Views and their columns; times are in UTC:",
            "  sessions   session, kind, command, subject, state, runs_planned, started_at, ended_at,",
            "             exit_code, fingerprint, lockstep_version, commit, changed, host, system,",
            "             architecture, processors, jvm, heap_bytes, runs, failed",
            "  runs       run, session, number, clock, scenario, scenario_hash, protocol, nodes, clients,",
            "             parameters, seed, fingerprint, stopped, held, violation, events,",
            "             simulated_seconds, wall_seconds, cpu_seconds, finished_at",
            "  figures    run, name, value: one row per metric and run",
            "  thresholds run, threshold, met, outcome: one row per threshold and run; met is null if unknown",
            "  verdicts   session, status, findings: the verdict that each command reported",
            "  results    run, result: the full result of each run as JSON",
            "  scenarios  scenario_hash, content: each scenario once, as JSON",
            "  documents  kind, name, saved_at, lockstep_version, content: named items such as baselines",
            "",
            "Example:",
            "  lockstep history sql \"SELECT name, avg(value) FROM runs JOIN figures USING (run) GROUP BY name\""
        })
public final class HistorySqlCommand extends Subcommand {

    /** Matches string literals, quoted identifiers and comments, in which a semicolon does not end a statement. */
    private static final Pattern LITERALS_AND_COMMENTS =
            Pattern.compile("'[^']*'|\"[^\"]*\"|--[^\\n]*|(?s:/\\*.*?\\*/)");

    @Parameters(paramLabel = "QUERY", description = "One statement.")
    private String query = "";

    @Option(names = "--json", description = "Print only a JSON object with the field 'rows'.")
    private boolean json;

    @Option(names = "--csv", description = "Print only CSV.")
    private boolean csv;

    public HistorySqlCommand(Terminal terminal) {
        super(terminal, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        if (json && csv) {
            throw new InvalidInputException("--json and --csv must not both be given");
        }
        requireOneStatement();
        try (HistoryStore store = session.openHistoryReadOnly()) {
            store.query(query, rows());
        }
        return ExitCode.HELD;
    }

    /** Rejects multiple statements, because DuckDB would return only the result of the last. */
    private void requireOneStatement() {
        String rest = LITERALS_AND_COMMENTS.matcher(query).replaceAll(" ").strip();
        if (rest.replaceFirst("[;\\s]+$", "").contains(";")) {
            throw new InvalidInputException("QUERY " + query + " must be one statement");
        }
    }

    private Rows rows() {
        if (json) {
            return JsonRows.inOneObject(session.out());
        }
        return csv ? new CsvRows(session.data()) : new RowsTable(session.out());
    }
}
