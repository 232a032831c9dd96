package dev.lockstep.story;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that clients have written, and a search for their bytes. Where two values overlap, the match that begins first wins,
 * and then the longer one: {@code 13-2;} is not a copy of {@code 3-2;}.
 */
final class WrittenValues {

    /** Longer values are identified by their beginning. */
    static final int MAX_BYTES = 128;

    /** Fewer bytes occur by chance, so a shorter value counts only after its length as a 32-bit integer. */
    static final int MIN_BYTES = 4;

    private final Trie inBytes = new Trie();
    private final List<Written> all = new ArrayList<>();

    /** A written value, and where it was seen. */
    static final class Written {
        final Value value;
        final KeyValueOperation operation;
        final ObservedEvent invocation;
        final List<ByteTrace.Receipt> receipts = new ArrayList<>(0);
        final List<ServerFiles.Copy> copies = new ArrayList<>(0);

        /** Whether another operation wrote the same bytes. */
        boolean isRepeated;

        @Nullable
        ObservedEvent acknowledgement;

        private Written(Value value, KeyValueOperation operation, ObservedEvent invocation) {
            this.value = value;
            this.operation = operation;
            this.invocation = invocation;
        }

        long operationId() {
            return ((ClientEvent) invocation.payload()).operationId();
        }

        String name() {
            return OperationText.value(value);
        }

        boolean isShort() {
            return value.text().getBytes(StandardCharsets.UTF_8).length < MIN_BYTES;
        }
    }

    /** An occurrence of a value from one offset up to another. */
    record Match(Written written, long from, long to) {}

    private static final class Trie {
        final Map<Byte, Trie> children = new TreeMap<>();

        @Nullable
        Written written;
    }

    /** Adds the value that an operation writes, or returns null if there is none. It takes over the bytes of an equal earlier value. */
    @Nullable
    Written add(KeyValueOperation operation, ObservedEvent invocation) {
        Value value = operation instanceof KeyValueOperation.Put put
                ? put.value()
                : operation instanceof KeyValueOperation.Append append
                        ? append.value()
                        : operation instanceof KeyValueOperation.CompareAndSet swap ? swap.update() : null;
        if (value == null || value.length() == 0) {
            return null;
        }
        Written written = new Written(value, operation, invocation);
        Trie end = inBytes;
        for (byte next : pattern(written)) {
            end = end.children.computeIfAbsent(next, first -> new Trie());
        }
        if (end.written != null) {
            end.written.isRepeated = true;
            written.isRepeated = true;
        }
        end.written = written;
        all.add(written);
        return written;
    }

    private static byte[] pattern(Written written) {
        byte[] text = written.value.text().getBytes(StandardCharsets.UTF_8);
        return written.isShort()
                ? ByteBuffer.allocate(Integer.BYTES + text.length)
                        .putInt(Math.max(text.length, written.value.sizeBytes()))
                        .put(text)
                        .array()
                : Arrays.copyOf(text, Math.min(text.length, MAX_BYTES));
    }

    /** Returns the values in the order of their invocation. */
    List<Written> all() {
        return all;
    }

    /** Returns the values in bytes that begin at an offset of a file or stream. */
    List<Match> find(byte[] bytes, long offset) {
        List<Match> matches = new ArrayList<>();
        int start = 0;
        while (start < bytes.length) {
            Match longest = null;
            Trie prefix = inBytes.children.get(bytes[start]);
            for (int end = start + 1; prefix != null; end++) {
                longest = prefix.written == null ? longest : new Match(prefix.written, offset + start, offset + end);
                prefix = end < bytes.length ? prefix.children.get(bytes[end]) : null;
            }
            if (longest != null) {
                matches.add(longest);
            }
            start = longest == null ? start + 1 : (int) (longest.to - offset);
        }
        return matches;
    }
}
