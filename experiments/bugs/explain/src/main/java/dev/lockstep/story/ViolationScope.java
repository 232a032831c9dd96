package dev.lockstep.story;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.Parts;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, terms, indexes, operations and keys that a violation involves. An event is related to the violation if it has a
 * field of the same kind with the same value.
 */
final class ViolationScope {

    private static final String INDEX = "index";
    private static final String HEIGHT = "height";
    private static final String TERM = "term";
    private static final String OPERATION = "operation";
    private static final String ITEM = "item";

    /** Keys and other strings match whatever their field is called. */
    private static final String STRING = "";

    private static final Map<String, String> KINDS = new ConcurrentHashMap<>();

    private record Subject(String kind, Object value) {}

    private final ViolationFacts facts;
    private final BitSet nodes = new BitSet();
    private final Set<Subject> subjects = new LinkedHashSet<>();

    // A block holds many entries, so heights and log indexes are different numbers. The violating event tells which is
    // meant.
    private boolean excludesHeights;
    private boolean excludesLogIndexes;

    private ViolationScope(ViolationFacts facts) {
        this.facts = facts;
        facts.nodes().forEach(nodes::set);
        facts.indexes().forEach(index -> subjects.add(new Subject(INDEX, index)));
        facts.terms().forEach(term -> subjects.add(new Subject(TERM, term)));
        facts.operations().forEach(id -> subjects.add(new Subject(OPERATION, id)));
        facts.items().forEach(id -> subjects.add(new Subject(ITEM, id)));
        facts.keys().forEach(key -> subjects.add(new Subject(STRING, key)));
    }

    /** Returns the entities that a violation names; none if it is null. */
    static ViolationScope of(@Nullable Violation violation) {
        return new ViolationScope(violation == null ? ViolationFacts.NONE : violation.facts());
    }

    /**
     * Returns the entities that a violation names. If it names no node and no value, falls back to its node and the
     * fields of the event that the invariant was observing. So does one that names only nodes, if that event has a height.
     *
     * @param events the most recent events of the failed run, oldest first
     */
    static ViolationScope of(@Nullable Violation violation, List<ObservedEvent> events) {
        ViolationScope scope = of(violation);
        ObservedEvent last = events.isEmpty() ? null : events.getLast();
        ProtocolEvent violating =
                violation != null && last != null && last.event() == violation.event() ? last.payload() : null;
        scope.excludesHeights = violating instanceof ReplicaProgress && !hasHeight(violating);
        scope.excludesLogIndexes = violating != null && hasHeight(violating);
        boolean namesEnough = !scope.subjects.isEmpty() || (!scope.nodes.isEmpty() && !scope.excludesLogIndexes);
        if (violation == null || violation.node() < 0 || namesEnough) {
            return scope;
        }
        scope.nodes.set(violation.node());
        if (violating != null) {
            scope.read(violating, scope.subjects::add);
        }
        return scope;
    }

    private static boolean hasHeight(Object value) {
        return hasField(value, HEIGHT);
    }

    private static boolean hasField(Object value, String name) {
        boolean[] isFound = {false};
        Parts.fields(value, (field, part) -> isFound[0] |= field.equals(name));
        return isFound[0];
    }

    /** Returns false for an event that counts heights if the violation counts log entries, and vice versa. */
    boolean countsLike(Object event) {
        return excludesHeights
                ? !hasHeight(event)
                : !excludesLogIndexes
                        || hasHeight(event)
                        || !(event instanceof ReplicaProgress
                                || (event instanceof ProtocolEvent && hasField(event, INDEX)));
    }

    /** Adds the operations of a conflict and their clients. */
    ViolationScope with(Conflict conflict) {
        for (LoggedOperation operation : conflict.shown()) {
            nodes.set(operation.client());
            subjects.add(new Subject(OPERATION, operation.id()));
        }
        return this;
    }

    List<Long> indexes() {
        return valuesOf(INDEX);
    }

    List<Long> operations() {
        return valuesOf(OPERATION);
    }

    private List<Long> valuesOf(String kind) {
        return subjects.stream()
                .filter(subject -> subject.kind().equals(kind))
                .map(subject -> (Long) subject.value())
                .toList();
    }

