package dev.lockstep.zoo;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of our protocols with a bug.
 *
 * @param name lower case and dashes; unique in its protocol
 * @param fault what it does wrong
 * @param known where such a bug was found, or what the rule protects from
 * @param harmless why no run can tell it from the correct protocol; null if it must be found
 * @param edits what makes the bug
 */
record Mutant(
        String name, String fault, String known, @Nullable String harmless, List<Edit> edits) {

    /** Copies the list. */
    Mutant {
        edits = List.copyOf(edits);
    }

    /**
     * Another text in place of one that stands once in a class. How they are broken into lines does not matter.
     *
     * @param in the class, from the package of all protocols on, such as {@code raft/Election}
     * @param replace the text as it stands
     * @param by the text in its place
     */
    record Edit(String in, String replace, String by) {}
}
