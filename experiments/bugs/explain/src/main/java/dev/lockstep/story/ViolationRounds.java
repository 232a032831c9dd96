package dev.lockstep.story;

import dev.lockstep.bft.BftEvent;
import dev.lockstep.byzantine.MessageRound;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.story.EventGraph.Transmission;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rounds that decided the index of a violation, and the messages between replicas in them. These are the rounds
 * whose messages name the index or contain its blocks or commands. In a chained protocol, a later round commits a block,
 * so the rounds in between follow.
 */
final class ViolationRounds {

    static final long UNRELATED = Long.MAX_VALUE;

    /** The number of earliest rounds that count as proposing a value. Later ones may only repeat it as an ancestor. */
    private static final int MAX_ROUNDS = 12;

    private final Recording recording;
    private final TracedValues values;
    private final boolean isBftFailure;
    private final List<Transmission> messages = new ArrayList<>();

    /** For each round, 0 if it has a value of the violation, or else its distance in events from a commit. */
    private final Map<Long, Long> ranks = new TreeMap<>();

    ViolationRounds(Recording recording) {
        this.recording = recording;
        this.values = recording.values();
        // other protocols also report hashes of their entries
        this.isBftFailure = recording.violation() != null
                && (!recording.recorder().deviations().periods().isEmpty()
                        || (values.hasBlocks()
                                && ClusterSizes.of(recording.scenario())
                                        .smallestByzantine()
                                        .isPresent()));
        if (isBftFailure) {
            scan();
            decisions().forEach(decision -> addRoundsBefore(decision.event()));
        }
    }

    /** Returns the events in which the nodes of the violation decide its index; none for other kinds of protocols. */
    List<ObservedEvent> decisions() {
        // a deciding vote reports a digest too, but commits nothing
        return isBftFailure
                ? recording.indexEvents().decisions().stream()
                        .filter(event -> !(event.payload() instanceof BftEvent.Endorsed))
                        .toList()
                : List.of();
    }

    /** Collects the messages from the first one that concerns the violation. */
    private void scan() {
        long end = recording.focusEvent();
        for (Dispatch event : recording.graph().dispatches()) {
            if (event.event() > end || !recording.cluster().isReplica(event.node())) {
                continue;
            }
            Message previous = null;
            for (Transmission sent : recording.graph().sentBy(event.event())) {
                OptionalLong round = MessageRound.of(sent.message());
                if (round.isEmpty() || !isBetweenReplicas(sent)) {
                    continue;
                }
                if (ranks.size() < MAX_ROUNDS && !sent.message().equals(previous) && concerns(sent.message())) {
                    ranks.put(round.getAsLong(), 0L);
                }
                previous = sent.message();
                if (!ranks.isEmpty()) {
                    messages.add(sent);
                }
            }
        }
    }

    private boolean isBetweenReplicas(Transmission sent) {
        Dispatch delivery = recording.graph().event(sent.delivery());
        return recording.cluster().isReplica(sent.to())
                && recording.isInFailedGroup(sent.to())
                && (delivery == null || !recording.graph().isSyncCompletion(delivery));
    }

    private boolean concerns(Message message) {
        return values.tags(message) != 0
                || (recording.scope().indexes().isEmpty() && recording.scope().isRelated(message));
    }

    private void addRoundsBefore(long commit) {
        if (isChained(commit)) {
            for (Transmission sent : messages) {
                if (sent.cause() < commit) {
                    ranks.merge(MessageRound.of(sent.message()).orElseThrow(), commit - sent.cause(), Math::min);
                }
            }
        }
    }

    /** Returns whether a message about another entry caused a commit. If its trigger names none, whether no message names the index. */
    private boolean isChained(long commit) {
        Dispatch event = recording.graph().event(commit);
        Long entry = event != null && event.content() instanceof Message trigger ? entryOf(trigger) : null;
        return entry != null ? !isIndex(entry) : messages.stream().noneMatch(sent -> isIndex(entryOf(sent.message())));
    }

    private @Nullable Long entryOf(Message message) {
        return recording.scope().entryOf(Envelope.open(message));
    }

    private boolean isIndex(@Nullable Long entry) {
        return entry != null && recording.scope().indexes().contains(entry);
    }

    /** Returns a number that is lower for the messages of more relevant rounds. One without a round may still have a value of the violation. */
    long rank(Message message) {
        OptionalLong round = MessageRound.of(message);
        return round.isPresent()
                ? ranks.getOrDefault(round.getAsLong(), UNRELATED)
                : values.tags(message) != 0 ? 0 : UNRELATED;
    }

    /** Returns the messages of the rounds, the most relevant rounds first. */
    List<Transmission> messages() {
        return messages.stream()
                .filter(sent -> rank(sent.message()) < UNRELATED)
                .sorted(Comparator.comparingLong(sent -> rank(sent.message())))
                .toList();
    }
}
