package dev.lockstep.library;

/** Thrown when a library on the class path is too old. The message names its version, its jar and the version needed. */
public final class OutdatedLibraryException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    OutdatedLibraryException(String message) {
        super(message);
    }
}
