package dev.lockstep.story;

import com.google.common.primitives.Bytes;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.state.StateHistory;
import dev.lockstep.state.StateHistory.Section;
import dev.lockstep.story.ServerFiles.FileState;
import dev.lockstep.story.WrittenValues.Match;
import dev.lockstep.story.WrittenValues.Written;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Repeats a run of whole servers, and follows the bytes of the written values through their sockets and files. */
final class ByteTrace implements DispatchListener, Observer {

    private static final int MAX_SERVERS_SHOWN = 9;

    private final Recording recording;
    private final Cluster cluster;
    private final WrittenValues values = new WrittenValues();
    private final Map<Integer, ServerFiles> disks = new TreeMap<>();
    private final Map<Long, Written> writes = new TreeMap<>();
    private final Map<Long, Integer> responders = new TreeMap<>();
    private final Map<String, Tail> streams = new TreeMap<>();
    private final List<Read> finalReads = new ArrayList<>();
    private final List<ObservedEvent> lifecycle = new ArrayList<>();
    private @Nullable Dispatch current;
    private boolean hasDiverged;

    /** The first segment with a value that a process has received. */
    record Receipt(Dispatch event, long startEvent) {}

    /** A result that a client has received, from a server or, if that is unknown, from -1. */
    record Read(
            long event,
            long timeNanos,
            int server,
            String key,
            @Nullable Value value) {}

    /** The last bytes of a stream, and the offset after them. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Tail(byte[] bytes, long end) {}

    private ByteTrace(Recording recording) {
        this.recording = recording;
        this.cluster = recording.cluster();
        IntStream.range(0, cluster.replicas())
                .forEach(node -> disks.put(node, new ServerFiles(node, values, this::now)));
    }

    /** Returns the trace, or null if the repetition differs from the recorded run. */
    static @Nullable ByteTrace of(Recording recording) {
        ByteTrace trace = new ByteTrace(recording);
        Run run = Runner.prepare(recording.run().recordedScenario(), recording.seed(), List.of(trace));
        run.simulation().listen(trace);
        run.simulation().hooks().listenToFiles(trace.disks::get);
        run.check(recording.cancellation());
        return trace.hasDiverged ? null : trace;
    }

    @Override
    public void dispatched(Dispatch event) {
        current = event;
        hasDiverged |= recording
                .event(event.event())
                .filter(recorded -> !recorded.isSameAs(event))
                .isPresent();
        if (cluster.isReplica(event.node()) && event.content() instanceof SocketMessage segment) {
            receive(event, segment);
        }
    }

    /** A value may span segments, so the search includes the end of the previous one. */
    private void receive(Dispatch event, SocketMessage segment) {
        byte[] payload = segment.payload();
        long start = disk(event.node()).startEvent();
        String stream = start + " " + event.from() + " " + segment.ports();
        if (segment.opensStream()) {
            streams.put(stream, new Tail(new byte[0], 0));
        }
        Tail tail = streams.get(stream);
        // a retransmission to an earlier process reaches no socket
        if (payload.length == 0 || disk(event.node()).isDown() || (tail == null && segment.streamOffset() >= 0)) {
            return;
        }
        byte[] bytes = tail != null && tail.end == segment.streamOffset() ? Bytes.concat(tail.bytes, payload) : payload;
        for (Match match : values.find(bytes, 0)) {
            List<Receipt> receipts = match.written().receipts;
            if (match.to() > bytes.length - payload.length
                    && receipts.stream().noneMatch(known -> known.startEvent == start)) {
                receipts.add(new Receipt(event, start));
            }
        }
        if (tail != null) {
            byte[] last = Arrays.copyOfRange(bytes, Math.max(0, bytes.length - WrittenValues.MAX_BYTES), bytes.length);
            streams.put(stream, new Tail(last, segment.streamOffset() + payload.length));
        }
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent payload) {
        long event = current == null ? 0 : current.event();
        ObservedEvent observed = new ObservedEvent(0, event, timeNanos, node, payload);
        if (payload instanceof ClientEvent.Invoked invoked
                && invoked.operation() instanceof KeyValueOperation operation) {
            Written written = values.add(operation, observed);
            if (written != null) {
                writes.put(invoked.operationId(), written);
            }
        } else if (payload instanceof ClientEvent.Succeeded succeeded) {
            Written written = writes.get(succeeded.operationId());
            if (written != null && succeeded.outcome().applied()) {
                written.acknowledgement = observed;
            }
            responders.put(succeeded.operationId(), sender());
        } else if (payload instanceof ExternalSystem.KeyRead read && recording.isInFailedGroup(node)) {
            finalReads.add(new Read(event, timeNanos, servers().get(read.server()), read.key(), read.value()));
        } else if (payload instanceof NodeLifecycle.Crashed crashed && cluster.isReplica(node)) {
            disk(node).crashed(crashed.fate());
            lifecycle.add(observed);
        } else if (payload instanceof NodeLifecycle.Started) {
            lifecycle.add(new ObservedEvent(0, event + 1, timeNanos, node, payload));
        }
    }

