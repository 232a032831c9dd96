package dev.lockstep.story;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Telling;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.StateHistory.Section;
import dev.lockstep.state.StateHistory.Variable;
import dev.lockstep.state.StateHistory.Write;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.story.EventGraph.Transmission;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the origin of each value of a violation, and the steps of its causal slice with their effects. */
final class DataFlowText {

    static final String BLOCKING_SYNC = "waits for a sync before it sends";

    private static final int MAX_CHANGES = 3;
    private static final int MAX_LOST = 6;
    private static final int MAX_EMITTED = 4;
    private static final int MAX_MESSAGES = 3;
    private static final int MAX_RECEIVERS = 7;
    private static final int MAX_VALUE_LENGTH = 160;
    private static final int MIN_REPORTED_DELAY_MILLIS = 100;
    private static final String INDENT = "      ";

    private static final Pattern PLEDGE = Pattern.compile("(?i)[\\w.]*(voted|lastVote|\\block|prepared|proposed)\\w*");

    private final Recording recording;
    private final EventGraph graph;
    private final EventFormatter formatter;
    private final DeviationLog log;
    private final DataFlow flow;

    DataFlowText(Recording recording, DataFlow flow) {
        this.recording = recording;
        this.graph = recording.graph();
        this.formatter = recording.formatter();
        this.log = recording.recorder().deviations();
        this.flow = flow;
    }

    List<String> lines(int steps) {
        List<String> lines = new ArrayList<>();
        for (ValueOrigins.Origin origin : flow.origins()) {
            lines.add("origin of " + origin.value() + ":");
            origin.hops().forEach(hop -> lines.add("  " + stamp(hop) + hop(origin, hop)));
            lines.add("");
        }
        List<Dispatch> shown = flow.slice().stream()
                .limit(steps)
                .sorted(Comparator.comparingLong(Dispatch::event))
                .toList();
        lines.add("causal slice, "
                + (shown.size() < flow.slice().size() ? "the " + shown.size() + " most relevant of " : "")
                + NumberFormats.counted(flow.slice().size(), "step") + ":");
        shown.forEach(event -> lines.addAll(step(event, shown)));
        Violation violation = recording.violation();
        if (violation != null && recording.failedAtEnd()) {
            lines.add(String.format(Locale.ROOT, "  %.6f s  the run ends", violation.timeNanos() / 1e9));
            lines.add(INDENT + "✗ " + violation.invariant() + " is violated");
        }
        if (!flow.state().omissions().isEmpty()) {
            lines.add("not recorded: " + String.join("; ", flow.state().omissions()));
        }
        return lines;
    }

    /** Describes the part of one event in the path of a value. */
    String hop(ValueOrigins.Origin origin, Dispatch event) {
        if (event.content() instanceof Invoke invoke && (flow.values().tags(invoke) & origin.bit()) != 0) {
            return formatter.name(event.node()) + " invokes it"
                    + forwarded(origin, event).map(sent -> ", and " + sent).orElse("");
        }
        List<String> clauses = new ArrayList<>();
        graph.emittedBy(event.event()).stream()
                .filter(emitted -> isRelated(emitted, origin.bit()) || recording.isMajor(emitted))
                .flatMap(emitted -> clause(emitted).stream())
                .limit(MAX_EMITTED)
                .forEach(clauses::add);
        if (clauses.isEmpty()) {
            flow.state().writesOf(event.event()).stream()
                    .filter(write -> (write.tags() & origin.bit()) != 0)
                    .findFirst()
                    .ifPresent(write -> clauses.add("stores it in " + name(write.variable())));
        }
        forwarded(origin, event).ifPresent(clauses::add);
        return formatter.deviations().handler(event) + ", on " + formatter.trigger(event) + ", "
                + (clauses.isEmpty() ? "receives it" : String.join(", and ", clauses));
    }

    private Optional<String> forwarded(ValueOrigins.Origin origin, Dispatch event) {
        return origin.hops().stream()
                .filter(next -> next.cause() == event.event()
                        && next.kind() == Dispatch.Kind.MESSAGE
                        && !graph.isSyncCompletion(next))
                .findFirst()
                .map(next -> "sends " + ((Message) next.content()).kindName() + " to "
                        + receiver(event.node(), next.node()));
    }

