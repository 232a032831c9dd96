package dev.lockstep.story;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.CommandText;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Digests;
import dev.lockstep.state.Parts;
import dev.lockstep.state.StateHistory;
import dev.lockstep.state.StateRecorder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The log indexes and client commands that an explanation follows: those of the violation, or the first completed write
 * of a run without one. Recognizes them in any message or state, as a set of bits.
 */
final class TracedValues implements StateRecorder.Tagger {

    /** The bit for an index of the violation. */
    static final int INDEX = 1;

    private static final Pattern COMMIT_INDEX =
            Pattern.compile("(?i)(^[\\w.]*commit(ted)?(Index|Number|Slot)?|matchIndex(\\[\\w+])?)(\\.(index|value))?$");
    private static final int MAX_COMMANDS = 4;

    /** A shorter value could occur in unrelated bytes and strings. */
    private static final int MIN_SEARCHED_LENGTH = 4;

    /**
     * A client operation.
     *
     * @param written the value that it writes, if that identifies it; otherwise empty
     */
    record Command(int bit, long id, Operation operation, ObservedEvent invocation, String written) {

        String text() {
            return OperationText.withOrigin(ContentText.of(operation), id, invocation.node());
        }
    }

    private final List<Long> indexes;
    private final ViolationScope scope;
    private final Digests digests;

    /** The digests of the blocks that the nodes of the violation have at its index. */
    private final Set<Long> blocks = new LinkedHashSet<>();

    private final List<Command> commands = new ArrayList<>();

    TracedValues(Recording recording) {
        this.indexes = recording.scope().indexes();
        this.scope = recording.scope();
        this.digests = recording.digests();
        IndexEvents atIndex = recording.indexEvents();
        atIndex.decisions().forEach(decision -> blocks.addAll(atIndex.digestsOf(decision)));
        Map<Long, ObservedEvent> invocations = new HashMap<>();
        IdentityHashMap<Object, Long> ids = new IdentityHashMap<>();
        Multiset<String> values = HashMultiset.create();
        for (ObservedEvent event : recording.graph().observed()) {
            if (event.payload() instanceof ClientEvent.Invoked invoked && recording.isInFailedGroup(event.node())) {
                invocations.put(invoked.operationId(), event);
                ids.put(invoked.operation(), invoked.operationId());
                values.add(written(invoked.operation()));
            }
        }
        for (long id : recording.violation() == null ? firstWrite(recording, invocations) : involved(recording, ids)) {
            ObservedEvent invocation = invocations.get(id);
            if (invocation != null && commands.size() < MAX_COMMANDS) {
                String written = written(operationOf(invocation));
                commands.add(new Command(
                        2 << commands.size(),
                        id,
                        operationOf(invocation),
                        invocation,
                        values.count(written) == 1 ? written : ""));
            }
        }
    }

    private static Set<Long> involved(Recording recording, IdentityHashMap<Object, Long> ids) {
        Set<Long> involved = new LinkedHashSet<>();
        recording
                .conflict()
                .ifPresent(conflict -> conflict.shown().reversed().forEach(shown -> involved.add(shown.id())));
        involved.addAll(recording.scope().operations());
        if (!involved.isEmpty() && recording.scope().indexes().size() > 1) {
            // the other indexes are only bounds, such as those of a stale read
            return involved;
        }
        for (ObservedEvent event : recording.indexEvents().all()) {
            List<Long> inEntry = new ArrayList<>();
            Parts.visit(recording.indexEvents().entryOf(event), (field, part) -> {
                Long id = part instanceof Operation ? ids.get(part) : operationId(field, part);
                return id == null || !inEntry.add(id);
            });
            // one command identifies a batch
            if (!inEntry.isEmpty() && Collections.disjoint(inEntry, involved)) {
                involved.add(inEntry.get(0));
            }
        }
        return involved;
    }

    private static Set<Long> firstWrite(Recording recording, Map<Long, ObservedEvent> invocations) {
        for (ObservedEvent event : recording.graph().observed()) {
            if (event.payload() instanceof ClientEvent.Succeeded done) {
                ObservedEvent invocation = invocations.get(done.operationId());
                if (invocation != null
                        && recording.graph().event(invocation.event()) != null
                        && !operationOf(invocation).isReadOnly()) {
                    return Collections.singleton(done.operationId());
                }
            }
        }
        return Collections.emptySet();
    }

    private static Operation operationOf(ObservedEvent invocation) {
        return ((ClientEvent.Invoked) invocation.payload()).operation();
    }

