package dev.lockstep.check;

import dev.lockstep.node.Internal;
import java.util.List;

/** A check of several properties, which a run lists under one name. */
@Internal
public interface CompositeInvariant extends Invariant {

    /** Returns the properties that it includes, among those that other options make {@link Invariant#notApplicable}. */
    List<String> optionalParts();

    /** Returns whether it is known to have no part of this name. */
    boolean omits(String property);
}
