package dev.lockstep.story;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Differences;
import dev.lockstep.state.Differences.Difference;
import dev.lockstep.state.Digests;
import dev.lockstep.story.DeviationLog.Kind;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what Byzantine nodes did: an altered message next to its original, and conflicting ones next to each other. */
final class DeviationText {

    private static final int MAX_DIFFERENCES = 5;
    private static final int MAX_VERSIONS = 2;
    private static final int MAX_LISTED_VERSIONS = 4;
    private static final int MAX_MESSAGES = 6;

    /** Shorter messages are compared at a glance. */
    private static final int MAX_GLANCE_LENGTH = 140;

    private final DeviationLog log;
    private final Cluster cluster;
    private final Digests digests;
    private final Map<Send, Boolean> conflicting = new HashMap<>();
    private long knownEvent;

    DeviationText(DeviationLog log, Cluster cluster, Digests digests) {
        this.log = log;
        this.cluster = cluster;
        this.digests = digests;
    }

    /** Names a node as of an event: {@code Byzantine node 0}. */
    String name(int node, long event) {
        return (log.isByzantine(node, event) ? "Byzantine " : "") + cluster.nameOf(node);
    }

    /** Names the node of an event, with the instances that handled it. */
    String handler(Dispatch event) {
        return name(event.node(), event.event()) + parenthesized(twins(log.twinsOf(event.event())));
    }

    /** Names the sender of a message, with its instance and its marks: {@code Byzantine node 0 (first twin, altered)}. */
    String sender(Dispatch delivery) {
        Send send = log.handledBy(delivery);
        return name(delivery.from(), delivery.cause()) + (send == null ? "" : parenthesized(twinAndMarks(send)));
    }

    /** Describes the behaviours of a node as of an event; empty if it has none. */
    String status(int node, long event) {
        List<DeviationLog.Period> periods = log.periodsOf(node, event);
        return periods.isEmpty()
                ? ""
                : "Byzantine: "
                        + periods.stream().map(period -> period.behaviour).collect(Collectors.joining(", "))
                        + (periods.stream().anyMatch(period -> period.hasTwins) ? " (state of the first twin)" : "");
    }

    /** Returns how a message deviates, such as {@code altered, conflicting}; empty if it does not. */
    String marks(@Nullable Send send) {
        return send == null
                ? ""
                : joined(send.kind == Kind.UNCHANGED ? "" : word(send.kind), isConflicting(send) ? "conflicting" : "");
    }

    String twinAndMarks(Send send) {
        return joined(twin(send), marks(send));
    }

    static String twin(@Nullable Send send) {
        return send == null || send.twin == DeviationLog.NO_TWIN ? "" : twins(List.of(send.twin));
    }

    static String twins(List<Integer> twins) {
        return twins.isEmpty()
                ? ""
                : twins.size() > 1 ? "both twins" : twins.get(0) == 0 ? "first twin" : "second twin";
    }

