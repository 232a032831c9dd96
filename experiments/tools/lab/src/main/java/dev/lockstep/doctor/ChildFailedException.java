package dev.lockstep.doctor;

/** Thrown when a child JVM exits before it has responded. */
public final class ChildFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final String errors;

    ChildFailedException(JvmProfile machine, int exitCode, String errors, Throwable cause) {
        super(
                "the JVM " + machine + " (" + machine.description() + ") ended with exit code " + exitCode
                        + (errors.isEmpty() ? "" : ":\n" + errors),
                cause);
        this.exitCode = exitCode;
        this.errors = errors;
    }

    /** Returns the JVM's exit code. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns the JVM's error output. */
    public String errors() {
        return errors;
    }
}
