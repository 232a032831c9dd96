package dev.lockstep.story;

import dev.lockstep.state.ContentText;
import dev.lockstep.story.DeviationLog.Kind;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.story.EventGraph.Transmission;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the messages that the causal trace and the slice of a Byzantine fault-tolerant protocol must show: the deviations
 * in the causal past of the violation, and the proposals and votes of its rounds.
 */
final class MessageTrace {

    private static final int STATEMENTS_PER_SENTENCE = 2;
    private static final int SENTENCES_PER_OTHER_DEVIATION = 8;
    private static final int MIN_DECISIVE = 3;
    private static final String INDENT = "\n           ";

    private final Recording recording;
    private final EventGraph graph;
    private final DeviationLog log;
    private final DeviationText text;
    private final ViolationRounds rounds;
    private final long end;

    /** The deviating messages in the causal past, each as its copies. */
    private final Collection<List<Send>> deviations;

    MessageTrace(Recording recording) {
        this.recording = recording;
        this.graph = recording.graph();
        this.log = recording.recorder().deviations();
        this.text = recording.formatter().deviations();
        this.rounds = new ViolationRounds(recording);
        this.end = recording.focusEvent();
        List<Send> inPast = new ArrayList<>();
        CausalPast past = log.periods().isEmpty() ? CausalPast.ofEnd(0) : CausalPast.of(recording);
        for (Send send : log.sends()) {
            boolean isInPast = send.kind == Kind.WITHHELD
                    ? send.event <= end && past.contains(send.to, send.event)
                    : send.delivery > 0 && send.delivery <= end && past.contains(send.to, send.delivery);
            if (isInPast
                    && recording.isInFailedGroup(send.from)
                    && !text.marks(send).isEmpty()) {
                inPast.add(send);
            }
        }
        this.deviations = DeviationText.grouped(inPast, MessageTrace::version);
    }

    private static Object version(Send send) {
        return List.of(send.from, send.hash, send.kind);
    }

    /**
     * Returns the deviating messages, most relevant first: those of the violation's rounds, then those that a correct node
     * acted upon, and among equals the latest.
     */
    List<List<Send>> ranked(Predicate<Dispatch> changesState) {
        record Ranked(List<Send> copies, boolean isWithheld, long round, boolean isIgnored) {}
        return deviations.stream()
                .map(copies -> new Ranked(
                        copies,
                        copies.get(0).kind == Kind.WITHHELD,
                        rounds.rank(copies.get(0).message),
                        copies.stream().noneMatch(copy -> isActedUpon(copy, changesState))))
                .sorted(Comparator.comparing(Ranked::isWithheld)
                        .thenComparingLong(Ranked::round)
                        .thenComparing(Ranked::isIgnored)
                        .thenComparingLong(ranked -> -ranked.copies().get(0).event))
                .map(Ranked::copies)
                .toList();
    }

    /** Returns how many of the ranked messages are of the violation's rounds; if none is, the first few stand in. */
    long decisive(List<List<Send>> ranked) {
        long inRounds = ranked.stream()
                .map(copies -> copies.get(0))
                .filter(send -> send.kind != Kind.WITHHELD && rounds.contains(send.message))
                .count();
        return inRounds > 0 ? inRounds : MIN_DECISIVE;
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
        Set<Object> shown = new LinkedHashSet<>();
        List<List<Send>> ranked = ranked(event -> false);
        long wanted = Math.min(limit, decisive(ranked) + limit / SENTENCES_PER_OTHER_DEVIATION);
        int omitted = 0;
        for (int rank = 0; rank < ranked.size(); rank++) {
            List<Send> copies = ranked.get(rank);
            Send first = copies.get(0);
            if (shown.contains(version(first))) {
                continue;
            } else if (graph.event(first.event) == null || rank >= wanted) {
                omitted++;
                continue;
            }
            sentences.add(deviation(copies));
            shown.add(version(first));
            // the sentence has the counterpart, unless that needs a comparison with its own original
            text.conflicts(first).stream()
                    .limit(1)
                    .filter(other -> other.kind == Kind.UNCHANGED)
                    .forEach(other -> shown.add(version(other)));
        }
        Collection<List<Transmission>> statements = DeviationText.grouped(
                rounds.messages().stream()
                        .filter(sent -> !isOutsideProtocol(sent))
                        .toList(),
                sent -> ViolationRounds.statement(sent.message()));
        long room = (long) STATEMENTS_PER_SENTENCE * limit;
        statements.stream().limit(room).map(this::statement).forEach(sentences::add);
        sentences.addAll(omissions(omitted + log.discarded(), statements.size() - room));
        return sentences;
    }

