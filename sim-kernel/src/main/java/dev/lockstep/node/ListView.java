package dev.lockstep.node;

import java.util.List;

/** A value that traces and the debugger show as a list of its elements, although it is not a collection. */
@Internal
public interface ListView {

    /** Returns the elements, in order. */
    List<?> toList();
}
