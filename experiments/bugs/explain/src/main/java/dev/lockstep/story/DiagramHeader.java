package dev.lockstep.story;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DropReason;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Telling.Weight;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Violation;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a diagram other than its events, serialized for the page's script. All times are in nanoseconds of
 * virtual time.
 *
 * @param earlier the number of events of the causal slice that precede the consecutive ones; other positions exclude them
 * @param block the number of events per block of contents
 * @param marks the protocol events, most important first
 * @param down the intervals in which nodes were down or paused
 * @param conflict the operations that cannot be linearized; empty for other violations
 */
record DiagramHeader(
        int earlier,
        int count,
        int block,
        int replicas,
        long startTime,
        long endTime,
        List<String> nodes,
        List<DiagramEvents.Kind> kinds,
        List<Span> roles,
        List<Span> down,
        List<Band> faults,
        List<Mark> marks,
        List<Lost> losses,
        List<Interval> conflict,
        @Nullable End violation) {

    private static final int MAX_MARKS = 20_000;

    /** A time interval on one node. */
    record Span(int node, long from, long to) {}

    /** A fault. The node list is empty for a network fault. */
    record Band(String text, long from, long to, List<Integer> nodes) {}

    /** A protocol event. The weight is 2 for a major event and 1 otherwise. */
    record Mark(int event, long time, int node, int weight, String text) {}

    /** A lost message. */
    record Lost(long time, int from, int to, String text) {}

    /**
     * A conflicting operation.
     *
     * @param isOpen whether it had no response, in which case {@code to} is the end of the diagram
     * @param events the events that its invocation caused, relative to the first event of the diagram
     */
    record Interval(
            int node, long from, long to, boolean isOpen, boolean isUnexplained, String text, List<Long> events) {}

    /** The time and name of the failed check, whether it failed in an event of a node, and whether in no event at all. */
    record End(long time, String name, boolean hasNode, boolean isAtEnd) {}

    static DiagramHeader of(
            Recording recording, List<Dispatch> dispatches, int earlier, List<DiagramEvents.Kind> kinds) {
        long first = dispatches.isEmpty() ? 0 : dispatches.get(0).event();
        long start = first <= 1 ? 0 : dispatches.get(0).timeNanos();
        long end = SpaceTimeDiagram.endsEarly(recording, dispatches)
                ? dispatches.getLast().timeNanos()
                : Math.round(recording.result().virtualSeconds() * 1e9);
        EventFormatter formatter = recording.formatter();
        List<String> nodes = new ArrayList<>();
        for (int node = 0; node < recording.cluster().size(); node++) {
            nodes.add(formatter.name(node));
        }
        Violation violation = recording.violation();
        return new DiagramHeader(
                earlier,
                earlier + dispatches.size(),
                DiagramEvents.BLOCK,
                recording.cluster().replicas(),
                start,
                end,
                nodes,
                kinds,
                roles(recording, end),
                down(recording, end),
                faults(recording),
                marks(recording, first, dispatches.size(), formatter),
                recording.recorder().losses().stream()
                        .filter(loss -> loss.sentNanos() >= start)
                        .map(loss -> new Lost(
                                loss.sentNanos(),
                                loss.from(),
                                loss.to(),
                                loss.name() + " lost: " + words(loss.reason())))
                        .toList(),
                recording
                        .conflict()
                        .map(found -> intervals(found, recording, dispatches, end))
                        .orElse(List.of()),
                violation == null
                        ? null
                        : new End(
                                recording.violatedNanos(violation),
                                recording.stall().isPresent() ? "progress stopped" : violation.invariant(),
                                violation.node() >= 0,
                                recording.failedAtEnd()));
    }

    private static List<Interval> intervals(
            Conflict conflict, Recording recording, List<Dispatch> dispatches, long end) {
        long untilNanos = conflict.last().timeNanos();
        return conflict.shown().stream()
                .map(operation -> new Interval(
                        operation.client(),
                        operation.invokedNanos(),
                        Math.min(end, operation.completedNanos()),
                        operation.response() == null,
                        conflict.isUnexplained(operation),
                        operation.id() + ": " + Conflict.label(operation),
                        new OperationMessages(operation, recording, dispatches, untilNanos)
                                .events().stream()
                                        .map(event -> event - dispatches.get(0).event())
                                        .toList()))
                .toList();
    }

    static String words(DropReason reason) {
        return switch (reason) {
            case LOSS -> "packet loss";
            case PARTITION -> "partition";
            case QUEUE_FULL -> "queue full";
            case RECEIVER_DOWN -> "receiver down";
        };
    }

    private static List<Span> roles(Recording recording, long end) {
        List<Span> spans = new ArrayList<>();
        Map<String, EventRecorder.RoleChange> open = new TreeMap<>();
        for (EventRecorder.RoleChange change : recording.recorder().roleChanges()) {
            EventRecorder.RoleChange before = open.put(change.role(), change);
            if (before != null && before.node() >= 0) {
                spans.add(new Span(before.node(), before.timeNanos(), change.timeNanos()));
            }
        }
        open.values().stream()
                .filter(last -> last.node() >= 0)
                .forEach(last -> spans.add(new Span(last.node(), last.timeNanos(), end)));
        return spans;
    }

    private static List<Span> down(Recording recording, long end) {
        List<Span> spans = new ArrayList<>();
        Map<Integer, Long> since = new TreeMap<>();
        for (ObservedEvent observed : recording.recorder().notables().inOrder()) {
            if (observed.payload() instanceof NodeLifecycle.Crashed
                    || observed.payload() instanceof NodeLifecycle.Paused) {
                since.putIfAbsent(observed.node(), observed.timeNanos());
            } else if (observed.payload() instanceof NodeLifecycle.Started
                    || observed.payload() instanceof NodeLifecycle.Resumed) {
                Long from = since.remove(observed.node());
                if (from != null) {
                    spans.add(new Span(observed.node(), from, observed.timeNanos()));
                }
            }
        }
        since.forEach((node, from) -> spans.add(new Span(node, from, end)));
        return spans;
    }

    private static List<Band> faults(Recording recording) {
        List<Fault> faults = recording.faults().faults();
        List<FaultWindow> windows = recording.result().faults();
        List<Band> bands = new ArrayList<>();
        for (int i = 0; i < Math.min(faults.size(), windows.size()); i++) {
            Fault fault = faults.get(i);
            long from = Math.round(windows.get(i).fromSeconds() * 1e9);
            long to = Math.round(windows.get(i).untilSeconds() * 1e9);
            if (!windows.get(i).hadEffect() || FaultType.of(fault).injectsFaults()) {
                continue;
            }
            bands.add(new Band(
                    FaultType.handler(fault).began(fault, recording.cluster()),
                    from,
                    to,
                    FaultType.subjects(fault).stream()
                            .filter(target -> !target.isRole())
                            .map(NodeTarget::id)
                            .toList()));
        }
        return bands;
    }

    /** Returns marks for the major events of the whole run, and for all other recent protocol events. */
    private static List<Mark> marks(Recording recording, long first, int count, EventFormatter formatter) {
        List<Mark> marks = new ArrayList<>();
        for (ObservedEvent observed : recording.recorder().notables().inOrder()) {
            addMark(marks, recording, observed, first, count, formatter, 2);
        }
        List<ObservedEvent> observedEvents = recording.recorder().observedEvents();
        for (int i = observedEvents.size() - 1;
                i >= 0 && marks.size() < MAX_MARKS && observedEvents.get(i).event() >= first;
                i--) {
            addMark(marks, recording, observedEvents.get(i), first, count, formatter, 1);
        }
        // where marks overlap, the latest is shown: "becomes leader" rather than "starts an election"
        marks.sort(Comparator.comparingInt(Mark::weight)
                .thenComparingLong(Mark::time)
                .reversed());
        return marks;
    }

    /** Adds a mark if the event has the wanted weight. */
    private static void addMark(
            List<Mark> marks,
            Recording recording,
            ObservedEvent observed,
            long first,
            int count,
            EventFormatter formatter,
            int wanted) {
        EventFormatter.Description description = formatter.describe(observed);
        int weight = description.weight() == Weight.DETAIL ? 0 : recording.isMajor(observed) ? 2 : 1;
        if (weight == wanted && description.needsSubject() && observed.node() >= 0) {
            long event = observed.event() - first;
            int index = event < 0 || event >= count ? -1 : (int) event;
            marks.add(new Mark(index, observed.timeNanos(), observed.node(), weight, description.clause()));
        }
    }
}
