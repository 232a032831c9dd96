package dev.lockstep.history.report;

import com.google.common.base.Strings;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.SessionRow;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.ReportNumbers;

/** The table of the sessions in the run database. */
public final class HistoryReport {

    private static final int UP_TO_MINUTE = "2026-11-21T14:30".length();

    private HistoryReport() {}

    /** Returns a line for each session, however wide, so that a script can filter them. */
    public static String of(SessionList list) {
        Frame table = Frame.rowsOf(list.sessions())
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
                                + (list.invalidTimings().contains(session.session()) ? ", invalid timings" : ""))
                .number("throughput", "op/s", SessionRow::operationsPerSecond)
                .number(
                        "p99",
                        "p99 (ms)",
                        session -> StoredMetrics.marked(
                                session.latencyP99Millis(), list.lowerBounds().contains(session.session())))
                .text("commit", "commit", session -> session.commit() + (session.changed() ? ", changed" : ""))
                .text("fingerprint", "fingerprint", session -> Strings.nullToEmpty(session.fingerprint()))
                .build();
        return FrameText.table(table).toString();
    }

    private static Object runs(SessionRow session) {
        Integer planned = session.runsPlanned();
        return planned == null || planned <= session.runs()
                ? session.runs()
                : new Frame.Text(
                        ReportNumbers.integer(session.runs()) + " of " + ReportNumbers.integer(planned), Tone.PLAIN);
    }
}
