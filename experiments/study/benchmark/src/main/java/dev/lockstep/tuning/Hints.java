package dev.lockstep.tuning;

import dev.lockstep.node.Internal;

/** Words a message for the way in which the user started a search. */
@Internal
@FunctionalInterface
public interface Hints {

    /** The wording of the command line. */
    Hints OPTIONS = (option, method) -> option;

    /** Returns the text for the command line or that for Java. */
    String of(String option, String method);
}
