package dev.lockstep.history.report;

import com.google.common.base.Strings;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.SessionRow;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table of the sessions in the run database. */
public final class HistoryReport {

    private static final int UP_TO_MINUTE = "2026-11-21T14:30".length();

    private HistoryReport() {}

    /** Returns a line for each session, however wide, so that a script can filter them. */
    public static String of(SessionList list) {
        return table(list, null).toString();
    }

    /** Returns the same table for a page, which has room for the median latencies too. They are given by session. */
    @Internal
    public static Table withMedians(SessionList list, Map<String, Number> medians) {
        return table(list, medians).toTable();
    }

    private static TextTable table(SessionList list, @Nullable Map<String, Number> medians) {
        FrameBuilder<SessionRow> table = Frame.rowsOf(list.sessions())
                .label("id", SessionRow::shortId)
                .label(
                        "started, UTC",
                        session ->
                                session.startedAt().substring(0, UP_TO_MINUTE).replace('T', ' '))
                .label("command", SessionRow::kind)
                .label("subject", SessionRow::subject)
                .number("runs", "runs", HistoryReport::runs)
                .text(
                        "outcome",
                        "outcome",
                        session -> list.verdictOf(session).text()
                                + (list.invalidTimings().contains(session.session()) ? ", invalid timings" : ""),
                        session -> tone(list, session))
                .number("throughput", "op/s", SessionRow::operationsPerSecond);
        if (medians != null) {
            table.number("p50", "p50 (ms)", session -> medians.get(session.session()));
        }
        return FrameText.table(table.number(
                        "p99",
                        "p99 (ms)",
                        session -> StoredMetrics.marked(
                                session.latencyP99Millis(), list.lowerBounds().contains(session.session())))
                .text("commit", "commit", session -> session.commit() + (session.changed() ? ", changed" : ""))
                .text("fingerprint", "fingerprint", session -> Strings.nullToEmpty(session.fingerprint()))
                .build());
    }

    private static Tone tone(SessionList list, SessionRow session) {
        Tone tone = list.verdictOf(session).tone();
        return tone == Tone.GOOD && list.invalidTimings().contains(session.session()) ? Tone.WARNING : tone;
    }

    private static Object runs(SessionRow session) {
        Integer planned = session.runsPlanned();
        return planned == null || planned <= session.runs()
                ? session.runs()
                : new Frame.Text(
                        ReportNumbers.integer(session.runs()) + " of " + ReportNumbers.integer(planned), Tone.PLAIN);
    }
}
