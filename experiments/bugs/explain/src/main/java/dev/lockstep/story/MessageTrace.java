package dev.lockstep.story;

import dev.lockstep.story.DeviationLog.Kind;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.story.EventGraph.Transmission;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the messages that the causal trace and the slice of a Byzantine fault-tolerant protocol must show: the deviations
 * in the causal past of the violation, and the proposals and votes of its rounds.
 */
final class MessageTrace {

    private static final int STATEMENTS_PER_SENTENCE = 2;

    private static final int MIN_DECISIVE = 3;
    private static final String INDENT = "\n         ";

    private final Recording recording;
    private final EventGraph graph;
    private final DeviationLog log;
    private final DeviationText text;
    private final ViolationRounds rounds;
    private final long end;

    /** The events in which the nodes of the violation decide its index. */
    private final Set<Long> decisions = new TreeSet<>();

    /** The deviating messages in the causal past, each as its copies. */
    private final Collection<List<Send>> deviations;

    MessageTrace(Recording recording) {
        this.recording = recording;
        this.graph = recording.graph();
        this.log = recording.recorder().deviations();
        this.text = recording.formatter().deviations();
        this.rounds = new ViolationRounds(recording);
        this.end = recording.focusEvent();
        rounds.decisions().forEach(decision -> decisions.add(decision.event()));
        List<Send> inPast = new ArrayList<>();
        CausalPast past = log.periods().isEmpty() ? CausalPast.ofEnd(0) : CausalPast.of(recording);
        // what causes a stall may follow the last progress
        long last = recording.stall().isPresent() ? Long.MAX_VALUE : end;
        for (Send send : log.sends()) {
            boolean isInPast = send.kind == Kind.WITHHELD
                    ? send.event <= last && past.contains(send.to, send.event)
                    : send.delivery > 0 && send.delivery <= last && past.contains(send.to, send.delivery);
            if (isInPast
                    && recording.isInFailedGroup(send.from)
                    && !text.marks(send).isEmpty()) {
                inPast.add(send);
            }
        }
        this.deviations =
                DeviationText.grouped(inPast, send -> List.of(send.from, send.hash, send.remarks(), send.kind));
    }

    /**
     * Returns the deviating messages, most relevant first: those that triggered the violation or a commit of its index,
     * those of its rounds, then those that a correct node acted upon, and among equals the latest. For a stall, those closest to its
     * beginning come first.
     */
    List<List<Send>> ranked(Predicate<Dispatch> changesState) {
        record Ranked(List<Send> copies, boolean isWithheld, long distance, boolean isIgnored) {}
        return deviations.stream()
                .map(copies -> new Ranked(
                        copies,
                        copies.get(0).kind == Kind.WITHHELD,
                        distance(copies),
                        copies.stream().noneMatch(copy -> isActedUpon(copy, changesState))))
                .sorted(Comparator.comparing(Ranked::isWithheld)
                        .thenComparingLong(Ranked::distance)
                        .thenComparing(Ranked::isIgnored)
                        .thenComparingLong(ranked -> -ranked.copies().get(0).event))
                .map(Ranked::copies)
                .toList();
    }

    private long distance(List<Send> copies) {
        Send first = copies.get(0);
        if (recording.stall().isPresent()) {
            return Math.abs(first.event - end);
        } else if (copies.stream().anyMatch(copy -> copy.delivery == end || decisions.contains(copy.delivery))) {
            return -1;
        }
        // an answer to a client cannot make replicas disagree
        return recording.cluster().isReplica(first.to) || recording.conflict().isPresent()
                ? rounds.rank(first.message)
                : ViolationRounds.UNRELATED;
    }

    /** Returns how many of the ranked messages are related to the violation; if none is, the first few stand in. */
    long decisive(List<List<Send>> ranked) {
        long related = ranked.stream()
                .takeWhile(
                        copies -> copies.get(0).kind != Kind.WITHHELD && distance(copies) < ViolationRounds.UNRELATED)
                .count();
        return related > 0 ? related : MIN_DECISIVE;
    }

    private boolean isActedUpon(Send send, Predicate<Dispatch> changesState) {
        Dispatch delivery = graph.event(send.delivery);
        return delivery != null
                && !log.isByzantine(send.to, send.delivery)
                && (!graph.sentBy(send.delivery).isEmpty()
                        || !graph.emittedBy(send.delivery).isEmpty()
                        || changesState.test(delivery));
    }

    /** Returns the sentences that a trace of this length has in addition to its own. The last counts what is left out. */
    List<Sentence> sentences(int limit) {
        List<Sentence> sentences = new ArrayList<>();
        List<List<Send>> remaining = new ArrayList<>(ranked(event -> false));
        List<List<Send>> wanted = remaining.stream().limit(decisive(remaining)).toList();
        while (sentences.size() < (limit + 1) / 2
                && !remaining.isEmpty()
                && wanted.contains(remaining.get(0))
                && graph.event(remaining.get(0).get(0).event) != null) {
            sentences.add(deviation(remaining));
        }
        RoundText roundText = new RoundText(recording, rounds.messages());
        Collection<List<Transmission>> statements = roundText.statements();
        long room = (long) STATEMENTS_PER_SENTENCE * limit;
        statements.stream()
                .limit(room)
                .forEach(copies -> sentences.add(
                        sentence(copies.get(0).cause(), copies.get(0).from(), roundText.statement(copies))));
        decisions.stream()
                .flatMap(decision -> recording.event(decision).stream())
                .forEach(event -> roundText
                        .quorum(event)
                        .ifPresent(words -> sentences.add(sentence(event.event(), event.node(), words))));
        long last = sentences.stream().mapToLong(Sentence::event).reduce(end, Math::max);
        sentences.addAll(omissions(last, remaining.size() + log.discarded(), statements.size() - room));
        return sentences;
    }

    /** Removes the first of the ranked messages and those that conflict with it, and describes them in one sentence. */
    private Sentence deviation(List<List<Send>> ranked) {
        List<Send> copies = ranked.remove(0);
        Set<Send> rivals = new LinkedHashSet<>(text.conflicts(copies.get(0)));
        // the conflicts of a rival include the other copies of the first message
        rivals.stream().findFirst().map(text::conflicts).ifPresent(rivals::addAll);
        Set<Send> all = new LinkedHashSet<>(copies);
        ranked.removeIf(other -> other.stream().anyMatch(rivals::contains) && all.addAll(other));
        all.addAll(rivals);
        Send first = Collections.min(all, Comparator.comparingLong(send -> send.event));
        List<String> lines = rivals.isEmpty() ? text.sent(copies) : text.versions(List.copyOf(all));
        return sentence(first.event, first.from, text.name(first.from, first.event) + " " + String.join(INDENT, lines));
    }

    private List<Sentence> omissions(long event, long deviating, long statements) {
        List<String> parts = Stream.of(
                        counted(deviating, "altered, conflicting, injected or withheld"),
                        counted(statements, "other in the rounds of the violation"))
                .filter(part -> !part.isEmpty())
                .toList();
        return parts.isEmpty()
                ? List.of()
                : List.of(sentence(event, -1, "messages that are not shown: " + String.join("; ", parts)));
    }

    private static String counted(long count, String description) {
        return count <= 0 ? "" : String.format(Locale.ROOT, "%,d %s", count, description);
    }

    private Sentence sentence(long event, int node, String words) {
        Dispatch dispatch = graph.event(event);
        return new Sentence(event, dispatch == null ? 0 : dispatch.timeNanos(), node, words);
    }
}
