package dev.lockstep.data;

import dev.lockstep.node.Internal;

/**
 * What a field of a built-in scenario was in earlier runtime revisions.
 *
 * @param path the field, as for {@code --set}
 * @param value its former value, as YAML
 * @param lastRevision the last revision that has this value
 */
@Internal
public record FormerValue(String path, String value, int lastRevision) {

    /** Returns whether an assignment to a path changes this field or a part of it. */
    boolean overlaps(String assigned) {
        return (path + ".").startsWith(assigned + ".") || assigned.startsWith(path + ".");
    }
}
