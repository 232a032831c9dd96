package dev.lockstep.check;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a violation is about, as data. Replay, deduplication, shrinking and causal traces read these facts and never the message.
 * Invariants state them with the methods of {@link InvariantViolation}. Lists keep their order and have no duplicates.
 *
 * @param rule which rule of the check was broken, or the class of the exception that code under test threw; empty if not stated
 * @param site where in the code the violation or exception was created, comparable within one build only; empty if the check named
 *     its rule
 * @param nodes the replicas and clients involved, by their ids in the run
 * @param operations ids of the client operations involved
 * @param indexes log indexes or sequence numbers
 * @param terms terms, views, ballots or incarnations
 * @param keys keys of the store
 * @param items ids of rumors or broadcast messages
 * @param occurredNanos when the property was broken, if the check could only detect that later; otherwise null
 * @param group the group that the indexes and terms belong to; null if the violation is not specific to one group
 */
public record ViolationFacts(
        String rule,
        String site,
        List<Integer> nodes,
        List<Long> operations,
        List<Long> indexes,
        List<Long> terms,
        List<String> keys,
        List<Long> items,
        @Nullable Long occurredNanos,
        @Nullable Integer group)
        implements Serializable {

    /** Nothing is known, as in files that were written before violations had facts. */
    public static final ViolationFacts NONE =
            new ViolationFacts("", "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), null, null);

    /** Copies the lists, without duplicates and without negative node ids, which stand for no node. */
    public ViolationFacts {
        nodes = nodes.stream().filter(node -> node >= 0).distinct().toList();
        operations = operations.stream().distinct().toList();
        indexes = indexes.stream().distinct().toList();
        terms = terms.stream().distinct().toList();
        keys = keys.stream().distinct().toList();
        items = items.stream().distinct().toList();
    }

    /** Whether the check named its rule, so that the identity of the failure is the same in every build. */
    public boolean hasNamedRule() {
        return !rule.isEmpty() && site.isEmpty();
    }

    /** The values of fields that a file omits. */
    public static ViolationFacts defaults() {
        return NONE;
    }
}
