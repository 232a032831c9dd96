package dev.lockstep.story;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.waits.CoreLiveness;
import dev.lockstep.protocol.Roles;
import dev.lockstep.protocol.Telling.Weight;
import dev.lockstep.scenario.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the cluster at the end of a stall: what each node is waiting for, and which messages were lost. It works
 * for any protocol.
 */
final class StallReport {

    private static final int MAX_CLIENTS = 4;
    private static final int MAX_REPLICAS = 7;
    private static final int MAX_ROWS = 10;

    private final Stall stall;
    private final Run run;
    private final WaitLog log;
    private final EventFormatter formatter;
    private final List<String> lines = new ArrayList<>();

    private record Link(String kind, int from, int to, String cause) {}

    private StallReport(Stall stall, Run run, WaitLog log, EventFormatter formatter) {
        this.stall = stall;
        this.run = run;
        this.log = log;
        this.formatter = formatter;
    }

    /** Returns the report for a run that ended with this stall. */
    static List<String> lines(Stall stall, Run run, WaitLog log, EventFormatter formatter) {
        return new StallReport(stall, run, log, formatter).write();
    }

    private List<String> write() {
        lines.add("progress stopped at " + time(stall.stoppedNanos()) + gracePeriod() + "; the state at "
                + time(stall.violation().timeNanos()) + ":");
        List<Integer> clients = stall.nodes().stream()
                .filter(run.scenario().cluster()::isClient)
                .filter(client -> !log.of(client).pending.isEmpty()
                        || stall.violation().facts().nodes().contains(client))
                .toList();
        section("waiting clients", clients, MAX_CLIENTS, this::client);
        section(
                "replicas",
                stall.nodes().stream()
                        .filter(run.scenario().cluster()::isReplica)
                        .toList(),
                MAX_REPLICAS,
                this::replica);
        section("faults in effect", List.copyOf(log.faults()), MAX_ROWS, fault -> Stream.of(event(fault)));
        losses();
        return lines;
    }

    /** The violation calls a core healthy only from this time on, even if the faults ended long before. */
    private String gracePeriod() {
        var liveness = run.scenario().checks().liveness();
        Duration from = liveness == null ? null : liveness.from();
        return from != null
                        && from.toNanos() > stall.stoppedNanos()
                        && stall.violation().invariant().equals(CoreLiveness.NAME)
                ? ", but no core counts as healthy before " + time(from.toNanos()) + " (checks.liveness.from)"
                : "";
    }

    /** Adds a section. The first line of each item is that item's heading. */
    private <T> void section(String title, List<T> items, int limit, Function<T, Stream<String>> describe) {
        lines.add(title + (items.isEmpty() ? ": none" : ":"));
        for (T item : items.subList(0, Math.min(limit, items.size()))) {
            List<String> text = describe.apply(item).toList();
            lines.add("  " + text.get(0));
            text.stream().skip(1).forEach(line -> lines.add("    " + line));
        }
        if (items.size() > limit) {
            lines.add("  and " + (items.size() - limit) + " more");
        }
    }

    private Stream<String> client(int client) {
        WaitLog.NodeLog node = log.of(client);
        List<String> text = new ArrayList<>();
        text.add(formatter.name(client) + ": " + node.pending.size() + " pending, "
                + (node.progress == null ? "no success yet" : "last success at " + time(node.progress.timeNanos())));
        stall.violation().facts().operations().stream()
                .filter(node.pending::containsKey)
                .map(node.pending::get)
                .findFirst()
                .or(() -> node.pending.values().stream().findFirst())
                .ifPresent(invocation -> text.add("waiting since " + event(invocation)));
        if (node.lastFailure != null && node.lastFailure.timeNanos() >= stall.stoppedNanos()) {
            text.add("last failure at " + event(node.lastFailure));
        }
        return Stream.concat(text.stream(), activity(client));
    }

