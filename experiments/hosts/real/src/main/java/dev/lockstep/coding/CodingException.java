package dev.lockstep.coding;

import dev.lockstep.node.RunRejectedException;

/** Ends a run whose protocol sends or stores an object that cannot be serialized or deserialized. */
public final class CodingException extends RunRejectedException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the object's class. */
    public CodingException(String message) {
        super(message);
    }

    @Override
    public RunRejectedException copy() {
        return new CodingException(String.valueOf(getMessage()));
    }
}
