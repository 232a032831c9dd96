package dev.lockstep.study.query;

import dev.lockstep.data.Varints;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.measure.recording.RecordedRequest.Ending;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The requests and messages of one run, which can be passed to further recorders without simulating. A request takes about 25 bytes,
 * and a message about 8. Instances are immutable.
 */
final class TrafficLog {
    /** The tag of an invocation. That of a request is twice its ending, plus 1 if it is measured. */
    private static final int INVOKED = 2 * Ending.values().length;

    private static final int END = INVOKED + 1;
    private static final List<Ending> ENDINGS = List.of(Ending.values());

    private final RunRecorder.Start start;
    private final List<String> strings;

    /** Each entry has the number of messages since the last one, the time since that one, its tag, and its fields. */
    private final byte[] entries;

    /** Each has the time since the last one, its sender, receiver, kind and size. Null if they did not fit. */
    private final byte @Nullable [] messages;

    private final long sizeBytes;

    /** All that a recorder reads of a message. */
    private record LoggedMessage(String kindName, int sizeBytes) implements Message {}

    private TrafficLog(Writer writer, Varints entries) {
        start = Objects.requireNonNull(writer.start);
        strings = List.copyOf(writer.strings.keySet());
        this.entries = entries.toByteArray();
        messages = writer.messages == null ? null : writer.messages.toByteArray();
        sizeBytes = writer.sizeBytes();
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** Returns whether this log has all that a recorder reads. */
    boolean suffices(RunRecorder recorder) {
        return recorder.readsOnlyTraffic() && (messages != null || !recorder.needsMessages());
    }

    /** Calls a recorder as the run would have. */
    void replay(RunRecorder recorder) {
        Varints.Reader in = new Varints.Reader(entries);
        Varints.Reader sent = recorder.needsMessages() ? new Varints.Reader(Objects.requireNonNull(messages)) : null;
        long entryNanos = 0;
        long sentNanos = 0;
        recorder.begin(start);
        while (in.hasNext()) {
            for (long left = in.next(); left > 0 && sent != null; left--) {
                sentNanos += sent.next();
                recorder.sent(
                        sentNanos,
                        sent.nextInt(),
                        sent.nextInt(),
                        new LoggedMessage(strings.get(sent.nextInt()), sent.nextInt()));
            }
            entryNanos += in.next();
            int tag = in.nextInt();
            if (tag == INVOKED) {
                recorder.invoked(entryNanos);
            } else if (tag == END) {
                recorder.end(entryNanos, in.next());
            } else {
                recorder.request(readRequest(in, tag, entryNanos));
            }
        }
    }

    private RecordedRequest readRequest(Varints.Reader in, int tag, long endNanos) {
        return new RecordedRequest(
                in.next(),
                in.nextInt(),
                strings.get(in.nextInt()),
                strings.get(in.nextInt()),
                endNanos - in.next(),
                endNanos,
                ENDINGS.get(tag / 2),
                tag % 2 == 1);
    }

    /** Writes the log of a run. Beyond its limit, it drops the messages, and then the requests too. */
    static final class Writer implements RunRecorder {
        /** The memory of a string and its entry, without the characters. */
        private static final int STRING_BYTES = 100;

        private final long maxBytes;
        private final Map<String, Integer> strings = new LinkedHashMap<>();
        private @Nullable Varints entries = new Varints();
        private @Nullable Varints messages = new Varints();
        private @Nullable Start start;
        private long stringBytes;
        private long entryNanos;
        private long sentNanos;
        private long messagesSinceEntry;

        Writer(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        /** Returns the log of a run that has ended, or empty if not even its requests fit. */
        Optional<TrafficLog> log() {
            return Optional.ofNullable(entries).map(all -> new TrafficLog(this, all));
        }

        @Override
        public boolean needsEvents() {
            return false;
        }

        @Override
        public boolean needsMessages() {
            return true;
        }

        @Override
        public void begin(Start run) {
            start = run;
        }

        @Override
        public void invoked(long timeNanos) {
            if (entries != null) {
                beginEntry(entries, timeNanos, INVOKED);
                enforceLimit();
            }
        }

        @Override
        public void request(RecordedRequest request) {
            Varints out = entries;
            if (out != null) {
                beginEntry(out, request.endNanos(), 2 * request.ending().ordinal() + (request.isMeasured() ? 1 : 0));
                out.add(request.id());
                out.add(request.node());
                out.add(numberOf(request.kind()));
                out.add(numberOf(request.key()));
                out.add(request.endNanos() - request.startNanos());
                enforceLimit();
            }
        }

        @Override
        public void event(long timeNanos, int node, ProtocolEvent event) {}

        @Override
        public void sent(long timeNanos, int node, int to, Message message) {
            Varints out = messages;
            if (out != null) {
                out.add(timeNanos - sentNanos);
                out.add(node);
                out.add(to);
                out.add(numberOf(message.kindName()));
                out.add(message.sizeBytes());
                sentNanos = timeNanos;
                messagesSinceEntry++;
                enforceLimit();
            }
        }

        @Override
        public void end(long endNanos, long windowFromNanos) {
            Varints out = entries;
            if (out != null) {
                beginEntry(out, endNanos, END);
                out.add(windowFromNanos);
                enforceLimit();
            }
        }

        private void beginEntry(Varints out, long timeNanos, int tag) {
            out.add(messagesSinceEntry);
            out.add(timeNanos - entryNanos);
            out.add(tag);
            messagesSinceEntry = 0;
            entryNanos = timeNanos;
        }

        private int numberOf(String string) {
            Integer number = strings.get(string);
            if (number == null) {
                number = strings.size();
                strings.put(string, number);
                stringBytes += STRING_BYTES + 2L * string.length();
            }
            return number;
        }

        private long sizeBytes() {
            return stringBytes
                    + (entries == null ? 0 : entries.sizeBytes())
                    + (messages == null ? 0 : messages.sizeBytes());
        }

        private void enforceLimit() {
            if (sizeBytes() > maxBytes) {
                messages = null;
            }
            if (sizeBytes() > maxBytes) {
                entries = null;
                strings.clear();
            }
        }
    }
}
