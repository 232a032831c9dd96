package dev.lockstep.sweep;

import java.util.List;

/** Thrown when sweep parameters are invalid. The message has one line per error. */
public final class InvalidSweepException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Never empty. */
    private final transient List<String> problems;

    /**
     * Creates an exception from one or more error messages. Each is a line that names the parameter, its value and the
     * allowed values.
     */
    public InvalidSweepException(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    /** Returns the error messages, one line each. */
    public List<String> problems() {
        return problems;
    }
}
