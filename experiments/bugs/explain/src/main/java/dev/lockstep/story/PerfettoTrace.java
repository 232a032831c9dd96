package dev.lockstep.story;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;

import dev.lockstep.node.Message;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports a run in Chrome's trace event JSON format, which Perfetto opens. Nodes become threads, messages become flow
 * arrows between slices, and protocol events become instant events.
 *
 * <p>The format requires the slices of a thread to nest or be disjoint. Ours are disjoint, so that each arrow binds to
 * one slice.
 */
final class PerfettoTrace {

    /** Simulated events are instantaneous, but a slice needs a duration to be visible and to anchor an arrow. */
    private static final long SLICE_NANOS = 500;
    /** The gap between slices, which prevents overlaps in viewers that add times in floating point. */
    private static final long GAP_NANOS = 1;
    /** The minimum distance between slice starts: the shortest slice plus a gap. */
    private static final long STEP_NANOS = 1 + GAP_NANOS;

    private final ArrayNode events = JsonNodeFactory.instance.arrayNode();
    private final List<Dispatch> dispatches;
    /** The slices, indexed like {@link #dispatches}. */
    private final long[] startNanos;

    private final long[] durationNanos;

    private PerfettoTrace(List<Dispatch> dispatches) {
        this.dispatches = dispatches;
        this.startNanos = new long[dispatches.size()];
        this.durationNanos = new long[dispatches.size()];
        layOut();
    }

    static String text(Recording recording, List<Dispatch> dispatches) {
        PerfettoTrace trace = new PerfettoTrace(dispatches);
        EventFormatter formatter = recording.formatter();
        for (int node = 0; node < recording.cluster().size(); node++) {
            ObjectNode name = trace.add("M", "thread_name", node, 0);
            name.remove("ts");
            name.putObject("args").put("name", formatter.name(node));
        }
        for (int i = 0; i < dispatches.size(); i++) {
            trace.addSlice(i);
        }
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

    /** Delays a slice just enough to follow its cause and its node's previous slice, and shortens that one to fit. */
    private void layOut() {
        Map<Integer, Integer> latestOfNode = new HashMap<>();
        for (int i = 0; i < dispatches.size(); i++) {
            Dispatch dispatch = dispatches.get(i);
            int sender = sender(dispatch);
            startNanos[i] = Math.max(dispatch.timeNanos(), sender < 0 ? 0 : startNanos[sender] + STEP_NANOS);
            durationNanos[i] = SLICE_NANOS;
            Integer previous = latestOfNode.put(dispatch.node(), i);
            if (previous != null) {
                startNanos[i] = Math.max(startNanos[i], startNanos[previous] + STEP_NANOS);
                durationNanos[previous] = Math.min(SLICE_NANOS, startNanos[i] - startNanos[previous] - GAP_NANOS);
            }
        }
    }

    /** Returns the index of the event in which another node sent this message, or -1 if the trace has none. */
    private int sender(Dispatch dispatch) {
        long cause = dispatch.cause() - dispatches.get(0).event();
        if (dispatch.kind() != Dispatch.Kind.MESSAGE || cause < 0) {
            return -1;
        }
        int node = dispatches.get((int) cause).node();
        return node >= 0 && node != dispatch.node() ? (int) cause : -1;
    }

    private void addSlice(int index) {
        Dispatch dispatch = dispatches.get(index);
        if (dispatch.node() < 0) {
            return;
        }
        String name = dispatch.kind() == Dispatch.Kind.MESSAGE
                ? ((Message) dispatch.content()).kindName()
                : ContentText.of(dispatch.content(), ContentText.MAX_EXPORTED_LENGTH);
        add("X", name, dispatch.node(), startNanos[index])
                .put("dur", durationNanos[index] / NANOS_PER_MICRO)
                .putObject("args")
                .put("event", dispatch.event())
                .put("timeNanos", dispatch.timeNanos())
                .put("content", ContentText.of(dispatch.content(), ContentText.MAX_EXPORTED_LENGTH));
        int sender = sender(dispatch);
        if (sender >= 0) {
            add("s", name, dispatches.get(sender).node(), startNanos[sender])
                    .put("cat", "message")
                    .put("id", dispatch.event());
            add("f", name, dispatch.node(), startNanos[index])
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
