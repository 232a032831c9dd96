package dev.lockstep.story;

import com.google.common.collect.Sets;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.StateHistory;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The causal slice and the state of the nodes, serialized for the page's script. Events are identified by their numbers.
 *
 * @param focus the event of the violation, or the first of the slice
 * @param decisive the decisive event of a failure of whole servers, on which the page then opens; otherwise 0
 * @param slice the events of the causal slice, most relevant first
 * @param key the key of a violation of linearizability, or null
 * @param ofOtherKeys the events of the slice, and their causes, that concern only other keys
 * @param recorded the events after which the state is known
 * @param notes the protocol events of each recorded event
 * @param keyFields the paths of the fields that best summarize a node, best first
 * @param strings the paths and values that the variables refer to
 */
record DiagramState(
        long focus,
        long decisive,
        List<Long> slice,
        @Nullable String key,
        List<Long> ofOtherKeys,
        List<Origin> origins,
        List<Integer> nodes,
        List<Long> recorded,
        Map<Long, List<String>> notes,
        List<Undelivered> undelivered,
        List<String> keyFields,
        List<String> strings,
        List<Variable> variables) {

    private static final int MAX_MESSAGE_LENGTH = 200;

    /** The path of a traced value. */
    record Origin(String value, List<Hop> hops) {}

    record Hop(long event, String text) {}

    /** A message that no event handled. It was in flight until {@code until}. */
    record Undelivered(
            long cause, int from, int to, long until, String name, String text, boolean isLost, String outcome) {}

    /**
     * One value of one node.
     *
     * @param writes three numbers for each write: the events since the previous one; the string, or -1 for a removal; and
     *     the sum of 1 if the event is exact and 2 if the value is traced
     */
    record Variable(int node, String section, int path, List<Long> writes) {}

    static DiagramState of(Recording recording, DataFlow flow) {
        StateHistory state = flow.state();
        DataFlowText text = new DataFlowText(recording, flow);
        List<Long> slice = flow.slice().stream().map(Dispatch::event).toList();
        Set<Long> described = Sets.union(state.events(), new TreeSet<>(slice));
        Map<String, Integer> strings = new LinkedHashMap<>();
        List<Variable> variables = state.variables().stream()
                .map(variable -> variable(variable, strings))
                .toList();
        OtherKeys others = new OtherKeys(recording);
        return new DiagramState(
                (recording.violation() == null || recording.failedAtEnd()) && !slice.isEmpty()
                        ? slice.get(0)
                        : recording.focusEvent(),
                recording.timeline().map(DataTimeline::decisiveEvent).orElse(0L),
                slice,
                others.key(),
                flow.slice().stream()
                        .flatMap(event -> Stream.concat(Stream.of(event), recording.event(event.cause()).stream()))
                        .filter(others::concern)
                        .map(Dispatch::event)
                        .toList(),
                flow.origins().stream()
                        .map(origin -> new Origin(
                                origin.value(),
                                origin.hops().stream()
                                        .map(hop -> new Hop(hop.event(), text.hop(origin, hop)))
                                        .toList()))
                        .toList(),
                state.nodes(),
                List.copyOf(state.events()),
                notes(recording, described, text, state),
                undelivered(recording, described),
                flow.keyFields().paths(),
                List.copyOf(strings.keySet()),
                variables);
    }

    private static Map<Long, List<String>> notes(
            Recording recording, Set<Long> events, DataFlowText text, StateHistory state) {
        Map<Long, List<String>> notes = new TreeMap<>();
        List<Sentence> timeline =
                recording.timeline().isPresent() ? recording.trace().sentences() : List.of();
        for (long number : events) {
            Dispatch event = recording.graph().event(number);
            List<String> clauses = new ArrayList<>();
            timeline.stream()
                    .filter(sentence -> sentence.event() == number)
                    .forEach(sentence -> clauses.add(ContentText.truncated(sentence.text(), ContentText.MAX_LENGTH)));
            if (event != null && clauses.isEmpty()) {
                clauses.addAll(text.emitted(event));
                clauses.addAll(text.notRestored(event));
            }
            if (state.blockingSyncs().contains(number)) {
                clauses.add(DataFlowText.BLOCKING_SYNC);
            }
            if (!clauses.isEmpty()) {
                notes.put(number, clauses);
            }
        }
        return notes;
    }

    private static List<Undelivered> undelivered(Recording recording, Set<Long> senders) {
        return recording.graph().undelivered().stream()
                .filter(sent -> senders.contains(sent.cause()))
                .map(sent -> new Undelivered(
                        sent.cause(),
                        sent.from(),
                        sent.to(),
                        sent.endNanos(),
                        sent.message().kindName(),
                        recording.formatter().content(sent.message(), MAX_MESSAGE_LENGTH),
                        sent.loss() != null,
                        sent.outcome()))
                .toList();
    }

    private static Variable variable(StateHistory.Variable variable, Map<String, Integer> strings) {
        ToIntFunction<String> index = string -> strings.computeIfAbsent(string, first -> strings.size());
        List<Long> writes = new ArrayList<>();
        long previous = 0;
        for (StateHistory.Write write : variable.writes()) {
            writes.add(write.event() - previous);
            writes.add(write.text() == null ? -1L : index.applyAsInt(write.text()));
            writes.add((write.isExact() ? 1L : 0) + (write.tags() == 0 ? 0 : 2));
            previous = write.event();
        }
        return new Variable(variable.node(), variable.section().name(), index.applyAsInt(variable.path()), writes);
    }
}
