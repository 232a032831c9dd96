package dev.lockstep.story;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.story.ServerFiles.Copy;
import dev.lockstep.story.WrittenValues.Written;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A committed value that a server has never stored, although it has stored later ones. A server that merely lags has none.
 *
 * @param later the later values that the server has stored, in the order of their first copies on any server
 * @param next its first copy of the first of those
 */
record SkippedValue(Written value, List<Written> later, Copy next) {

    /** Returns the values that a server has skipped, earliest first. */
    static List<SkippedValue> of(int node, ByteTrace trace) {
        List<Written> committed = trace.written().stream()
                .filter(written -> isCommitted(written, trace.servers().size()))
                .sorted(Comparator.comparingLong(SkippedValue::firstStored))
                .toList();
        List<Written> stored = committed.stream()
                .filter(written -> firstCopy(written, node).isPresent())
                .toList();
        return committed.stream()
                .filter(written -> firstCopy(written, node).isEmpty() && isInEverySnapshot(written, committed))
                .flatMap(written -> of(written, node, stored).stream())
                .toList();
    }

    private static Optional<SkippedValue> of(Written value, int node, List<Written> stored) {
        List<Written> later = stored.stream()
                .filter(written -> firstStored(written) > firstStored(value))
                .toList();
        return later.stream()
                .findFirst()
                .flatMap(first -> firstCopy(first, node))
                .map(next -> new SkippedValue(value, later, next));
    }

    /** A write whose client has given up still takes effect if a majority keeps it. */
    private static boolean isCommitted(Written written, int servers) {
        long keepers = written.copies.stream()
                .filter(Copy::isKept)
                .map(copy -> copy.node)
                .distinct()
                .count();
        return written.acknowledgement == null ? keepers > servers / 2 : !written.copies.isEmpty();
    }

    /** A server that catches up from a snapshot never gets an overwritten value, and a short one is not found among appended ones. */
    private static boolean isInEverySnapshot(Written value, List<Written> committed) {
        return !value.isShort()
                && committed.stream()
                        .noneMatch(other -> !other.equals(value)
                                && !(other.operation instanceof KeyValueOperation.Append)
                                && other.operation.key().equals(value.operation.key())
                                && firstStored(other) >= firstStored(value));
    }

    private static long firstStored(Written written) {
        return written.copies.get(0).written.event.event();
    }

    private static Optional<Copy> firstCopy(Written written, int node) {
        return written.copies.stream().filter(copy -> copy.node == node).findFirst();
    }
}