    private Stream<String> replica(int replica) {
        WaitLog.NodeLog node = log.of(replica);
        Simulation simulation = run.simulation();
        Roles roles = run.roles();
        String state = Stream.concat(
                        roles.names().stream().filter(role -> roles.nodeIn(role) == replica),
                        Stream.of(!simulation.isUp(replica) ? "down" : node.isPaused ? "paused" : "up"))
                .collect(Collectors.joining(", "));
        List<String> text = new ArrayList<>(List.of(formatter.name(replica, simulation.events()) + ": " + state));
        // the node's last major event, or else its last event of any kind, summarizes its state
        node.latest.values().stream()
                .filter(observed -> !observed.equals(node.progress))
                .max(Comparator.comparing(this::isMajor).thenComparingLong(ObservedEvent::number))
                .ifPresent(observed ->
                        text.add((isMajor(observed) ? "last change at " : "last event at ") + event(observed)));
        if (node.progress != null) {
            text.add("last progress at " + event(node.progress));
        }
        return Stream.concat(text.stream(), simulation.isUp(replica) ? activity(replica) : Stream.empty());
    }

    private boolean isMajor(ObservedEvent observed) {
        return formatter.describe(observed).weight() == Weight.TURN;
    }

    private Stream<String> activity(int id) {
        WaitLog.NodeLog node = log.of(id);
        String sent = node.sent == null ? "sent nothing" : "last sent " + contact(node.sent, " to ");
        String received =
                node.received == null ? "received nothing" : "last received " + contact(node.received, " from ");
        Stream<String> armed = run.simulation().timers(id).entrySet().stream()
                .map(timer -> timer.getKey().name() + " at " + time(timer.getValue()))
                .sorted();
        Stream<String> expired = log.lastExpired(id).stream()
                .map(expiry -> expiry.timer().name() + " expired at " + time(expiry.timeNanos()));
        String timers = Stream.concat(expired, armed).collect(Collectors.joining(", "));
        return Stream.of(sent + "; " + received, timers.isEmpty() ? "no timer is set" : "timers: " + timers);
    }

    private void losses() {
        List<EventRecorder.Loss> known = log.losses();
        long sinceNanos = Math.max(
                stall.stoppedNanos(), log.hasAllLosses() ? 0 : known.get(0).sentNanos());
        Stream<Link> lost = known.stream()
                .filter(loss -> loss.sentNanos() >= sinceNanos)
                .map(loss -> new Link(loss.name(), loss.from(), loss.to(), DiagramHeader.words(loss.reason())));
        Stream<Link> held = log.stillHeld().stream()
                .map(message ->
                        new Link(message.kind(), message.from(), message.to(), "still awaiting retransmission"));
        Set<Integer> group = new HashSet<>(stall.nodes());
        Map<Link, Integer> counts = new LinkedHashMap<>();
        Stream.concat(lost, held)
                .filter(link -> group.contains(link.from))
                .forEach(link -> counts.merge(link, 1, Integer::sum));
        List<Integer> named = stall.violation().facts().nodes();
        List<Map.Entry<Link, Integer>> rows = counts.entrySet().stream()
                .sorted(Comparator.<Map.Entry<Link, Integer>, Boolean>comparing(
                                row -> named.contains(row.getKey().from) || named.contains(row.getKey().to))
                        .thenComparing(Map.Entry::getValue)
                        .reversed())
                .toList();
        section("messages lost since " + time(sinceNanos), rows, MAX_ROWS, row -> {
            Link link = row.getKey();
            return Stream.of(row.getValue() + " " + link.kind + " from " + formatter.name(link.from) + " to "
                    + formatter.name(link.to) + ": " + link.cause);
        });
    }

    private String contact(WaitLog.Contact contact, String direction) {
        return contact.kind() + direction + formatter.name(contact.peer()) + " at " + time(contact.timeNanos());
    }

    private String event(ObservedEvent observed) {
        EventFormatter.Description description = formatter.describe(observed);
        return time(observed.timeNanos()) + ": "
                + (description.clause().isEmpty() ? formatter.generic(observed.payload()) : description.clause());
    }

    private static String time(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
