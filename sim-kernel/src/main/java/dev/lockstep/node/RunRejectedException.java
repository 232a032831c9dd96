package dev.lockstep.node;

/** Ends a run that its own input makes impossible. It says nothing about the system under test, so commands report it as bad input. */
@Internal
public abstract class RunRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the input and what is wrong with it. */
    protected RunRejectedException(String message) {
        super(message);
    }

    /** Returns another instance to throw, because an exception cannot suppress itself when a resource closes. */
    public abstract RunRejectedException copy();
}
