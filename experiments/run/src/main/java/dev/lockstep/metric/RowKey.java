package dev.lockstep.metric;

import com.google.common.collect.Ordering;
import dev.lockstep.data.NameOrder;
import dev.lockstep.node.Internal;
import java.util.Comparator;
import java.util.List;

/**
 * The part of a run that a row describes.
 *
 * @param labels the value of each {@link NodeLabel} of the split
 * @param node -1 unless the run is split by node
 * @param kind empty unless it is split by kind
 */
@Internal
public record RowKey(List<String> labels, int node, String kind) {
    public static final RowKey ALL = new RowKey(List.of(), -1, "");

    public static final Comparator<RowKey> ORDER = Comparator.comparing(
                    RowKey::labels, Ordering.from(NameOrder.INSTANCE).<String>lexicographical())
            .thenComparingInt(RowKey::node)
            .thenComparing(RowKey::kind);

    /** Returns the key of the same nodes, for all kinds. */
    RowKey ofAllKinds() {
        return kind.isEmpty() ? this : new RowKey(labels, node, "");
    }
}
