package dev.lockstep.check;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The structured description of a violation. Replay, deduplication, shrinking and causal traces read these facts and
 * never the message. Invariants set them with the methods of {@link InvariantViolation}. Lists preserve their order and
 * have no duplicates.
 *
 * @param rule the violated rule of the check, or the class of the exception that the code under test threw; empty if
 *     not stated
 * @param site the code location that created the violation or exception, comparable only within one build; empty if the
 *     check named its rule, unless that concerns a logged exception
 * @param nodes the replicas and clients involved, by their ids in the run
 * @param operations the ids of the client operations involved
 * @param indexes log indexes or sequence numbers
 * @param terms terms, views, ballots or incarnations
 * @param keys keys of the store
 * @param items ids of rumors or broadcast messages
 * @param occurredNanos the time at which the property was violated, if the check could only detect this later;
 *     otherwise null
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

    /** The empty set of facts, which is also used for stored files that record none. */
    public static final ViolationFacts NONE =
            new ViolationFacts("", "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), null, null);

    /** Copies the lists, dropping duplicates and negative node ids, which denote no node. */
    public ViolationFacts {
        nodes = nodes.stream().filter(node -> node >= 0).distinct().toList();
        operations = operations.stream().distinct().toList();
        indexes = indexes.stream().distinct().toList();
        terms = terms.stream().distinct().toList();
        keys = keys.stream().distinct().toList();
        items = items.stream().distinct().toList();
    }

    /** Returns whether the check named its rule, so that the identity of the failure is the same in every build. */
    public boolean hasNamedRule() {
        return !rule.isEmpty() && site.isEmpty();
    }

    /** Returns the default values for fields that a file omits. */
    public static ViolationFacts defaults() {
        return NONE;
    }
}
