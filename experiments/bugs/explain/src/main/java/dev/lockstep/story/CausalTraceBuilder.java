package dev.lockstep.story;

import dev.lockstep.check.FailedCode;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.Violation;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns the selected events into the sentences of a causal trace. Each names the node, its action, and the message or
 * timer that triggered it.
 */
final class CausalTraceBuilder {

    /** The maximum number of further actions of one node that are merged into a sentence. */
    private static final int MAX_MERGED_CLAUSES = 2;

    private final Recording recording;
    private final EventFormatter formatter;
    private final ViolationScope scope;
    private final List<Dispatch> dispatches;
    private final SilenceDetector silence;

    private CausalTraceBuilder(Recording recording) {
        this.recording = recording;
        this.formatter = recording.formatter();
        this.scope = recording.scope();
        this.dispatches = recording.graph().dispatches();
        this.silence = new SilenceDetector(dispatches, recording.cluster());
    }

    static CausalTraceBuilder of(Recording recording) {
        return new CausalTraceBuilder(recording);
    }

    Story build(int limit) {
        List<EventSelector.Candidate> remaining =
                new ArrayList<>(new EventSelector(recording, formatter, scope, CausalPast.of(recording)).select(limit));
        List<Sentence> sentences = new ArrayList<>();
        while (!remaining.isEmpty()) {
            EventSelector.Candidate candidate = remaining.remove(0);
            List<ObservedEvent> others = new ArrayList<>();
            remaining.removeIf(next -> next.canMergeWith(candidate) && others.add(next.observed()));
            List<EventSelector.Candidate> next = new ArrayList<>();
            while (others.isEmpty() && !remaining.isEmpty() && continuesSentence(candidate, remaining, next.size())) {
                next.add(remaining.remove(0));
            }
            sentences.add(sentence(candidate, others, next));
        }
        Violation violation = recording.violation();
        Conflict conflict = recording.conflict().orElse(null);
        if (conflict != null) {
            addRequests(sentences, conflict, limit);
        }
        sentences.addAll(recording.messages().sentences(limit));
        sentences.sort(Comparator.comparingLong(Sentence::event));
        if (violation != null && conflict != null) {
            ObservedEvent last = conflict.last();
            sentences.add(new Sentence(
                    last.event(),
                    last.timeNanos(),
                    last.node(),
                    violation.invariant() + " is violated: " + conflict.summary()));
        } else if (violation != null) {
            sentences.add(new Sentence(
                    violation.event(),
                    violation.timeNanos(),
                    violation.node(),
                    violation.invariant().isEmpty() || violation.invariant().equals(FailedCode.OBSERVER)
                            ? violation.detail()
                            : violation.invariant() + " is violated: " + violation.summary()));
        }
        return new Story(sentences);
    }

    /** Fills the remaining sentences with the latest requests of the conflicting operations. */
    private void addRequests(List<Sentence> sentences, Conflict conflict, int limit) {
        long untilNanos = conflict.last().timeNanos();
        sentences.addAll(conflict.shown().stream()
                .flatMap(operation ->
                        new OperationMessages(operation, recording, dispatches, untilNanos).requests().stream())
                .sorted(Comparator.comparingLong(Sentence::event).reversed())
                .limit(Math.max(0, limit - sentences.size()))
                .toList());
    }

    /**
     * Returns whether the next event continues this sentence: it is on the same node, follows shortly, and no other
     * node does the same.
     */
    private boolean continuesSentence(
            EventSelector.Candidate candidate, List<EventSelector.Candidate> remaining, int merged) {
        EventSelector.Candidate next = remaining.get(0);
        // the times of conflicting operations matter, so each has its own line
        return merged < MAX_MERGED_CLAUSES
                && candidate.period() == next.period()
                && !candidate.isOfApplication()
                && !next.isOfApplication()
                && !(recording.conflict().isPresent() && next.observed().payload() instanceof ClientEvent)
                && candidate.description().needsSubject()
                && next.description().needsSubject()
                && candidate.observed().node() >= 0
                && candidate.observed().node() == next.observed().node()
                && next.observed().timeNanos() - candidate.observed().timeNanos() <= EventSelector.SAME_TIME_NANOS
                && remaining.stream().skip(1).noneMatch(other -> other.canMergeWith(next));
    }

    private Sentence sentence(
            EventSelector.Candidate candidate, List<ObservedEvent> others, List<EventSelector.Candidate> next) {
        ObservedEvent observed = candidate.observed();
        StringBuilder text = new StringBuilder();
        if (candidate.description().needsSubject() && observed.node() >= 0) {
            text.append(formatter.name(observed.node(), observed.event())).append(' ');
        }
        text.append(
                candidate.description().needsSubject() ? candidate.description().clause() : withRole(candidate));
        if (candidate.description().needsSubject() && observed.node() >= 0 && !candidate.isOfApplication()) {
            text.append(reason(observed));
        }
        if (!others.isEmpty()) {
            text.append(", and so ")
                    .append(others.stream().map(ObservedEvent::node).distinct().count() == 1 ? "does " : "do ")
                    .append(EventFormatter.listed(others.stream()
                            .map(other -> formatter.name(other.node(), observed.event()))
                            .toList()))
                    .append(laterTime("by", others.getLast(), observed));
        }
        long event = observed.event();
        for (int i = 0; i < next.size(); i++) {
            ObservedEvent following = next.get(i).observed();
            text.append(i == next.size() - 1 ? ", and " : ", ")
                    .append(next.get(i).description().clause())
                    .append(following.event() == event ? "" : reason(following))
                    .append(laterTime("at", following, observed));
            event = following.event();
        }
        return new Sentence(observed.event(), observed.timeNanos(), observed.node(), text.toString());
    }

    /** Returns the time of a merged event in parentheses, unless it is the timestamp of the sentence. */
    private static String laterTime(String preposition, ObservedEvent merged, ObservedEvent first) {
        String time = Sentence.seconds(merged.timeNanos());
        return time.equals(Sentence.seconds(first.timeNanos())) ? "" : " (" + preposition + " " + time + ")";
    }

    /** Describes a fault, inserting the role of its target: {@code node 0, the leader, crashes}. */
    private String withRole(EventSelector.Candidate candidate) {
        String clause = candidate.description().clause();
        Map<String, Integer> holders = new TreeMap<>();
        recording.recorder().roleChanges().stream()
                .filter(change -> change.event() < candidate.observed().event())
                .forEach(change -> holders.put(change.role(), change.node()));
        for (Map.Entry<String, Integer> holder : holders.entrySet()) {
            String name = recording.cluster().nameOf(holder.getValue(), "node") + " ";
            if (clause.startsWith(name)) {
                return name.strip() + ", the " + holder.getKey() + ", " + clause.substring(name.length());
            }
        }
        return clause;
    }

    /** Returns a clause that names the message or timer that triggered the event, or an empty string. */
    private String reason(ObservedEvent observed) {
        Dispatch dispatch = recording.graph().event(observed.event());
        if (dispatch == null
                || observed.payload() instanceof NodeLifecycle.Exited
                || dispatch.node() != observed.node()
                || dispatch.from() < 0
                || dispatch.kind() == Dispatch.Kind.START) {
            return "";
        }
        return ", on " + formatter.trigger(dispatch)
                + (dispatch.kind() == Dispatch.Kind.TIMER ? silence.before(dispatch) : "");
    }
}
