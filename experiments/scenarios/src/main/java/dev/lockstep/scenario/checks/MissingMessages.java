package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.scenario.Delivery;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides at the end of a run whether the messages that have not arrived are lost, in flight, or possibly either. */
final class MissingMessages {

    /** The time of an event that has not occurred. */
    static final long NEVER = -1;

    /** Acknowledgements can be reordered, so a message that was sent this fraction of the limit later may be ahead. */
    private static final int OVERTAKING_DIVISOR = 10;

    private static final int MAX_NAMED = 5;

    private final long withinNanos;
    private final Supplier<Optional<Duration>> healed;

    /** What the events have told about a message. */
    static final class Message {
        final String id;
        int sender;
        long sentNanos = NEVER;
        int receiver;
        long firstReceivedNanos = NEVER;
        long lastReceivedNanos = NEVER;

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

    MissingMessages(Duration within, Supplier<Optional<Duration>> healed) {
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
     * @param restartedNanos the last time at which a node started again, or zero
     * @param obstacle why messages cannot arrive although the faults may have healed, or null
     * @throws InvariantViolation if a message is lost
     */
    Optional<String> judge(List<Message> all, long restartedNanos, @Nullable String obstacle, long endNanos) {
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
        if (faultsEnd.isEmpty() || obstacle != null) {
            return Optional.of(
                    summary + Objects.requireNonNullElse(obstacle, "a fault never heals; let every fault end"));
        }
        long healedNanos = Math.max(faultsEnd.get().toNanos(), restartedNanos);
        long dueNanos =
                Math.min(endNanos - withinNanos, oldestDraining(all, endNanos) - withinNanos / OVERTAKING_DIVISOR);
        List<Message> lost = missing.stream()
                .filter(message -> Math.max(message.sentNanos, healedNanos) <= dueNanos)
                .toList();
        if (!lost.isEmpty()) {
            throw violation(lost, sent, endNanos - Math.max(lost.get(0).sentNanos, healedNanos));
        }
        return isInFlight(missing.get(0), sent, healedNanos, endNanos)
                ? Optional.empty()
                : Optional.of(summary + "the run is too short to call that a loss: it must continue for "
                        + ApplicationChecks.time(
                                timeToDecide(Duration.ofNanos(withinNanos)).toNanos())
                        + " after the faults and any backlog; raise duration, or lower checks.delivery.within");
    }

    /**
     * Returns when the oldest message was sent that arrived within the limit before the end, even as a duplicate. Newer
     * ones may be queued behind it. A message without an acknowledgement counts as the newest that has arrived.
     */
    private long oldestDraining(List<Message> all, long endNanos) {
        long newestNanos = all.stream()
                .filter(Message::isReceived)
                .mapToLong(message -> message.sentNanos)
                .max()
                .orElse(0);
        return all.stream()
                .filter(message -> message.isReceived() && message.lastReceivedNanos > endNanos - withinNanos)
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

    private static InvariantViolation violation(List<Message> lost, List<Message> sent, long waitedNanos) {
        Message first = lost.get(0);
        return new InvariantViolation(
                        Delivery.NAME,
                        count(lost, sent) + " lost: " + ids(lost) + ". The first was sent at "
                                + ApplicationChecks.time(first.sentNanos) + ", and is still missing after "
                                + ApplicationChecks.time(waitedNanos) + " without faults")
                .rule("message-lost")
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
