package dev.lockstep.history;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects sessions or runs in the run database. A null component matches everything.
 *
 * @param scenario the scenario name
 * @param protocol the protocol name
 * @param kind the command, such as {@code sweep}
 * @param since the earliest start time, in UTC
 * @param isFailed whether to select only failures: runs that failed a check or crossed a threshold, and sessions that
 *     have a failed check, exited with a non-zero code or were aborted
 */
public record HistoryFilter(
        @Nullable String scenario,
        @Nullable String protocol,
        @Nullable String kind,
        @Nullable LocalDateTime since,
        boolean isFailed) {

    /** Matches everything. */
    public static final HistoryFilter ALL = new HistoryFilter(null, null, null, null, false);

    /** Returns the SQL condition for a row {@code s} of the view {@code sessions}. */
    Condition onSessions() {
        Condition condition = new Condition();
        condition.addIfPresent("EXISTS (FROM runs r WHERE r.session = s.session AND r.scenario = ?)", scenario);
        condition.addIfPresent("EXISTS (FROM runs r WHERE r.session = s.session AND r.protocol = ?)", protocol);
        addCommon(condition);
        if (isFailed) {
            condition.add("(s.failed > 0 OR s.exit_code <> 0 OR s.state = '" + SessionRows.BROKEN_OFF + "')");
        }
        return condition;
    }

    /** Returns the SQL condition for a row {@code r} of the view {@code runs}, joined with its session {@code s}. */
    Condition onRuns() {
        Condition condition = new Condition();
        condition.addIfPresent("r.scenario = ?", scenario);
        condition.addIfPresent("r.protocol = ?", protocol);
        addCommon(condition);
        if (isFailed) {
            // the probes of a search that passed cross its bounds by design
            condition.add("(NOT r.held OR (s.exit_code IS DISTINCT FROM 0"
                    + " AND r.run IN (SELECT run FROM thresholds WHERE NOT met)))");
        }
        return condition;
    }

    private void addCommon(Condition condition) {
        condition.addIfPresent("s.kind = ?", kind);
        condition.addIfPresent("s.started_at >= ?", since);
    }

    /** A conjunction of SQL predicates, with the values of their parameters. */
    static final class Condition {

        private final List<String> parts = new ArrayList<>(List.of("true"));
        private final List<Object> values = new ArrayList<>();

        String sql() {
            return String.join(" AND ", parts);
        }

        Object[] values() {
            return values.toArray();
        }

        private void add(String part) {
            parts.add(part);
        }

        private void addIfPresent(String part, @Nullable Object value) {
            if (value != null) {
                parts.add(part);
                values.add(value);
            }
        }
    }
}