    private int sender() {
        return now().content() instanceof SocketMessage && cluster.isReplica(now().from()) ? now().from() : -1;
    }

    private Dispatch now() {
        return Objects.requireNonNull(current);
    }

    /** Returns the servers of the group that failed. */
    List<Integer> servers() {
        return disks.keySet().stream().filter(recording::isInFailedGroup).toList();
    }

    ServerFiles disk(int node) {
        return Objects.requireNonNull(disks.get(node));
    }

    /** Returns the values that the clients of the failed group wrote, in the order of their invocation. */
    List<Written> written() {
        return values.all().stream()
                .filter(written -> recording.isInFailedGroup(written.invocation.node()))
                .toList();
    }

    /** Returns the server whose segment completed an operation, or -1. */
    int responderOf(long operationId) {
        return responders.getOrDefault(operationId, -1);
    }

    List<Read> finalReads() {
        return finalReads;
    }

    /** Returns all crashes of servers, and all starts. */
    List<ObservedEvent> lifecycle() {
        return lifecycle;
    }

    /** Returns the role and the files of each server after some events, with the followed values that each file holds. */
    StateHistory state(NavigableSet<Long> events, List<Written> followed) {
        List<Integer> nodes = servers().stream().limit(MAX_SERVERS_SHOWN).toList();
        record Update(
                long event,
                int node,
                Section section,
                String path,
                @Nullable String text) {}
        List<Update> updates = new ArrayList<>();
        for (int node : nodes) {
            disk(node)
                    .states()
                    .forEach(state -> updates.add(
                            new Update(state.event(), node, Section.STORAGE, state.path(), text(state, followed))));
            statuses(node)
                    .forEach((event, status) -> updates.add(new Update(event, node, Section.STATUS, "role", status)));
        }
        updates.sort(Comparator.comparingLong(Update::event));
        StateHistory history = new StateHistory(nodes);
        int next = 0;
        for (long event : events) {
            history.addEvent(event);
            Map<String, Update> latest = new TreeMap<>();
            for (; next < updates.size() && updates.get(next).event <= event; next++) {
                latest.put(updates.get(next).node + updates.get(next).path, updates.get(next));
            }
            for (Update update : latest.values()) {
                int tags = update.text != null && update.text.contains("; holds ") ? 1 : 0;
                history.add(update.node, update.section, update.path, update.text, update.event == event, tags);
            }
        }
        return history;
    }

    private Map<Long, String> statuses(int node) {
        TreeMap<Long, String> statuses = new TreeMap<>();
        lifecycle.stream()
                .filter(observed -> observed.node() == node)
                .forEach(observed -> statuses.put(
                        observed.event(), observed.payload() instanceof NodeLifecycle.Crashed ? "down" : "up"));
        for (EventRecorder.RoleChange change : recording.recorder().roleChanges()) {
            Map.Entry<Long, String> before = statuses.floorEntry(change.event());
            if (change.node() == node) {
                statuses.put(change.event(), change.role());
            } else if (before != null && before.getValue().equals(change.role())) {
                statuses.put(change.event(), "up");
            }
        }
        return statuses;
    }

    @SuppressWarnings("ReferenceEquality") // a file has an identity
    private static @Nullable String text(FileState state, List<Written> followed) {
        String held = followed.stream()
                .filter(written -> written.copies.stream()
                        .anyMatch(copy -> copy.file == state.file() && copy.existsAfter(state.event())))
                .map(Written::name)
                .collect(Collectors.joining(", "));
        String synced = state.isSynced()
                ? "synced"
                : String.format(Locale.ROOT, "%,d synced, changed since", state.syncedSize());
        return state.file() == null
                ? null
                : String.format(
                                Locale.ROOT,
                                "%,d B, %s",
                                state.size(),
                                !state.isSynced() && state.syncedSize() == 0 ? "not synced" : synced)
                        + (held.isEmpty() ? "" : "; holds " + held);
    }
}
