package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * The few metrics that a page shows in large type.
 *
 * @param items the metrics, most important first
 */
@Internal
public record Headlines(List<Item> items) implements Block {

    public Headlines {
        items = List.copyOf(items);
    }

    /**
     * One metric.
     *
     * @param label its name in words
     * @param value its formatted value, with the unit
     * @param note what qualifies the value; may be empty
     */
    public record Item(String label, String value, String note) {}

    public Table table() {
        return Table.of(
                List.of(Column.text("metric"), Column.figures("value"), Column.text("note")),
                items.stream()
                        .map(item -> List.of(item.label(), item.value(), item.note()))
                        .toList());
    }
}