    private static String written(Operation operation) {
        Value value = operation instanceof KeyValueOperation keyed ? ConflictSearch.written(keyed) : null;
        return value == null ? "" : value.text();
    }

    private static @Nullable Long operationId(String field, Object part) {
        if (part instanceof byte[] bytes) {
            return CommandText.operationId(bytes).stream().boxed().findAny().orElse(null);
        }
        return (field.equals("operationId") || field.equals("operations")) && part instanceof Long id ? id : null;
    }

    List<Command> commands() {
        return commands;
    }

    @Override
    public List<Long> indexes() {
        return indexes;
    }

    @Override
    public int tags(String path, Object value, boolean isAtIndex) {
        int tags = tags(value);
        // a map that is keyed by node also has small integer keys
        boolean isEntry = isAtIndex
                && !(value instanceof Number)
                && !(value instanceof Boolean)
                && (tags != 0 || !(value instanceof Message));
        return isEntry ? tags | INDEX : tags;
    }

    /** Returns the bits of the traced values that a message, an event or another value contains. */
    int tags(@Nullable Object value) {
        return tags(value, List.of());
    }

    /** Like {@link #tags(Object)}, except that a vote, which only has a digest of its own, does not carry a command. */
    int carriedBy(Object message) {
        List<Object> ownDigests = new ArrayList<>();
        Parts.fields(message, (field, part) -> {
            if (Digests.isDigest(field, part)) {
                ownDigests.add(part);
            }
        });
        int tags = tags(message, ownDigests);
        return tags == INDEX && !ownDigests.isEmpty() ? 0 : tags;
    }

    private int tags(@Nullable Object value, List<Object> ignoredDigests) {
        int[] tags = {0};
        Parts.visit(value, (field, part) -> {
            Long entry = indexes.isEmpty() ? null : scope.entryOf(part);
            if ((entry != null && !indexes.contains(entry))
                    || (part instanceof Long && ignoredDigests.contains(part))) {
                // a retried command may also be at another index
                return false;
            }
            tags[0] |= entry != null || isBlock(field, part) ? INDEX : 0;
            for (Command command : commands) {
                tags[0] |= matches(command, field, part) ? command.bit() : 0;
            }
            return !(part instanceof Operation);
        });
        return tags[0];
    }

    boolean hasBlocks() {
        return !blocks.isEmpty();
    }

    /** Returns whether a part is a traced block or its digest. */
    private boolean isBlock(String field, Object part) {
        return hasBlocks()
                && (part instanceof Message message
                        ? blocks.contains(message.contentHash())
                        : Digests.isDigest(field, part) && blocks.contains(part));
    }

    /** Formats a message so that the traced values in it are not truncated. */
    String text(Object message, int maxLength) {
        return ContentText.of("", message, maxLength, digests, element -> tags(element) != 0);
    }

    /** Returns whether a write advances a node's commit index, or the match index of a follower, to or past a traced index. */
    boolean commits(StateHistory.Write write) {
        if (indexes.isEmpty() || !COMMIT_INDEX.matcher(write.variable().path()).find()) {
            return false;
        }
        Long before = Longs.tryParse(String.valueOf(write.variable().textAt(write.event() - 1)));
        Long after = Longs.tryParse(String.valueOf(write.text()));
        return before != null && after != null && indexes.stream().anyMatch(index -> before < index && index <= after);
    }

    @SuppressWarnings("ReferenceEquality") // two reads of one key are equal
    private boolean matches(Command command, String field, Object part) {
        String written = command.written();
        Long id = operationId(field, part);
        if (id != null) {
            return id == command.id();
        } else if (part instanceof Operation operation) {
            return operation == command.operation() || (!written.isEmpty() && written.equals(written(operation)));
        } else if (Digests.isDigest(field, part)) {
            return digests.commands((Long) part).stream().anyMatch(operation -> matches(command, "", operation));
        } else if (written.isEmpty()) {
            return false;
        } else if (part instanceof Value value) {
            return value.text().endsWith(written);
        } else if (part instanceof byte[] bytes) {
            return written.length() >= MIN_SEARCHED_LENGTH
                    && Bytes.indexOf(bytes, written.getBytes(StandardCharsets.UTF_8)) >= 0;
        }
        return part instanceof String text
                && (written.length() < MIN_SEARCHED_LENGTH ? text.equals(written) : text.endsWith(written));
    }
}