    private static String stamp(Dispatch event) {
        return String.format(Locale.ROOT, "%.6f s  #%d  ", event.timeNanos() / 1e9, event.event());
    }

    private List<String> step(Dispatch event, List<Dispatch> shown) {
        List<String> details = new ArrayList<>(emitted(event));
        String title = event.node() < 0 && !details.isEmpty()
                ? details.remove(0)
                : formatter.dispatch(event, flow.values().text(event.content(), ContentText.MAX_LENGTH));
        if (EventGraph.isRemote(event) && event.cause() > 0) {
            title += ", sent at #" + event.cause();
        }
        keyFields(event).ifPresent(line -> details.add(0, line));
        if (shown.stream().noneMatch(step -> step.event() == event.cause())) {
            details.addAll(0, formatter.deviations().comparisons(log.handledBy(event)));
        }
        details.addAll(changes(event));
        details.addAll(notRestored(event));
        if (flow.state().blockingSyncs().contains(event.event())) {
            details.add(BLOCKING_SYNC);
        }
        details.addAll(sent(event, shown));
        details.addAll(deviations(event, shown));
        Violation violation = recording.violation();
        if (violation != null && event.event() == recording.focusEvent() && !recording.failedAtEnd()) {
            details.add(
                    "✗ " + (recording.stall().isPresent() ? "progress stops" : violation.invariant() + " is violated"));
        }
        return Stream.concat(
                        Stream.of("  " + stamp(event) + title), details.stream().map(line -> INDENT + line))
                .map(line -> line.replaceAll("\\s*\\R\\s*", " "))
                .toList();
    }

    /** Describes the protocol events of an event, preferring the major ones and those about the traced values. */
    List<String> emitted(Dispatch event) {
        List<ObservedEvent> described = graph.emittedBy(event.event()).stream()
                .filter(emitted -> clause(emitted).isPresent())
                .toList();
        OtherKeys others = new OtherKeys(recording);
        List<ObservedEvent> ofOwnKey =
                described.stream().filter(emitted -> !others.concern(emitted)).toList();
        List<String> clauses = (ofOwnKey.isEmpty() ? described : ofOwnKey)
                .stream()
                        .sorted(Comparator.comparing(emitted -> !recording.isMajor(emitted) && !isRelated(emitted, -1)))
                        .limit(MAX_EMITTED)
                        .sorted(Comparator.comparingLong(ObservedEvent::number))
                        .map(emitted -> emitted.node() == event.node()
                                ? clause(emitted).orElseThrow()
                                : formatter.sentence(emitted))
                        .toList();
        return withRest(clauses, described.size(), "event");
    }

    private boolean isRelated(ObservedEvent emitted, int bits) {
        return recording.indexEvents().contains(emitted) || (flow.values().tags(emitted.payload()) & bits) != 0;
    }

    private Optional<String> clause(ObservedEvent emitted) {
        EventFormatter.Description description = formatter.describe(emitted);
        return description.weight() == Telling.Weight.DETAIL ? Optional.empty() : Optional.of(description.clause());
    }

    /** Shows what a node knew, and how the event changed it: {@code state: term 2 → 3, role Follower}. */
    private Optional<String> keyFields(Dispatch event) {
        if (!flow.state().events().contains(event.event())
                || !flow.state().events().contains(event.event() - 1)) {
            return Optional.empty();
        }
        List<String> fields = new ArrayList<>();
        for (Variable field : flow.keyFields().of(event.node())) {
            Write last = field.at(event.event() - 1);
            String before = last == null ? null : last.text();
            String after = field.textAt(event.event());
            String beforeCrash =
                    last != null && event.kind() == Dispatch.Kind.START ? field.textAt(last.event() - 1) : null;
            if (after != null) {
                fields.add(KeyFields.name(field.path()) + " "
                        + (before == null || before.equals(after)
                                ? ""
                                : ContentText.truncated(before, MAX_VALUE_LENGTH) + " → ")
                        + ContentText.truncated(after, MAX_VALUE_LENGTH)
                        + (beforeCrash == null || beforeCrash.equals(after)
                                ? ""
                                : " (" + beforeCrash + " before the crash)"));
            }
        }
        return fields.isEmpty() ? Optional.empty() : Optional.of("state: " + String.join(", ", fields));
    }

