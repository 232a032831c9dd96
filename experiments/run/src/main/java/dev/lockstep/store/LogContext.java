package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * What the failing replicas logged shortly before a failure, as kinds of lines. It tells the variants of one symptom apart.
 *
 * @param kinds the kinds in the run that found the failure; shrinking does not change them
 * @param present those that distinguish it from another variant
 * @param absent the kinds that distinguish other variants from it
 */
@Internal
public record LogContext(List<String> kinds, List<String> present, List<String> absent) {

    /** Returns whether anything distinguishes this variant. */
    public boolean isDistinguished() {
        return !present.isEmpty() || !absent.isEmpty();
    }

    /** Returns whether a failure that follows these kinds of lines is still the same variant. */
    public boolean accepts(List<String> other) {
        return other.containsAll(present) && absent.stream().noneMatch(other::contains);
    }
}
