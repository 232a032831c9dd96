package dev.lockstep.check;

import dev.lockstep.check.History.Entry;
import dev.lockstep.check.Judgement.Open;
import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result for one part of the state. The part is linearizable if it has no contradiction and is not open.
 *
 * @param linearization an order that explains all results, including the indeterminate operations that take effect in it;
 *     empty unless the part is linearizable
 */
@Internal
public record PartJudgement<O, R>(
        Object part,
        @Nullable Contradiction<O, R> contradiction,
        @Nullable Open open,
        List<Entry<O, R>> linearization) {

    /** The text of a contradiction that presumes a complete history. */
    public static final String NEVER_WRITTEN = "it observes a value that was never written";
}
