package dev.lockstep.doctor;

/** A JVM ended before it had told what it was asked. */
public final class WitnessFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final String errors;

    WitnessFailedException(Machine machine, int exitCode, String errors, Throwable cause) {
        super(
                "the JVM " + machine + " (" + machine.description() + ") ended with exit code " + exitCode
                        + (errors.isEmpty() ? "" : ":\n" + errors),
                cause);
        this.exitCode = exitCode;
        this.errors = errors;
    }

    /** How the JVM ended. */
    public int exitCode() {
        return exitCode;
    }

    /** What it printed before. */
    public String errors() {
        return errors;
    }
}
