package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * A description list. Only its text form is aligned with spaces.
 *
 * @param items the facts, in order
 * @param alignsAll whether the text form aligns all facts after the longest label, instead of at the usual column
 */
@Internal
public record Facts(List<Fact> items, boolean alignsAll) implements Block {

    public Facts {
        items = List.copyOf(items);
    }

    public Facts(List<Fact> items) {
        this(items, false);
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