    private List<String> changes(Dispatch event) {
        List<Variable> keyFields = flow.keyFields().of(event.node());
        boolean isCallback = event.kind() == Dispatch.Kind.MESSAGE || event.kind() == Dispatch.Kind.TIMER;
        List<Write> writes = flow.state().writesOf(event.event()).stream()
                .filter(write -> switch (write.variable().section()) {
                    case STORAGE -> true;
                    case FIELD ->
                        !keyFields.contains(write.variable())
                                && !write.variable().isReference()
                                && !(event.from() < 0
                                        && isCallback
                                        && recording.cluster().isClient(event.node()))
                                && (write.tags() > TracedValues.INDEX
                                        || (isCallback
                                                && (write.text() != null || previousTags(write) > TracedValues.INDEX)));
                    default -> false;
                })
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
        // derived fields repeat the change of the field that they derive from
        Set<String> transitions = new HashSet<>();
        return withRest(
                writes.stream()
                        .filter(write -> write.tags() != 0
                                || transitions.add(write.variable().textAt(write.event() - 1) + " " + write.text()))
                        .limit(MAX_CHANGES)
                        .map(write -> change(write, event))
                        .toList(),
                writes.size(),
                "change");
    }

    /** Lists the fields that had a traced value before a crash, and do not have it after the restart. */
    List<String> notRestored(Dispatch event) {
        Dispatch last = Iterables.getFirst(graph.backFrom(event.node(), event.event() - 1), null);
        if (event.kind() != Dispatch.Kind.START
                || last == null
                || !flow.state().events().contains(event.event())) {
            return List.of();
        }
        List<String> lost = new ArrayList<>();
        for (Variable field : flow.state().variables()) {
            Write before =
                    field.node() == event.node() && field.section() == Section.FIELD ? field.at(last.event()) : null;
            if (before != null
                    && (before.tags() != 0 || isPledge(before))
                    && !Objects.equals(before.text(), field.textAt(event.event()))) {
                lost.add("does not restore " + field.path() + ", which was "
                        + ContentText.truncated(String.valueOf(before.text()), MAX_VALUE_LENGTH));
            }
        }
        return withRest(lost.stream().limit(MAX_LOST).toList(), lost.size(), "field");
    }

    /** Returns whether a field may be what keeps a correct replica from voting twice. It need not have a traced value. */
    private boolean isPledge(Write write) {
        return !log.periods().isEmpty()
                && write.text() != null
                && PLEDGE.matcher(write.variable().path()).matches();
    }

    private int rank(Write write) {
        if (flow.values().commits(write)) {
            return -1;
        }
        boolean isTraced = (write.tags() | previousTags(write)) != 0;
        if (write.variable().section() == Section.STORAGE) {
            return isTraced ? 0 : write.variable().path().startsWith("cell") ? 1 : 4;
        }
        return isTraced || (KeyFields.isTally(write) && write.variable().textAt(write.event() - 1) != null)
                ? 2
                : KeyFields.isBookkeeping(write.variable().path())
                        ? 6
                        : write.variable().textAt(write.event() - 1) != null ? 3 : 5;
    }

    private static int previousTags(Write write) {
        Write previous = write.variable().at(write.event() - 1);
        return previous == null ? 0 : previous.tags();
    }

    private String change(Write write, Dispatch event) {
        Variable variable = write.variable();
        String before = variable.textAt(write.event() - 1);
        String after = write.text();
        int skipped = before == null || after == null
                ? 0
                : Strings.commonPrefix(before, after).length() - MAX_VALUE_LENGTH / 4;
        if (before != null
                && after != null
                && skipped > 0
                && Math.max(before.length(), after.length()) > MAX_VALUE_LENGTH) {
            before = "…" + before.substring(skipped);
            after = "…" + after.substring(skipped);
        }
        return (variable.node() == event.node() ? "" : formatter.name(variable.node()) + ": ")
                + name(variable)
                + (before == null ? " = " : ": " + ContentText.truncated(before, MAX_VALUE_LENGTH) + " → ")
                + (after == null ? "nothing" : ContentText.truncated(after, MAX_VALUE_LENGTH))
                + (flow.state().isUnsynced(variable, write.event()) ? " (unsynced)" : "");
    }

    private static String name(Variable variable) {
        return (variable.section() == Section.STORAGE ? "storage " : "") + variable.path();
    }

