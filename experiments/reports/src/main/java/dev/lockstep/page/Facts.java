package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * A description list. Only its text form is aligned with spaces.
 *
 * @param items the facts, in order
 */
@Internal
public record Facts(List<Fact> items) implements Block {

    public Facts {
        items = List.copyOf(items);
    }

    /** Returns a list of the given facts. */
    public static Facts of(Fact... items) {
        return new Facts(List.of(items));
    }

    /** Returns a list of statements without labels. */
    public static Facts unlabelled(List<String> texts) {
        return new Facts(texts.stream().map(text -> new Fact("", text)).toList());
    }
}