    /** Returns whether a field holds a position in a log. */
    static boolean isIndex(String field, Object value) {
        return (value instanceof Long || value instanceof Integer)
                && kindOf(field).equals(INDEX);
    }

    /** Returns the log entry that an object is about, or null. A sequence number without a term may be a client's. */
    @Nullable
    Long entryOf(Object value) {
        Map<String, Long> entries = new TreeMap<>();
        Set<String> kinds = new HashSet<>();
        Parts.fields(value, (field, part) -> {
            if (part instanceof Long || part instanceof Integer) {
                kinds.add(kindOf(field));
                if (namesEntry(field, part) && !(excludesHeights && field.equals(HEIGHT))) {
                    entries.put(field, ((Number) part).longValue());
                }
            }
        });
        entries.keySet().removeIf(field -> field.startsWith("seq") && !kinds.contains(TERM));
        return Iterables.getFirst(entries.values(), null);
    }

    /** Returns whether a field names one log entry, like {@code slot}, rather than a boundary, like {@code commitIndex}. */
    static boolean namesEntry(String field, Object value) {
        return isIndex(field, value) && wordStart(field, stemLength(field)) == 0;
    }

    ViolationFacts facts() {
        return facts;
    }

    /** Returns the time at which the violation occurred if it was detected later, otherwise {@link Long#MAX_VALUE}. */
    long latestNanos() {
        Long occurredNanos = facts.occurredNanos();
        return occurredNanos == null ? Long.MAX_VALUE : occurredNanos;
    }

    /** Returns whether the node is involved in the violation. */
    boolean names(int node) {
        return node >= 0 && nodes.get(node);
    }

    /** Returns the nodes involved in the violation. */
    BitSet nodes() {
        return (BitSet) nodes.clone();
    }

    /** Returns whether both instances select the same events. */
    boolean selectsLike(ViolationScope other) {
        return subjects.equals(other.subjects);
    }

    /** Returns how many values other than nodes the event has in common with the violation. */
    int sharedWith(ProtocolEvent event) {
        return countShared(event);
    }

    /** Returns whether a message, or a record inside it, has a value in common with the violation. */
    boolean isRelated(Message message) {
        return countShared(message) > 0;
    }

    private int countShared(Object event) {
        if (subjects.isEmpty() || !countsLike(event)) {
            return 0;
        }
        List<Subject> shared = new ArrayList<>(0);
        read(event, subject -> {
            if (subjects.contains(subject) && !shared.contains(subject)) {
                shared.add(subject);
            }
        });
        return shared.size();
    }

    private void read(Object event, Consumer<Subject> reader) {
        if (event instanceof ApplicationEvent named) {
            named.fields().forEach((field, value) -> {
                reader.accept(new Subject(STRING, value));
                Long number = Longs.tryParse(value);
                if (number != null) {
                    reader.accept(new Subject(kindOf(field), number));
                }
            });
            return;
        }
        Parts.leaves(event, (field, value) -> {
            if (value instanceof Long || value instanceof Integer) {
                reader.accept(new Subject(kindOf(field), ((Number) value).longValue()));
            } else if (value instanceof String) {
                reader.accept(new Subject(STRING, value));
            }
        });
    }

    /**
     * Classifies a field by the last word of its name: {@code commitIndex} is an index, {@code operationId} an
     * operation.
     */
    private static String kindOf(String field) {
        return KINDS.computeIfAbsent(field, ViolationScope::classify);
    }

    private static String classify(String field) {
        int end = stemLength(field);
        String word = field.substring(wordStart(field, end), end).toLowerCase(Locale.ROOT);
        return switch (word) {
            case "sequence", "seq", "slot", "instance", "position", "zxid", HEIGHT -> INDEX;
            case "op" -> field.endsWith("Number") ? INDEX : OPERATION;
            case "view", "ballot", "epoch", "incarnation", "round" -> TERM;
            case "rumor", "message" -> ITEM;
            default -> word;
        };
    }

    private static int stemLength(String field) {
        return field.endsWith("Id") || field.endsWith("Number") ? wordStart(field, field.length()) : field.length();
    }

    private static int wordStart(String field, int end) {
        int start = Math.max(0, end - 1);
        while (start > 0 && !Character.isUpperCase(field.charAt(start))) {
            start--;
        }
        return start;
    }
}
