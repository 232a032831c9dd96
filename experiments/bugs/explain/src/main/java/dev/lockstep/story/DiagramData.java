package dev.lockstep.story;

import com.google.common.collect.Sets;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The data embedded in a run page, reduced until it fits a size limit.
 *
 * @param window the consecutive events that it includes, in addition to those of the causal slice
 * @param omissions what it leaves out
 */
record DiagramData(String json, List<Dispatch> window, List<String> omissions) {

    /** Each item is compressed separately. */
    record Packed(String head, String state, String deviations, List<String> columns, List<String> texts) {}

    /**
     * Gives a third of the limit to the state and up to nine tenths to the state and the events. The contents of the
     * latest events fill the rest.
     */
    static DiagramData of(Recording recording, int events, long maxBytes) {
        DataFlow flow = recording.dataFlow(recording.cancellation());
        String state = packed(DiagramState.of(recording, flow));
        int limit = flow.state().events().size();
        while (state.length() > maxBytes / 3 && limit > 0) {
            limit /= 3;
            flow = DataFlow.of(recording, limit, recording.cancellation());
            state = packed(DiagramState.of(recording, flow));
        }
        return of(recording, recording.latest(events), flow, state, maxBytes);
    }

    private static DiagramData of(
            Recording recording, List<Dispatch> window, DataFlow flow, String state, long maxBytes) {
        TreeMap<Long, String> required = new TreeMap<>();
        Stream.concat(flow.slice().stream(), flow.origins().stream().flatMap(origin -> origin.hops().stream()))
                .flatMap(event -> Stream.concat(Stream.of(event), recording.event(event.cause()).stream()))
                .forEach(event ->
                        required.put(event.event(), flow.values().text(event.content(), ContentText.MAX_LENGTH)));
        List<Dispatch> all = new ArrayList<>();
        required.navigableKeySet()
                .headSet(window.isEmpty() ? 0 : window.get(0).event())
                .forEach(number -> recording.event(number).ifPresent(all::add));
        all.addAll(window);
        DiagramEvents events = new DiagramEvents(all, recording.formatter());
        List<String> columns = events.columns();
        String head = packed(DiagramHeader.of(recording, window, all.size() - window.size(), events.kinds()));
        Set<Long> described = Sets.union(required.keySet(), flow.state().events());
        String deviations = packed(DiagramDeviations.of(recording, all, described));
        long size = state.length()
                + deviations.length()
                + head.length()
                + columns.stream().mapToLong(String::length).sum();
        if (size > maxBytes * 9 / 10 && window.size() > 1) {
            return of(recording, recording.latest(window.size() / 2), flow, state, maxBytes);
        }
        DiagramEvents.Contents contents = events.contents(maxBytes - size, required);
        List<String> omissions = new ArrayList<>();
        long total = recording.result().events();
        if (all.size() < total) {
            omissions.add(String.format(Locale.ROOT, "%,d of %,d events", total - all.size(), total));
        }
        if (contents.omitted() > 0) {
            omissions.add(String.format(Locale.ROOT, "the content of the first %,d events shown", contents.omitted()));
        }
        omissions.addAll(flow.state().omissions());
        return new DiagramData(
                LockstepMapper.json().write(new Packed(head, state, deviations, columns, contents.blocks())),
                window,
                omissions);
    }

    private static String packed(Object value) {
        return PackedColumns.packed(LockstepMapper.json().write(value));
    }
}
