package dev.lockstep.story;

import com.google.common.collect.Lists;
import dev.lockstep.node.Message;
import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events of a diagram in columnar form. Their contents are stored in blocks that the page decompresses on demand.
 */
final class DiagramEvents {

    /** The number of events per block of contents. */
    static final int BLOCK = 2_000;

    private static final int MAX_NAME_LENGTH = 120;

    private final List<Dispatch> dispatches;
    private final EventFormatter formatter;
    private final PackedColumns numbers = new PackedColumns();
    private final PackedColumns gaps = new PackedColumns();
    private final PackedColumns nodes = new PackedColumns();
    private final PackedColumns senders = new PackedColumns();
    private final PackedColumns kindsOfEvents = new PackedColumns();
    private final PackedColumns causes = new PackedColumns();
    private final Map<String, Integer> kindIndexes = new LinkedHashMap<>();
    private final List<Kind> kinds = new ArrayList<>();
    private long number;
    private long timeNanos;

    /** An event kind and its number of occurrences. */
    record Kind(String type, String name, int count) {}

    /**
     * The compressed contents of the events.
     *
     * @param omitted the number of events whose content is left out
     */
    record Contents(List<String> blocks, int omitted) {}

    /** Encodes events that are in order, but need not be consecutive. */
    DiagramEvents(List<Dispatch> dispatches, EventFormatter formatter) {
        this.dispatches = dispatches;
        this.formatter = formatter;
        dispatches.forEach(this::add);
    }

    List<Kind> kinds() {
        return kinds;
    }

    List<String> columns() {
        return Stream.of(gaps, nodes, senders, kindsOfEvents, causes, numbers)
                .map(PackedColumns::packed)
                .toList();
    }

    /** Returns the {@code required} contents, and those of as many of the latest events as fit in about this size. */
    Contents contents(long maxBytes, Map<Long, String> required) {
        List<String> blocks = new ArrayList<>();
        long remaining = maxBytes;
        int omitted = 0;
        for (List<Dispatch> events : Lists.partition(dispatches, BLOCK).reversed()) {
            String block = remaining < 0 ? "" : block(events, required, true);
            remaining -= block.length();
            if (remaining < 0) {
                block = block(events, required, false);
                omitted += (int) events.stream()
                        .filter(event -> !required.containsKey(event.event()))
                        .count();
            }
            blocks.add(block);
        }
        return new Contents(blocks.reversed(), omitted);
    }

    private String block(List<Dispatch> events, Map<Long, String> required, boolean includesOthers) {
        // the receivers of a broadcast share one message object
        IdentityHashMap<Object, String> texts = new IdentityHashMap<>();
        return PackedColumns.packed(events.stream()
                .map(event -> required.getOrDefault(
                        event.event(), includesOthers ? texts.computeIfAbsent(event.content(), this::text) : ""))
                .map(text -> text.replace('\0', ' '))
                .collect(Collectors.joining("\0")));
    }

    private String text(Object content) {
        return formatter.content(content, ContentText.MAX_LENGTH);
    }

    private void add(Dispatch dispatch) {
        numbers.add(dispatch.event() - number);
        number = dispatch.event();
        gaps.add(dispatch.timeNanos() - timeNanos);
        timeNanos = dispatch.timeNanos();
        nodes.add(dispatch.node() + 1L);
        senders.add(Math.max(-1, dispatch.from()) + 1L);
        kindsOfEvents.add(kindOf(dispatch));
        causes.add(dispatch.cause() <= 0 ? 0 : dispatch.event() - dispatch.cause());
    }

    private int kindOf(Dispatch dispatch) {
        String name = switch (dispatch.kind()) {
            case MESSAGE -> ContentText.truncated(((Message) dispatch.content()).kindName(), MAX_NAME_LENGTH);
            case START -> "start";
            default -> ContentText.of(dispatch.content(), MAX_NAME_LENGTH);
        };
        String key = dispatch.kind() + " " + name;
        int index = kindIndexes.computeIfAbsent(key, first -> {
            kinds.add(new Kind(dispatch.kind().name(), name, 0));
            return kinds.size() - 1;
        });
        Kind kind = kinds.get(index);
        kinds.set(index, new Kind(kind.type(), kind.name(), kind.count() + 1));
        return index;
    }
}
