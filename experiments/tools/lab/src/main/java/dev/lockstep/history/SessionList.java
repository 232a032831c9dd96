package dev.lockstep.history;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;

/**
 * Sessions to list.
 *
 * @param invalidTimings the ids of those that have a run with invalid timings
 * @param lowerBounds the ids of those whose p99 latency is only a lower bound
 * @param verdicts the verdict of each, by id
 */
@Internal
public record SessionList(
        List<SessionRow> sessions,
        List<String> invalidTimings,
        List<String> lowerBounds,
        Map<String, SessionVerdict> verdicts) {

    /** Creates a list of which only the rows are known. */
    public SessionList(List<SessionRow> sessions) {
        this(sessions, List.of(), List.of(), Map.of());
    }

    /** Returns the verdict of one of the sessions. */
    public SessionVerdict verdictOf(SessionRow session) {
        return verdicts.getOrDefault(session.session(), SessionVerdict.of(session));
    }
}
