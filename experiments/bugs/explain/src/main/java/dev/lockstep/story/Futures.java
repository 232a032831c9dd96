package dev.lockstep.story;

import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.state.ContentText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A what-if comparison between a run and a variant of it with one fault or event removed.
 *
 * @param partNanos the virtual time at which the nodes' events first diverge, or -1 if they never do
 * @param asItWas the original run from the divergence on
 * @param instead the variant from the divergence on
 */
public record Futures(long partNanos, Future asItWas, Future instead) {

    /**
     * One of the two runs, from the point of divergence.
     *
     * @param first the first differing event, or null if this run had already ended
     * @param turns the first few major events after the divergence
     * @param result the result of the run
     */
    public record Future(@Nullable Sentence first, List<Sentence> turns, RunResult result) {

        /** Returns a short description of the outcome. */
        public String end() {
            return result.held() ? "no check fails" : result.violations().get(0).text();
        }
    }

    private static final int MAX_MAJOR_EVENTS = 6;

    /** Compares two recordings of the same scenario and seed. */
    public static Futures of(Recording asItWas, Recording instead) {
        List<ObservedEvent> one = nodeEvents(asItWas);
        List<ObservedEvent> other = nodeEvents(instead);
        int same = 0;
        while (same < one.size() && same < other.size() && isSame(one.get(same), other.get(same))) {
            same++;
        }
        boolean isEqual = same == one.size() && same == other.size();
        long part = isEqual
                ? -1
                : Math.min(
                        same < one.size() ? one.get(same).timeNanos() : Long.MAX_VALUE,
                        same < other.size() ? other.get(same).timeNanos() : Long.MAX_VALUE);
        return new Futures(part, future(asItWas, one, same), future(instead, other, same));
    }

    /**
     * Returns the events of nodes and clients. Fault and lifecycle events are excluded, because a removed fault differs
     * trivially.
     */
    private static List<ObservedEvent> nodeEvents(Recording recording) {
        return recording.recorder().observedEvents().stream()
                .filter(observed ->
                        !(observed.payload() instanceof FaultEvent || observed.payload() instanceof NodeLifecycle))
                .toList();
    }

    private static boolean isSame(ObservedEvent one, ObservedEvent other) {
        return one.timeNanos() == other.timeNanos()
                && one.node() == other.node()
                && ContentText.of(one.payload()).equals(ContentText.of(other.payload()));
    }

    private static Future future(Recording recording, List<ObservedEvent> events, int from) {
        EventFormatter formatter = recording.formatter();
        List<Sentence> turns = new ArrayList<>();
        for (int i = from + 1; i < events.size() && turns.size() < MAX_MAJOR_EVENTS; i++) {
            EventFormatter.Description description = formatter.describe(events.get(i));
            if (recording.isMajor(events.get(i))) {
                turns.add(sentence(formatter, events.get(i), description));
            }
        }
        Sentence first = from >= events.size()
                ? null
                : sentence(formatter, events.get(from), formatter.describe(events.get(from)));
        return new Future(first, List.copyOf(turns), recording.result());
    }

    private static Sentence sentence(
            EventFormatter formatter, ObservedEvent observed, EventFormatter.Description description) {
        String clause = description.clause().isEmpty() ? ContentText.of(observed.payload()) : description.clause();
        String subject =
                description.needsSubject() && observed.node() >= 0 ? formatter.name(observed.node()) + " " : "";
        return new Sentence(observed.event(), observed.timeNanos(), observed.node(), subject + clause);
    }
}