    static String parenthesized(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    /** Returns the messages that conflict with one. A difference that only reflects their receivers is no conflict. */
    List<Send> conflicts(Send send) {
        return log.otherVersions(send).stream()
                .filter(other -> conflict(send, other))
                .toList();
    }

    /** Comparing messages is costly, and the marks of a message are needed many times. A later message can change the answer. */
    private boolean isConflicting(Send send) {
        if (knownEvent != log.lastEvent()) {
            knownEvent = log.lastEvent();
            conflicting.clear();
        }
        return conflicting.computeIfAbsent(
                send, unknown -> log.otherVersions(send).stream().anyMatch(other -> conflict(send, other)));
    }

    private boolean conflict(Send send, Send other) {
        return other.to == send.to || !isDueToReceivers(send, other);
    }

    private boolean isDueToReceivers(Send one, Send other) {
        return cluster.isClient(one.to)
                || cluster.isClient(other.to)
                || (one.kind == Kind.UNCHANGED
                        && other.kind == Kind.UNCHANGED
                        && Differences.between(one.message, other.message, digests).stream()
                                .allMatch(difference -> difference.before().equals(String.valueOf(one.to))
                                        && difference.after().equals(String.valueOf(other.to))));
    }

    /** Compares a message with its original and with the messages that it conflicts with, differences first. */
    List<String> comparisons(@Nullable Send send) {
        if (send == null) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        Message original = send.kind == Kind.ALTERED ? send.original : null;
        if (original != null) {
            lines.add("altered by " + send.behaviour + ": " + differences(original, send.message));
            lines.add("  original: " + text(original, send.from));
        } else if (send.kind != Kind.UNCHANGED) {
            lines.add(word(send.kind) + " by " + send.behaviour);
        }
        Collection<List<Send>> versions = grouped(conflicts(send), other -> other.hash);
        versions.stream().limit(MAX_VERSIONS).forEach(copies -> {
            Send other = copies.get(0);
            String route = (other.event > send.event ? " later to " : " to ") + receivers(copies) + " at #"
                    + other.event + parenthesized(twin(other));
            if (other.message.equals(original)) {
                lines.add("conflicts with the original, sent" + route);
            } else {
                lines.add("conflicts with the one sent" + route + ": " + differences(other.message, send.message));
                lines.add("  that one: " + text(other.message, other.from));
            }
        });
        if (versions.size() > MAX_VERSIONS) {
            lines.add("conflicts with " + (versions.size() - MAX_VERSIONS) + " more");
        }
        return lines;
    }

    /** Describes the deviations of the message that an event handles, and of those that it sends or withholds. */
    List<String> notes(Dispatch event) {
        List<String> lines = new ArrayList<>(comparisons(log.handledBy(event)));
        lines.addAll(sent(log.sentBy(event.event()).stream()
                .filter(send -> !twinAndMarks(send).isEmpty())
                .toList()));
        return lines;
    }

    /** Describes messages of one event, each followed by its comparisons. */
    List<String> sent(List<Send> sends) {
        Collection<List<Send>> messages =
                grouped(sends, send -> List.of(send.hash, send.remarks(), send.kind, send.twin));
        List<String> lines = new ArrayList<>();
        messages.stream().limit(MAX_MESSAGES).forEach(copies -> {
            Send first = copies.get(0);
            lines.add((first.kind == Kind.WITHHELD
                            ? "withholds " + text(first.message, first.from) + " from "
                            : "sends " + text(first.message, first.from) + " to ")
                    + receivers(copies)
                    + parenthesized(twin(first)));
            comparisons(first).forEach(line -> lines.add("  " + line));
        });
        if (messages.size() > MAX_MESSAGES) {
            lines.add("and " + NumberFormats.counted(messages.size() - MAX_MESSAGES, "more message"));
        }
        return lines;
    }

    /** Lists conflicting messages in the order of their sending. If they are many, those given first are shown. */
    List<String> versions(List<Send> sends) {
        Collection<List<Send>> all = grouped(sends, send -> send.hash);
        List<List<Send>> shown = all.stream()
                .limit(MAX_LISTED_VERSIONS)
                .map(copies -> copies.stream()
                        .sorted(Comparator.comparingLong(copy -> copy.event))
                        .toList())
                .sorted(Comparator.comparingLong(copies -> copies.get(0).event))
                .toList();
        Message first = shown.get(0).get(0).message;
        List<String> lines = new ArrayList<>(List.of(
                "sends " + all.size() + " conflicting messages" + (all.size() > shown.size() ? ", including:" : ":")));
        for (List<Send> copies : shown) {
            Send send = copies.get(0);
            String text = text(send.message, send.from);
            lines.add("  " + text + " to " + receivers(copies)
                    + parenthesized(joined(twin(send), send.kind == Kind.UNCHANGED ? "" : word(send.kind))));
            if (send.kind == Kind.ALTERED && send.original != null) {
                lines.add("    differs from its original: " + differences(send.original, send.message));
            } else if (text.length() > MAX_GLANCE_LENGTH && !send.message.equals(first)) {
                lines.add("    differs from the first: " + differences(first, send.message));
            }
        }
        return lines;
    }

    private String receivers(List<Send> copies) {
        return EventFormatter.listed(copies.stream()
                .map(copy -> copy.to)
                .distinct()
                .sorted()
                .map(cluster::nameOf)
                .toList());
    }

    private String differences(Message before, Message after) {
        List<Difference> all = Differences.between(before, after, digests);
        return all.isEmpty()
                ? "no displayed field differs"
                : all.stream().limit(MAX_DIFFERENCES).map(Difference::toString).collect(Collectors.joining("; "))
                        + (all.size() > MAX_DIFFERENCES ? "; and " + (all.size() - MAX_DIFFERENCES) + " more" : "");
    }

    /** Formats a message, without a valid signature of its sender. */
    String text(Message message, int sender) {
        return ContentText.of(
                "",
                remarks(message, sender).isEmpty() ? Envelope.open(message) : message,
                ContentText.MAX_LENGTH,
                digests);
    }

    /** Returns what the envelope of a message says, unless that is only a valid signature of its sender. */
    static String remarks(Message message, int sender) {
        String remarks = ContentText.remarks(message);
        return remarks.equals("signed by " + sender) ? "" : remarks;
    }

    private static String word(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    /** Groups items by a key, in the order of their first occurrences. */
    static <T> Collection<List<T>> grouped(List<T> items, Function<T, Object> key) {
        return items.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
