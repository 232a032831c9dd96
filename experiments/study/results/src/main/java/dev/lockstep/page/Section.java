package dev.lockstep.page;

import java.util.List;

/**
 * A section of a page.
 *
 * @param heading the heading
 * @param blocks the content, in order
 */
public record Section(String heading, List<Block> blocks) {

    public Section {
        blocks = List.copyOf(blocks);
    }

    /** Returns a section with the given blocks. */
    public static Section of(String heading, Block... blocks) {
        return new Section(heading, List.of(blocks));
    }
}
