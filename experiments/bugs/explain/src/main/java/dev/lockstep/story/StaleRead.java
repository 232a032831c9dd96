package dev.lockstep.story;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A read that missed an earlier write. Its page leads with where that write had got to, and who answered the read. */
final class StaleRead {

    private static final int MAX_NAMED = 8;

    private final Recording recording;
    private final LoggedOperation write;
    private final LoggedOperation read;

    private StaleRead(Recording recording, LoggedOperation write, LoggedOperation read) {
        this.recording = recording;
        this.write = write;
        this.read = read;
    }

    /** Returns the stale read of a run, if that is its violation. */
    static Optional<StaleRead> of(Recording recording) {
        return recording
                .conflict()
                .flatMap(conflict -> conflict.shown().stream()
                        .filter(read -> conflict.isUnexplained(read)
                                && read.operation().isReadOnly()
                                && read.response() != null)
                        .findFirst()
                        .flatMap(read -> conflict.shown().reversed().stream()
                                .filter(write -> isMissed(write, read, conflict))
                                .findFirst()
                                .map(write -> new StaleRead(recording, write, read))));
    }

    /** A write must be visible once it has completed, or another read has returned its value. */
    private static boolean isMissed(LoggedOperation write, LoggedOperation read, Conflict conflict) {
        Outcome ofWrite = write.outcome();
        return !write.operation().isReadOnly()
                && (ofWrite == null || ofWrite.applied())
                && !observes(read, write)
                && (write.precedes(read)
                        || conflict.shown().stream().anyMatch(other -> other.precedes(read) && observes(other, write)));
    }

    private static boolean observes(LoggedOperation read, LoggedOperation write) {
        Outcome result = read.outcome();
        Value found = result == null ? null : result.value();
        Value written = ConflictSearch.written(write.operation());
        if (result == null || found == null || written == null) {
            return result != null && read.operation().isReadOnly() && found == null && written == null;
        }
        return write.operation() instanceof KeyValueOperation.Append
                ? found.text().contains(written.text())
                : found.text().equals(written.text());
    }

    /** Returns the sentences. What the retained events do not show is left out. */
    String text() {
        String missed = "Stale read: " + Conflict.label(read) + " at " + Sentence.seconds(read.invokedNanos())
                + " missed " + Conflict.label(write) + " from " + Sentence.seconds(write.invokedNanos()) + ".";
        Dispatch response = recording.graph().event(read.last().event());
        if (response == null || !recording.cluster().isReplica(response.from())) {
            return missed;
        }
        List<Integer> reached = reached(response.cause());
        return missed + " The reply that completed the read came from "
                + recording.formatter().name(response.from()) + "."
                + (reached.isEmpty() ? "" : " When that was sent, the write had reached " + names(reached) + ".");
    }

    /** Returns the replicas that had received the write up to an event, in that order. None is known unless its whole way is retained. */
    private List<Integer> reached(long untilEvent) {
        int bit = bitOf(write);
        Set<Integer> nodes = new LinkedHashSet<>();
        if (bit != 0 && recording.graph().event(write.invocation().event()) != null) {
            recording.graph().dispatches().stream()
                    .dropWhile(event -> event.event() < write.invocation().event())
                    .takeWhile(event -> event.event() <= untilEvent)
                    .filter(event -> recording.cluster().isReplica(event.node()))
                    .forEach(event -> {
                        if (!nodes.contains(event.node()) && carries(event, bit)) {
                            nodes.add(event.node());
                        }
                    });
        }
        return List.copyOf(nodes);
    }

    private boolean carries(Dispatch event, int bit) {
        return event.kind() == Dispatch.Kind.MESSAGE && (recording.values().carriedBy(event.content()) & bit) != 0;
    }

    private int bitOf(LoggedOperation operation) {
        return recording.values().commands().stream()
                .filter(command -> command.id() == operation.id())
                .mapToInt(TracedValues.Command::bit)
                .findFirst()
                .orElse(0);
    }

    private String names(List<Integer> nodes) {
        List<String> names = nodes.stream()
                .limit(MAX_NAMED)
                .map(recording.formatter()::name)
                .collect(Collectors.toCollection(ArrayList::new));
        if (nodes.size() > MAX_NAMED) {
            names.add(NumberFormats.counted(nodes.size() - MAX_NAMED, "more node"));
        }
        return EventFormatter.listed(names);
    }
}
