package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.scenario.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Decides at the end of a run whether the messages that have not arrived are lost, in flight, or possibly either. */
final class MissingMessages {

    /** The time of an event that has not occurred. */
    static final long NEVER = -1;

    /** Acknowledgements can be reordered, so a message that was sent this fraction of the limit later may be ahead. */
    private static final int OVERTAKING_DIVISOR = 10;

    /** A consumer that processes one message more often than this without a fault is stuck, not working off a backlog. */
    private static final int MAX_DELIVERIES = 3;

    private static final int MAX_NAMED = 5;

    private final long withinNanos;
    private final Supplier<Optional<Duration>> healed;
    private final LongConsumer onTooShort;

    /** The events of one message. */
    static final class Message {
        final String id;
        int sender;
        long sentNanos = NEVER;
        int receiver;
        long firstReceivedNanos = NEVER;
        final List<Long> receivedNanos = new ArrayList<>();

        /** The position among all first deliveries, several of which can have the same time. */
        long arrival;

        Message(String id) {
            this.id = id;
        }

        boolean isSent() {
            return sentNanos != NEVER;
        }

        boolean isReceived() {
            return firstReceivedNanos != NEVER;
        }
    }

    MissingMessages(Duration within, Supplier<Optional<Duration>> healed, LongConsumer onTooShort) {
        this.onTooShort = onTooShort;
        this.withinNanos = within.toNanos();
        this.healed = healed;
    }

    /** Returns how long after the faults a loss shows, if there is no backlog. */
    static Duration timeToDecide(Duration within) {
        return within.plus(within.dividedBy(OVERTAKING_DIVISOR).multipliedBy(2));
    }

    /**
     * Returns why the run cannot decide on a missing message; empty if there is none, or all are in flight.
     *
     * @param cause a clause that ends the report of a loss
     * @throws InvariantViolation if a message is lost
     */
    Optional<String> decide(List<Message> all, String cause, long endNanos) {
        List<Message> sent = all.stream()
                .filter(Message::isSent)
                .sorted(Comparator.comparingLong(message -> message.sentNanos))
                .toList();
        List<Message> missing =
                sent.stream().filter(message -> !message.isReceived()).toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String summary = count(missing, sent) + " missing (" + ids(missing) + "), but ";
        Optional<Duration> faultsEnd = healed.get();
        if (faultsEnd.isEmpty()) {
            return Optional.of(summary + "a fault never heals; let every fault end");
        }
        long healedNanos = faultsEnd.get().toNanos();
        long dueNanos = Math.min(
                endNanos - withinNanos, oldestDraining(all, healedNanos, endNanos) - withinNanos / OVERTAKING_DIVISOR);
        List<Message> lost = missing.stream()
                .filter(message -> Math.max(message.sentNanos, healedNanos) <= dueNanos)
                .toList();
        if (!lost.isEmpty()) {
            throw violation(lost, sent, endNanos - Math.max(lost.get(0).sentNanos, healedNanos), cause);
        }
        if (isInFlight(missing.get(0), sent, healedNanos, endNanos)) {
            return Optional.empty();
        }
        onTooShort.accept(missing.get(0).sentNanos);
        return Optional.of(summary + "the run is too short to call that a loss: it must continue for "
                + ApplicationChecks.time(
                        timeToDecide(Duration.ofNanos(withinNanos)).toNanos())
                + " after the faults and any backlog; raise duration, or lower checks.delivery.within");
    }

    /**
     * Returns when the oldest message was sent that arrived within the limit before the end, even as a duplicate. Newer
     * ones may be queued behind it. A message without an acknowledgement counts as the newest that has arrived.
     */
    private long oldestDraining(List<Message> all, long healedNanos, long endNanos) {
        long newestNanos = all.stream()
                .filter(Message::isReceived)
                .mapToLong(message -> message.sentNanos)
                .max()
                .orElse(0);
        return all.stream()
                .filter(message -> message.receivedNanos.stream()
                        .filter(nanos -> nanos >= healedNanos)
                        .limit(MAX_DELIVERIES)
                        .anyMatch(nanos -> nanos > endNanos - withinNanos))
                .mapToLong(message -> message.isSent() ? message.sentNanos : newestNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether producers are still sending, and the message is not much older than others were on arrival. */
    private static boolean isInFlight(Message oldest, List<Message> sent, long healedNanos, long endNanos) {
        long latencyNanos = 0;
        long gapNanos = 0;
        long lastNanos = NEVER;
        for (Message message : sent) {
            if (message.sentNanos >= healedNanos) {
                latencyNanos = Math.max(latencyNanos, message.firstReceivedNanos - message.sentNanos);
                gapNanos = Math.max(gapNanos, lastNanos == NEVER ? 0 : message.sentNanos - lastNanos);
                lastNanos = message.sentNanos;
            }
        }
        return oldest.sentNanos >= healedNanos
                && endNanos - oldest.sentNanos <= 2 * latencyNanos
                && endNanos - lastNanos <= 2 * gapNanos;
    }

    private static InvariantViolation violation(
            List<Message> lost, List<Message> sent, long waitedNanos, String cause) {
        Message first = lost.get(0);
        return new InvariantViolation(
                        Delivery.NAME,
                        count(lost, sent) + " lost: " + ids(lost) + ". The first was sent at "
                                + ApplicationChecks.time(first.sentNanos) + ", and is still missing after "
                                + ApplicationChecks.time(waitedNanos) + " without faults" + cause)
                .rule("message-lost")
                .key(first.id)
                .nodes(first.sender);
    }

    private static String count(List<Message> some, List<Message> sent) {
        return some.size() + " of " + sent.size() + " acknowledged messages " + (some.size() == 1 ? "is" : "are");
    }

    private static String ids(List<Message> messages) {
        return messages.stream()
                .limit(MAX_NAMED)
                .map(message -> message.id)
                .collect(Collectors.joining(", ", "", messages.size() > MAX_NAMED ? " and others" : ""));
    }
}