    /** Returns whether a message has a mark, or is from a Byzantine node to itself. */
    private boolean isOutsideProtocol(Transmission sent) {
        return (sent.to() == sent.from() && log.isByzantine(sent.from(), sent.cause()))
                || !text.marks(log.find(sent)).isEmpty();
    }

    private Sentence deviation(List<Send> copies) {
        Send first = copies.get(0);
        List<String> lines = text.sent(copies);
        return sentence(
                first.event,
                first.from,
                text.name(first.from, first.event) + " "
                        + String.join(INDENT, lines.stream().map(String::strip).toList()));
    }

    /** Describes the messages of all senders that say the same, with the replicas that handled them. */
    private Sentence statement(List<Transmission> copies) {
        Transmission first = copies.get(0);
        List<String> others = new ArrayList<>();
        String reached = "";
        for (List<Transmission> ofSender : DeviationText.grouped(copies, Transmission::from)) {
            String receivers = receivers(ofSender);
            if (reached.isEmpty()) {
                reached = receivers;
            } else {
                others.add(sender(ofSender.get(0)) + (receivers.equals(reached) ? "" : " (reaches " + receivers + ")"));
            }
        }
        Dispatch sending = graph.event(first.cause());
        return sentence(
                first.cause(),
                first.from(),
                sender(first)
                        + (sending == null
                                ? ""
                                : ", on " + recording.formatter().trigger(sending) + ",")
                        + " sends " + recording.formatter().content(first.message(), ContentText.MAX_LENGTH)
                        + ", which reaches " + reached
                        + (others.isEmpty()
                                ? ""
                                : (others.size() == 1 ? "; so does " : "; so do ") + EventFormatter.listed(others)));
    }

    private String sender(Transmission sent) {
        return text.name(sent.from(), sent.cause()) + DeviationText.parenthesized(DeviationText.twin(log.find(sent)));
    }

    private String receivers(List<Transmission> copies) {
        List<Integer> reached = copies.stream()
                .filter(copy -> copy.delivery() > 0 && copy.delivery() <= end)
                .map(Transmission::to)
                .distinct()
                .sorted()
                .toList();
        long others = reached.stream().filter(to -> to != copies.get(0).from()).count();
        return reached.isEmpty()
                ? "no node"
                : others == recording.cluster().replicas() - 1
                        ? "all replicas"
                        : EventFormatter.listed(reached.stream()
                                .map(recording.formatter()::name)
                                .toList());
    }

    private List<Sentence> omissions(long deviating, long statements) {
        List<String> parts = Stream.of(
                        counted(deviating, "altered, conflicting, injected or withheld"),
                        counted(statements, "other in the rounds of the violation"))
                .filter(part -> !part.isEmpty())
                .toList();
        return parts.isEmpty()
                ? List.of()
                : List.of(sentence(end, -1, "messages that are not shown: " + String.join("; ", parts)));
    }

    private static String counted(long count, String description) {
        return count <= 0 ? "" : String.format(Locale.ROOT, "%,d %s", count, description);
    }

    private Sentence sentence(long event, int node, String words) {
        Dispatch dispatch = graph.event(event);
        return new Sentence(event, dispatch == null ? 0 : dispatch.timeNanos(), node, words);
    }
}
