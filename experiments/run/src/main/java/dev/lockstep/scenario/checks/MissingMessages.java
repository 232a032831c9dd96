package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.Comparators;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.checks.FaultHistory.Calm;
import dev.lockstep.scenario.checks.KnownCrashes.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides at the end of a run whether the messages that have not arrived are lost, in flight, or possibly either. */
final class MissingMessages {

    /** The rule of a message that has not arrived in time. */
    static final String LOST = "message-lost";

    /** The time of an event that has not occurred. */
    static final long NEVER = -1;

    /** Acknowledgements can be reordered, so a message that was sent this fraction of the limit later may be ahead. */
    private static final int OVERTAKING_DIVISOR = 10;

    /** A consumer that processes one message more often than this without a fault is stuck, not working off a backlog. */
    private static final int MAX_DELIVERIES = 3;

    private static final int MAX_NAMED = 5;

    private static final long MAX_IN_FLIGHT_NANOS = Duration.ofSeconds(1).toNanos();

    private final int group;
    private final long withinNanos;
    private final boolean isDeadline;
    private final FaultHistory faults;
    private final Suspicions suspicions;
    private final KnownFailures known;

    private record Awaited(int group, String id) {}

    /** The messages of one sender that have one key. */
    private record Source(int sender, String key) {}

    /** The events of one message. */
    static final class Message {
        final String id;
        int sender;
        String key = "";
        long sentNanos = NEVER;
        int sends;

        /** Whether its id was also sent by another node, or with another key. */
        boolean isShared;

        /** When the process started that sent it last. Earlier deliveries cannot belong to that send. */
        long senderStartNanos;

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

        /** Returns whether its id has arrived, but may also stand for a message that has not. */
        boolean isAmbiguous() {
            return sends > 1
                    && isReceived()
                    && (isShared || receivedNanos.size() < sends || Collections.max(receivedNanos) < senderStartNanos);
        }
    }

    /**
     * Creates the decision of one group.
     *
     * @param isDeadline whether the user has set {@code within}; otherwise only a repeat of full length shows a loss
     */
    MissingMessages(
            int group,
            Duration within,
            boolean isDeadline,
            FaultHistory faults,
            Suspicions suspicions,
            KnownFailures known) {
        this.known = known;
        this.group = group;
        this.withinNanos = within.toNanos();
        this.isDeadline = isDeadline;
        this.faults = faults;
        this.suspicions = suspicions;
    }

    void received(Message message, long timeNanos) {
        if (!message.isAmbiguous()) {
            suspicions.clear(new Awaited(group, message.id), timeNanos);
        }
    }

    /** Returns how long after the faults a loss shows, if there is no backlog. */
    static Duration timeToDecide(Duration within) {
        return within.plus(within.dividedBy(OVERTAKING_DIVISOR).multipliedBy(2));
    }

    /**
     * Returns why the run cannot decide on a missing message; empty if there is none, all are in flight, or a repeat is to decide.
     *
     * @param cause a clause that ends the report of a loss
     * @throws InvariantViolation if a message is lost
     */
    Optional<String> decide(List<Message> all, String cause, long endNanos) {
        List<Message> sent = all.stream()
                .filter(Message::isSent)
                .sorted(Comparator.comparingLong(message -> message.sentNanos))
                .toList();
        List<Message> missing = sent.stream()
                .filter(message -> !message.isReceived())
                .filter(message -> !suspicions.isRepeat() || suspicions.awaits(new Awaited(group, message.id)))
                .toList();
        for (Outage outage : known.crashes().in(group)) {
            missing = outside(outage, missing, sent);
        }
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        for (Calm calm : faults.calmPeriods(withinNanos, endNanos)) {
            List<Message> lost = lostIn(calm, missing, all, endNanos);
            if (!lost.isEmpty()) {
                throw violation(
                        lost, sent, calm.untilNanos() - Math.max(lost.get(0).sentNanos, calm.fromNanos()), cause);
            }
        }
        String summary = count(missing, sent) + " missing (" + ids(missing) + "), but ";
        Optional<Duration> healed = faults.healed();
        if (healed.isEmpty()) {
            return Optional.of(summary + "a fault never heals; let every fault end");
        } else if (suspicions.isRepeat() || !isInFlight(missing.get(0), sent, endNanos)) {
            suspect(missing, summary, Comparators.max(healed.get(), Duration.ofNanos(endNanos)));
        }
        return Optional.empty();
    }

    /** Returns the missing messages that a known crash cannot explain. It covers those in flight, until deliveries resume. */
    private List<Message> outside(Outage outage, List<Message> missing, List<Message> sent) {
        List<Message> arrived = sent.stream().filter(Message::isReceived).toList();
        boolean isConsumer = arrived.stream().anyMatch(message -> message.receiver == outage.nodeInGroup());
        long recoveryNanos = arrived.stream()
                .filter(message -> message.sentNanos >= outage.restartNanos()
                        && (!isConsumer || message.receiver == outage.nodeInGroup()))
                .mapToLong(message -> message.firstReceivedNanos - outage.restartNanos())
                .reduce(withinNanos, Math::min);
        Predicate<Message> isCovered = message -> message.sentNanos >= outage.crashNanos() - withinNanos
                && message.sentNanos - recoveryNanos <= outage.restartNanos();
        List<Message> covered = missing.stream().filter(isCovered).toList();
        if (!covered.isEmpty()) {
            known.attribute(Delivery.NAME, outage, count(covered, sent) + " missing (" + ids(covered) + ")");
        }
        return missing.stream().filter(isCovered.negate()).toList();
    }

