package dev.lockstep.story;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.story.ByteTrace.Read;
import dev.lockstep.story.WrittenValues.Written;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values whose bytes explain a violation, and the reads that exposed it.
 *
 * @param values the most suspect first
 * @param reads empty if the violation names no key; the values are then those whose copies differ between the servers
 */
record SuspectValues(List<Written> values, List<Read> reads) {

    private static final int MAX_VALUES = 2;

    /** A value that was written this shortly before the end may just be on its way. */
    private static final long IN_FLIGHT_NANOS = 500_000_000;

    /** Finds the suspects of a violation at one server, or at none if {@code failed} is no replica. */
    static SuspectValues of(Recording recording, ByteTrace trace, int failed) {
        List<Read> reads = reads(recording, trace);
        Stream<Written> skipped = recording.cluster().isReplica(failed)
                ? SkippedValue.of(failed, trace).stream().map(SkippedValue::value)
                : Stream.empty();
        Stream<Written> values = reads.isEmpty()
                ? Stream.concat(
                        skipped, differing(recording, trace).filter(written -> mayExplain(written, failed, recording)))
                : exposedBy(reads, recording, trace);
        return new SuspectValues(values.distinct().limit(MAX_VALUES).toList(), reads);
    }

    /** A long run ends with some differences by chance. One explains an exception only if the server that threw it has lost the value. */
    private static boolean mayExplain(Written written, int failed, Recording recording) {
        return recording.scope().facts().site().isEmpty()
                || written.copies.stream().anyMatch(copy -> copy.node == failed && !copy.isKept());
    }

    private static List<Read> reads(Recording recording, ByteTrace trace) {
        Optional<Read> exposing = recording.conflict().stream()
                .flatMap(conflict -> conflict.operations().stream().filter(conflict::isUnexplained))
                .filter(logged -> !(logged.operation() instanceof KeyValueOperation.Append))
                .map(logged -> read(logged, trace))
                .findFirst()
                .or(() -> firstReadWithoutNamedAppend(recording, trace));
        if (exposing.isPresent()) {
            return List.of(exposing.get());
        }
        Map<Integer, Read> last = new TreeMap<>();
        trace.finalReads().stream()
                .filter(read -> recording.scope().facts().keys().contains(read.key()))
                .forEach(read -> last.put(read.server(), read));
        return List.copyOf(last.values());
    }

    /** If an append is missing between others, the violation names only appends, and not the read that shows it. */
    private static Optional<Read> firstReadWithoutNamedAppend(Recording recording, ByteTrace trace) {
        return trace.written().stream()
                .filter(written -> written.operation instanceof KeyValueOperation.Append
                        && recording.scope().facts().operations().contains(written.operationId()))
                .limit(1)
                .flatMap(append -> recording.recorder().operationsOn(append.operation.key()).stream()
                        .filter(logged -> logged.operation().isReadOnly()
                                && logged.response() != null
                                && append.acknowledgement != null
                                && logged.invokedNanos() > append.acknowledgement.timeNanos())
                        .map(logged -> read(logged, trace))
                        .filter(read -> !returns(read, append)))
                .findFirst();
    }

    private static Read read(LoggedOperation logged, ByteTrace trace) {
        Outcome outcome = logged.outcome();
        return new Read(
                logged.last().event(),
                logged.last().timeNanos(),
                trace.responderOf(logged.id()),
                logged.operation().key(),
                outcome == null ? null : outcome.value());
    }

    /** Returns the values on which the reads disagree, a lost one that the violation names first, then those that they lack, then those that they return. */
    private static Stream<Written> exposedBy(List<Read> reads, Recording recording, ByteTrace trace) {
        List<Written> latestFirst = trace.written().stream()
                .filter(written -> written.operation.key().equals(reads.get(0).key()))
                .filter(written ->
                        written.invocation.timeNanos() <= reads.get(0).timeNanos())
                .toList()
                .reversed();
        List<Written> returned = latestFirst.stream()
                .filter(written -> reads.stream().anyMatch(read -> returns(read, written)))
                .toList();
        List<Written> lacked = latestFirst.stream()
                .filter(written -> !reads.stream().allMatch(read -> returns(read, written)))
                .toList();
        List<Long> conflicting = recording.conflict().stream()
                .flatMap(conflict -> conflict.operations().stream())
                .map(LoggedOperation::id)
                .toList();
        List<Long> named = conflicting.isEmpty() ? recording.scope().facts().operations() : conflicting;
        List<Written> ordered = new ArrayList<>(lacked.stream()
                .filter(returned::contains)
                .sorted(Comparator.comparing((Written written) ->
                                written.acknowledgement == null || !named.contains(written.operationId()))
                        .thenComparing(written -> written.acknowledgement != null))
                .toList());
        lacked.stream()
                .filter(written -> named.contains(written.operationId()))
                .limit(1)
                .forEach(ordered::add);
        if (ordered.isEmpty() && conflicting.isEmpty()) {
            lacked.stream()
                    .filter(written -> written.acknowledgement != null)
                    .limit(1)
                    .forEach(ordered::add);
        }
        return Stream.concat(ordered.stream(), returned.stream());
    }

    /** Returns whether a result is a value or has it as one of its appended parts. {@code 13-2;} does not contain {@code 3-2;}. */
    static boolean returns(Read read, Written written) {
        Value value = read.value();
        String result = value == null ? "" : value.text();
        String part = written.value.text();
        if (!(written.operation instanceof KeyValueOperation.Append)) {
            return result.startsWith(part);
        }
        boolean isNumbered = Character.isDigit(part.charAt(0)) && part.endsWith(";");
        int at = result.indexOf(part);
        while (at > 0 && isNumbered && Character.isDigit(result.charAt(at - 1))) {
            at = result.indexOf(part, at + 1);
        }
        return at >= 0;
    }

    /** Returns the values that only one server holds although they were never acknowledged, or that one lacks although they were. */
    private static Stream<Written> differing(Recording recording, ByteTrace trace) {
        long settledNanos = Math.round(recording.result().virtualSeconds() * 1e9) - IN_FLIGHT_NANOS;
        int servers = trace.servers().size();
        Map<String, Long> overwritten = new TreeMap<>();
        for (Written written : trace.written()) {
            if (written.acknowledgement != null && !(written.operation instanceof KeyValueOperation.Append)) {
                overwritten.put(written.operation.key(), written.invocation.timeNanos());
            }
        }
        return trace.written().stream()
                .filter(written -> written.invocation.timeNanos() < settledNanos && servers > 1)
                .filter(written -> {
                    long holders = written.copies.stream()
                            .filter(copy -> written.acknowledgement == null ? copy.isKept() : copy.removed == null)
                            .map(copy -> copy.node)
                            .distinct()
                            .count();
                    return written.acknowledgement == null
                            ? holders == 1
                            : holders < servers
                                    && !written.copies.isEmpty()
                                    && written.invocation.timeNanos()
                                            >= overwritten.getOrDefault(written.operation.key(), 0L);
                })
                .sorted(Comparator.comparing(written -> written.copies.stream().allMatch(ServerFiles.Copy::isKept)));
    }
}