    /** Lists the ordinary messages of an event, preferring those that later steps receive and those about the traced values. */
    private List<String> sent(Dispatch event, List<Dispatch> shown) {
        Map<Long, List<Transmission>> byContent = graph.sentBy(event.event()).stream()
                .filter(sent -> formatter.deviations().marks(log.find(sent)).isEmpty())
                .collect(Collectors.groupingBy(
                        sent -> sent.message().contentHash(), LinkedHashMap::new, Collectors.toList()));
        Set<Long> steps = shown.stream().map(Dispatch::event).collect(Collectors.toSet());
        List<String> lines = byContent.values().stream()
                .sorted(Comparator.comparing((List<Transmission> copies) ->
                                copies.stream().noneMatch(copy -> steps.contains(copy.delivery())))
                        .thenComparing(
                                copies -> flow.values().tags(copies.get(0).message()) == 0))
                .limit(MAX_MESSAGES)
                .map(copies -> copies(event, copies))
                .toList();
        return withRest(lines, byContent.size(), "message");
    }

    /** Lists the marked messages of an event that are withheld or that later steps receive, and counts the others. */
    private List<String> deviations(Dispatch event, List<Dispatch> shown) {
        List<String> lines = new ArrayList<>();
        int others = 0;
        for (List<Send> copies : DeviationText.grouped(
                log.sentBy(event.event()).stream()
                        .filter(send -> !formatter.deviations().marks(send).isEmpty())
                        .toList(),
                send -> List.of(send.hash, send.remarks()))) {
            if (copies.stream()
                    .anyMatch(copy -> copy.kind == DeviationLog.Kind.WITHHELD
                            || shown.stream().anyMatch(step -> step.event() == copy.delivery))) {
                lines.addAll(formatter.deviations().sent(copies));
            } else {
                others++;
            }
        }
        if (others > 0) {
            lines.add("altered, conflicting or injected messages that no step receives: " + others);
        }
        return lines;
    }

    private String copies(Dispatch sending, List<Transmission> copies) {
        Dispatch delivery = graph.event(copies.get(0).delivery());
        if (delivery != null && graph.isSyncCompletion(delivery)) {
            return "starts a sync, which completes at #" + delivery.event();
        }
        Map<String, Long> counts = copies.stream()
                .sorted(Comparator.comparingInt(Transmission::to))
                .collect(Collectors.groupingBy(
                        copy -> receiver(copy.from(), copy.to()) + remarks(sending, copy),
                        LinkedHashMap::new,
                        Collectors.counting()));
        List<String> receivers = counts.entrySet().stream()
                .limit(MAX_RECEIVERS)
                .map(count -> count.getKey() + (count.getValue() == 1 ? "" : " (" + count.getValue() + " times)"))
                .toList();
        return "sends " + flow.values().text(copies.get(0).message(), ContentText.MAX_LENGTH) + " to "
                + String.join(", ", withRest(receivers, counts.size(), "node"))
                + DeviationText.parenthesized(DeviationText.twin(log.find(copies.get(0))));
    }

    private String remarks(Dispatch sending, Transmission copy) {
        List<String> remarks = new ArrayList<>();
        long leavesMillis =
                TimeUnit.NANOSECONDS.toMillis(graph.departureDelayNanos(sending, copy.to(), copy.message()));
        long handledMillis = TimeUnit.NANOSECONDS.toMillis(copy.endNanos() - sending.timeNanos());
        if (leavesMillis > 0) {
            remarks.add("leaves " + leavesMillis + "ms later");
        }
        if (!copy.outcome().isEmpty()) {
            remarks.add(copy.outcome());
        } else if (handledMillis >= MIN_REPORTED_DELAY_MILLIS) {
            remarks.add("handled " + handledMillis + "ms later");
        }
        return remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")";
    }

    private String receiver(int from, int to) {
        return from == to ? "itself" : formatter.name(to);
    }

    /** Appends the number of omitted items to the last one. */
    private static List<String> withRest(List<String> shown, int total, String noun) {
        int rest = total - shown.size();
        List<String> all = new ArrayList<>(shown);
        if (rest > 0) {
            all.add(all.removeLast() + " (+" + rest + " " + noun + (rest == 1 ? ")" : "s)"));
        }
        return all;
    }
}