    private void suspect(List<Message> missing, String summary, Duration calmFrom) {
        Duration needed = timeToDecide(Duration.ofNanos(withinNanos));
        String reason = isDeadline || suspicions.isRepeat()
                ? "it must continue for " + ApplicationChecks.time(needed.toNanos())
                        + " after the faults and any backlog; raise duration, or lower checks.delivery.within"
                : "set a deadline with checks.delivery.within";
        Duration full = suspicions.fullLength();
        suspicions.raise(
                new Undecided(
                        Delivery.NAME,
                        "the end of the run",
                        0,
                        summary + "the run is too short to call that a loss: " + reason),
                isDeadline && !suspicions.isRepeat() ? Comparators.min(calmFrom.plus(needed), full) : full,
                missing.stream().map(message -> new Awaited(group, message.id)).toList());
    }

    /** Returns the missing messages that had to arrive in a period without faults, in the order in which they were sent. */
    private List<Message> lostIn(Calm calm, List<Message> missing, List<Message> all, long endNanos) {
        boolean isLast = calm.untilNanos() == endNanos;
        if (!isDeadline && isLast && suspicions.isRepeatable() && !suspicions.isRepeat()) {
            return List.of();
        }
        long limitNanos = isDeadline || (isLast && suspicions.isRepeat())
                ? withinNanos
                : Math.max(withinNanos, ProlongedRuns.MAX_EXTENSION.toNanos());
        long backlogNanos = oldestDraining(all, calm.fromNanos(), calm.untilNanos());
        // a backlog cannot hold up a message that later ones with its key have overtaken
        Map<Source, Long> newestArrived = all.stream()
                .filter(message -> !message.key.isEmpty()
                        && message.isReceived()
                        && message.firstReceivedNanos <= calm.untilNanos() - limitNanos)
                .collect(Collectors.toMap(
                        message -> new Source(message.sender, message.key), message -> message.sentNanos, Math::max));
        return missing.stream()
                .filter(message -> {
                    long sinceNanos = Math.max(message.sentNanos, calm.fromNanos());
                    long servedNanos = Math.max(
                            backlogNanos, newestArrived.getOrDefault(new Source(message.sender, message.key), NEVER));
                    return sinceNanos
                            <= Math.min(calm.untilNanos() - limitNanos, servedNanos - withinNanos / OVERTAKING_DIVISOR);
                })
                .toList();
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
                        .filter(nanos -> nanos >= healedNanos && nanos <= endNanos)
                        .limit(MAX_DELIVERIES)
                        .anyMatch(nanos -> nanos > endNanos - withinNanos))
                .mapToLong(message -> message.isSent() ? message.sentNanos : newestNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether a message is not much older than recent ones were on arrival. If it was overtaken, a repeat is worth its cost. */
    private boolean isInFlight(Message oldest, List<Message> sent, long endNanos) {
        List<Message> recent = sent.stream()
                .filter(message -> message.isReceived() && message.sentNanos >= endNanos - 2 * MAX_IN_FLIGHT_NANOS)
                .toList();
        long ageNanos = endNanos - oldest.sentNanos;
        return ageNanos <= MAX_IN_FLIGHT_NANOS
                && recent.stream().anyMatch(message -> ageNanos <= 2 * (message.firstReceivedNanos - message.sentNanos))
                && !(suspicions.isRepeatable()
                        && recent.stream().anyMatch(message -> message.sentNanos >= oldest.sentNanos));
    }

    private InvariantViolation violation(List<Message> lost, List<Message> sent, long waitedNanos, String cause) {
        Message first = lost.get(0);
        return new InvariantViolation(
                        Delivery.NAME,
                        count(lost, sent) + " lost: " + ids(lost) + ". The first was sent at "
                                + ApplicationChecks.time(first.sentNanos) + ", and is still missing after "
                                + ApplicationChecks.time(waitedNanos) + " without faults"
                                + (lost.size() > 1
                                        ? "; the last was sent at " + ApplicationChecks.time(lost.getLast().sentNanos)
                                        : "")
                                + cause)
                .rule(LOST)
                .key(first.id)
                .nodes(first.sender);
    }

    private String count(List<Message> some, List<Message> sent) {
        long total = sent.stream()
                .filter(message -> !suspicions.isBeyondOriginal(message.sentNanos))
                .count();
        return some.size() + " of " + total + " acknowledged messages " + (some.size() == 1 ? "is" : "are");
    }

    static String ids(List<Message> messages) {
        return messages.stream()
                .limit(MAX_NAMED)
                .map(message -> message.id)
                .collect(Collectors.joining(", ", "", messages.size() > MAX_NAMED ? " and others" : ""));
    }
}
