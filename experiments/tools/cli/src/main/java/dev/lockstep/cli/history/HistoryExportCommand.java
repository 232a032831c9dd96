package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.ExportFormat;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep history export}. */
@Command(
        name = "export",
        description = "Export runs with their session and metrics, oldest first.%n",
        footer = {
            "",
            "Example:",
            "  lockstep history export --format parquet --out runs.parquet --since 30d",
            "",
            "csv and parquet have one column per metric; parquet adds the scenario and result as JSON. json",
            "and jsonl contain a metrics object, the scenario and the full result. --failed selects only runs",
            "in which a check failed."
        })
public final class HistoryExportCommand extends Subcommand {

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            required = true,
            description = "One of: ${COMPLETION-CANDIDATES}. Required.")
    private ExportFormat format = ExportFormat.CSV;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Output file, overwritten if it exists. Default: standard output.")
    private @Nullable Path file;

    @Mixin
    private final HistorySelection selection = new HistorySelection();

    public HistoryExportCommand(Terminal terminal) {
        super(terminal, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        if (file == null && format == ExportFormat.PARQUET) {
            throw new InvalidInputException("--format parquet requires --out FILE");
        }
        HistoryFilter filter = selection.filter();
        try (HistoryStore store = session.openHistory()) {
            if (file == null) {
                store.export(filter, format, session.data());
            } else {
                store.export(filter, format, file);
            }
        }
        return ExitCode.HELD;
    }
}
