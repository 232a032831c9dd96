package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * Small charts in a grid. Those of the same metric share their scale.
 *
 * @param title what all of them show; may be empty
 * @param panels charts or heat maps, whose titles say in what they differ
 */
@Internal
public record Multiples(String title, List<? extends Block> panels) implements Block {

    /** Copies the list. */
    public Multiples {
        panels = List.copyOf(panels);
    }
}
