package dev.lockstep.story;

import dev.lockstep.byzantine.MessageRound;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.state.Differences;
import dev.lockstep.state.Parts;
import dev.lockstep.story.EventGraph.Transmission;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes the proposals and votes in the rounds of a violation, and those on which its commits rest. */
final class RoundText {

    /** The fields that tell apart equal votes of different replicas. */
    private static final Pattern SENDER = Pattern.compile(
            "(?i)(replica|voter|sender|from|node|signer|author|validator)(Id)?|sig|signature|mac|auth.*");

    /** The paths of the fields that say what a message proposes or votes for. */
    private static final Pattern CHOICE = Pattern.compile("(?i)\\w*(block|digest|hash|value).*");

    /** How many events of a node are searched for the votes of a commit. */
    private static final int MAX_SEARCHED = 1_000;

    private final Recording recording;
    private final DeviationLog log;
    private final DeviationText text;
    private final List<Transmission> messages;

    /** Leaves out the messages that have a mark, and those from a Byzantine node to itself. */
    RoundText(Recording recording, List<Transmission> messages) {
        this.recording = recording;
        this.log = recording.recorder().deviations();
        this.text = recording.formatter().deviations();
        this.messages = messages.stream()
                .filter(sent -> sent.to() != sent.from() || !log.isByzantine(sent.from(), sent.cause()))
                .filter(sent -> text.marks(log.find(sent)).isEmpty())
                .toList();
    }

    /** Groups the messages of all senders that say the same. */
    Collection<List<Transmission>> statements() {
        return DeviationText.grouped(messages, sent -> meaning(sent.message()));
    }

    private static Object meaning(Message message) {
        List<Object> key = new ArrayList<>(List.of(message.kindName()));
        Parts.fields(Envelope.open(message), (field, value) -> {
            if (!SENDER.matcher(field).matches()) {
                key.add(List.of(field, value instanceof Message part ? part.contentHash() : value));
            }
        });
        return key;
    }

    /** Describes one of the {@link #statements}, with its senders and the replicas that handled it. */
    String statement(List<Transmission> copies) {
        List<List<Transmission>> bySender = List.copyOf(DeviationText.grouped(copies, Transmission::from));
        Transmission first = copies.get(0);
        String reached = receivers(bySender.get(0));
        List<String> others = bySender.stream()
                .skip(1)
                .map(sent -> sender(sent.get(0))
                        + (receivers(sent).equals(reached) ? "" : " (reaches " + receivers(sent) + ")"))
                .toList();
        // a sync only releases a message that an earlier event wrote
        String trigger = recording
                .event(first.cause())
                .filter(event -> !recording.graph().isSyncCompletion(event))
                .map(event -> ", on " + recording.formatter().trigger(event) + ",")
                .orElse("");
        return sender(first) + trigger + " sends " + text.text(first.message(), first.from()) + ", which reaches "
                + reached
                + (others.isEmpty()
                        ? ""
                        : (others.size() == 1 ? "; so does " : "; so do ") + EventFormatter.listed(others));
    }

    private String sender(Transmission sent) {
        return text.name(sent.from(), sent.cause())
                + DeviationText.parenthesized(
                        log.isByzantine(sent.from(), sent.cause())
                                ? DeviationText.twin(log.find(sent))
                                : contradiction(sent));
    }

    /** Points out that a correct node has already proposed or voted for something else in the round. */
    private String contradiction(Transmission sent) {
        List<Object> round = DeviationLog.roundOf(sent.from(), sent.message());
        return messages.stream()
                .filter(other -> other.from() == sent.from() && other.cause() < sent.cause())
                .filter(other ->
                        DeviationLog.roundOf(other.from(), other.message()).equals(round))
                .filter(other -> Differences.between(other.message(), sent.message(), recording.digests()).stream()
                        .anyMatch(
                                difference -> CHOICE.matcher(difference.path()).matches()))
                .findFirst()
                .map(other ->
                        "after a different " + other.message().kindName() + " in this round, at #" + other.cause())
                .orElse("");
    }

    private String receivers(List<Transmission> copies) {
        List<Integer> reached = copies.stream()
                .filter(copy -> copy.delivery() > 0 && copy.delivery() <= recording.focusEvent())
                .map(Transmission::to)
                .distinct()
                .sorted()
                .toList();
        long others = reached.stream().filter(to -> to != copies.get(0).from()).count();
        return reached.isEmpty()
                ? "no node"
                : others
                                == recording.cluster().replicas()
                                                / recording.scenario().groups()
                                        - 1
                        ? "all replicas"
                        : EventFormatter.listed(reached.stream()
                                .map(recording.formatter()::name)
                                .toList());
    }

    /** Describes the message that triggered a commit, and those of its type and round that the node had handled. */
    Optional<String> quorum(Dispatch commit) {
        if (commit.kind() != Dispatch.Kind.MESSAGE
                || recording.graph().isSyncCompletion(commit)
                || !(commit.content() instanceof Message trigger)) {
            return Optional.empty();
        }
        List<Dispatch> handled = recording.graph().backFrom(commit.node(), commit.event()).stream()
                .limit(MessageRound.of(trigger).isEmpty() ? 1 : MAX_SEARCHED)
                .takeWhile(event -> event.kind() != Dispatch.Kind.START)
                .filter(event -> event.content() instanceof Message other
                        && other.kindName().equals(trigger.kindName())
                        && MessageRound.of(other).equals(MessageRound.of(trigger)))
                .toList();
        if (handled.size() == 1 && !text.marks(log.handledBy(commit)).isEmpty()) {
            // it has a sentence of its own
            return Optional.empty();
        }
        return Optional.of(DeviationText.grouped(
                        handled,
                        event -> List.of(
                                meaning((Message) event.content()),
                                DeviationText.remarks((Message) event.content(), event.from())))
                .stream()
                .map(same ->
                        text.text((Message) same.get(0).content(), same.get(0).from()) + " from " + senders(same))
                .collect(Collectors.joining(
                        "; and ", text.name(commit.node(), commit.event()) + " commits after handling ", "")));
    }

    private String senders(List<Dispatch> deliveries) {
        return EventFormatter.listed(DeviationText.grouped(deliveries, text::sender).stream()
                .map(same -> text.sender(same.get(0)) + (same.size() == 1 ? "" : " (" + same.size() + " times)"))
                .sorted()
                .toList());
    }
}
