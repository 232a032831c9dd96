package dev.lockstep.story;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;

import dev.lockstep.node.Message;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports a run in Chrome's trace event JSON format, which Perfetto opens. Nodes become threads, messages become flow
 * arrows between slices, and protocol events become instant events.
 *
 * <p>The format requires the slices of a thread to nest or be disjoint. Ours are disjoint, so that each arrow binds to
 * one slice. A message that leaves after the event that sent it therefore has a slice of its own.
 */
final class PerfettoTrace {

    /** Simulated events are instantaneous, but a slice needs a duration to be visible and to anchor an arrow. */
    private static final long SLICE_NANOS = 500;
    /** The gap between slices, which prevents overlaps in viewers that add times in floating point. */
    private static final long GAP_NANOS = 1;
    /** The minimum distance between slice starts: the shortest slice plus a gap. */
    private static final long STEP_NANOS = 1 + GAP_NANOS;

    private final ArrayNode events = JsonNodeFactory.instance.arrayNode();

    /** The handling of an event, or the departure of the message that the event handles. */
    private static final class Slice {
        final Dispatch dispatch;
        final boolean isDeparture;
        final int node;
        final long timeNanos;

        /** The slice that must precede this one: the departure of a message, or the event that sent it. */
        final @Nullable Slice cause;

        long startNanos;
        long durationNanos = SLICE_NANOS;

        Slice(Dispatch dispatch, boolean isDeparture, int node, long timeNanos, @Nullable Slice cause) {
            this.dispatch = dispatch;
            this.isDeparture = isDeparture;
            this.node = node;
            this.timeNanos = timeNanos;
            this.cause = cause;
        }
    }

    private PerfettoTrace() {}

    static String text(Recording recording, List<Dispatch> dispatches) {
        PerfettoTrace trace = new PerfettoTrace();
        EventFormatter formatter = recording.formatter();
        for (int node = 0; node < recording.cluster().size(); node++) {
            ObjectNode name = trace.add("M", "thread_name", node, 0);
            name.remove("ts");
            name.putObject("args").put("name", formatter.name(node));
        }
        List<Slice> slices = slices(recording.graph(), dispatches);
        layOut(slices);
        slices.forEach(trace::addSlice);
        for (DiagramHeader.Mark mark :
                DiagramHeader.of(recording, dispatches, 0, List.of()).marks()) {
            trace.add("i", mark.text(), mark.node(), mark.time()).put("s", "t");
        }
        Violation violation = recording.violation();
        if (violation != null) {
            trace.add("i", violation.text(), Math.max(0, violation.node()), violation.timeNanos())
                    .put("s", "g");
        }
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("displayTimeUnit", "ns");
        root.set("traceEvents", trace.events);
        return root.toString();
    }

    /** Returns the slices in the order of time, each after its cause. */
    private static List<Slice> slices(EventGraph graph, List<Dispatch> dispatches) {
        List<Slice> slices = new ArrayList<>();
        Map<Long, Slice> byEvent = new HashMap<>();
        for (Dispatch dispatch : dispatches) {
            Slice sender = dispatch.kind() == Dispatch.Kind.MESSAGE ? byEvent.get(dispatch.cause()) : null;
            Slice cause = null;
            if (sender != null && sender.node != dispatch.node()) {
                long delayNanos =
                        graph.departureDelayNanos(sender.dispatch, dispatch.node(), (Message) dispatch.content());
                cause = sender;
                if (delayNanos > 0) {
                    cause = new Slice(dispatch, true, sender.node, sender.timeNanos + delayNanos, sender);
                    slices.add(cause);
                }
            }
            if (dispatch.node() >= 0) {
                Slice handling = new Slice(dispatch, false, dispatch.node(), dispatch.timeNanos(), cause);
                slices.add(handling);
                byEvent.put(dispatch.event(), handling);
            }
        }
        slices.sort(Comparator.comparingLong(slice -> slice.timeNanos));
        return slices;
    }

    /** Delays a slice just enough to follow its cause and its node's previous slice, and shortens that one to fit. */
    private static void layOut(List<Slice> slices) {
        Map<Integer, Slice> latestOfNode = new HashMap<>();
        for (Slice slice : slices) {
            slice.startNanos = Math.max(slice.timeNanos, slice.cause == null ? 0 : slice.cause.startNanos + STEP_NANOS);
            Slice previous = latestOfNode.put(slice.node, slice);
            if (previous != null) {
                slice.startNanos = Math.max(slice.startNanos, previous.startNanos + STEP_NANOS);
                previous.durationNanos = Math.min(SLICE_NANOS, slice.startNanos - previous.startNanos - GAP_NANOS);
            }
        }
    }

    private void addSlice(Slice slice) {
        Dispatch dispatch = slice.dispatch;
        String content = ContentText.of(dispatch.content(), ContentText.MAX_EXPORTED_LENGTH);
        String name = dispatch.kind() == Dispatch.Kind.MESSAGE ? ((Message) dispatch.content()).kindName() : content;
        ObjectNode arguments = add("X", slice.isDeparture ? "send " + name : name, slice.node, slice.startNanos)
                .put("dur", slice.durationNanos / NANOS_PER_MICRO)
                .putObject("args");
        if (slice.isDeparture) {
            arguments.put("sentBy", dispatch.cause()).put("timeNanos", slice.timeNanos);
            return;
        }
        arguments
                .put("event", dispatch.event())
                .put("timeNanos", slice.timeNanos)
                .put("content", content);
        if (slice.cause != null) {
            add("s", name, slice.cause.node, slice.cause.startNanos)
                    .put("cat", "message")
                    .put("id", dispatch.event());
            add("f", name, slice.node, slice.startNanos)
                    .put("cat", "message")
                    .put("id", dispatch.event())
                    .put("bp", "e");
        }
    }

    private ObjectNode add(String phase, String name, int node, long timeNanos) {
        return events.addObject()
                .put("ph", phase)
                .put("name", name)
                .put("pid", 1)
                .put("tid", node + 1)
                .put("ts", timeNanos / NANOS_PER_MICRO);
    }
}
