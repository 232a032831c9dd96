package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * Small pictures of the same kind beside each other, whose values have the same scale.
 *
 * @param title what all of them show
 * @param panels charts or heat maps, whose titles say in what they differ
 */
@Internal
public record Multiples(String title, List<? extends Block> panels) implements Block {

    /** Copies the list. */
    public Multiples {
        panels = List.copyOf(panels);
    }
}
