package dev.lockstep.story;

import dev.lockstep.story.DeviationLog.Kind;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What Byzantine nodes did, serialized for the page's script. Events are identified by their numbers.
 *
 * @param labels the marks of each event that a twin handles, or whose message is from a twin or deviates
 * @param notes the comparisons of the messages of an event with their originals and counterparts
 */
record DiagramDeviations(
        List<Period> periods, Map<Long, Label> labels, Map<Long, List<String>> notes, List<Withheld> withheld) {

    /** The time during which a node has a behaviour. */
    record Period(int node, long from, long to, String behaviour, boolean hasTwins) {}

    /**
     * The marks of one event. Each may be empty.
     *
     * @param handler the twins that handled it
     * @param sender the twin that sent its message
     * @param marks how its message deviates
     */
    record Label(String handler, String sender, String marks) {}

    /** A message that the code of a node sent, and its behaviour did not. */
    record Withheld(long cause, long time, int from, int to, String text) {}

    /** Marks all events, and adds notes to the {@code described} ones. */
    static DiagramDeviations of(Recording recording, List<Dispatch> events, Set<Long> described) {
        DeviationLog log = recording.recorder().deviations();
        DeviationText text = recording.formatter().deviations();
        List<Period> periods = log.periods().stream()
                .map(one -> new Period(one.node, one.fromNanos, one.toNanos, one.behaviour, one.hasTwins))
                .toList();
        DiagramDeviations all = new DiagramDeviations(periods, new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
        for (Dispatch event : periods.isEmpty() ? List.<Dispatch>of() : events) {
            Send handled = log.handledBy(event);
            Label label = new Label(
                    DeviationText.twins(log.twinsOf(event.event())), DeviationText.twin(handled), text.marks(handled));
            if (!label.equals(new Label("", "", ""))) {
                all.labels.put(event.event(), label);
            }
            List<String> notes = described.contains(event.event()) ? text.notes(event) : List.of();
            if (!notes.isEmpty()) {
                all.notes.put(event.event(), notes);
            }
            log.sentBy(event.event()).stream()
                    .filter(send -> send.kind == Kind.WITHHELD)
                    .forEach(send -> all.withheld.add(new Withheld(
                            send.event, event.timeNanos(), send.from, send.to, send.message.kindName() + " withheld")));
        }
        return all;
    }
}
