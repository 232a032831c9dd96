package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.Document;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.results.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Implements {@code lockstep baseline list}. */
@Command(name = "list", description = "List the baselines in the run database.%n")
public final class BaselineListCommand extends Subcommand {

    public BaselineListCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        List<Document> documents;
        try (HistoryStore store = session.openHistory()) {
            documents = store.documents(BaselineLocation.NamedBaseline.KIND);
        }
        if (session.isJson()) {
            List<Object> baselines = new ArrayList<>();
            for (Document document : documents) {
                Map<String, Object> baseline = new LinkedHashMap<>();
                baseline.put("name", document.name());
                baseline.put("savedAt", document.savedAt());
                baseline.put("lockstepVersion", document.lockstepVersion());
                baselines.add(baseline);
            }
            session.printJson(Map.of("baselines", baselines));
        } else if (documents.isEmpty()) {
            session.out()
                    .println("no saved baselines: '" + CommandLines.mention("baseline save NAME") + "' creates one");
        } else {
            session.out().println(table(documents));
        }

        return ExitCode.HELD;
    }

    private static TextTable table(List<Document> documents) {
        TextTable table = new TextTable()
                .text("baseline")
                .text("saved at")
                .text("lockstep")
                .figures("cases")
                .figures("seeds")
                .text("costs");
        for (Document document : documents) {
            String[] content = content(document);
            table.row(
                    document.name(),
                    document.savedAt(),
                    document.lockstepVersion(),
                    content[0],
                    content[1],
                    content[2]);
        }
        return table;
    }

    /** Returns the cells for cases, seeds and costs. An unreadable baseline is still listed. */
    private static String[] content(Document document) {
        try {
            Baseline baseline = Baseline.read("baseline=" + document.name(), document.content());
            String costs =
                    baseline.costs() == null ? "" : baseline.costs().processes().size() + " JVMs";
            return new String[] {String.valueOf(baseline.cases().size()), baseline.seeds(), costs};
        } catch (InvalidInputException e) {
            return new String[] {"", "", "cannot be read by this version"};
        }
    }
}
