package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * Small multiples: a grid of small charts. Charts of the same metric share their scale.
 *
 * @param title the common caption; may be empty
 * @param panels the charts or heat maps, whose titles distinguish them
 */
@Internal
public record Multiples(String title, List<? extends Block> panels) implements Block {

    public Multiples {
        panels = List.copyOf(panels);
    }

    /** Returns the bands if all panels have the same, and otherwise none. */
    public List<Band> sharedBands() {
        List<List<Band>> distinct = panels.stream()
                .map(panel -> panel instanceof Chart chart ? chart.bands() : List.<Band>of())
                .distinct()
                .toList();
        return distinct.size() == 1 ? distinct.get(0) : List.of();
    }
}
