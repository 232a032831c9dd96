package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * Paragraphs that HTML folds under one line.
 *
 * @param label the line, such as {@code 2 notes}
 * @param paragraphs plain text
 */
@Internal
public record Folded(String label, List<String> paragraphs) implements Block {
    public Folded {
        paragraphs = List.copyOf(paragraphs);
    }
}
