package dev.lockstep.recording;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Converts I/O exceptions to readable messages. */
final class IoErrors {

    private IoErrors() {}

    static String of(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "access to " + e.getMessage() + " is denied";
        }
        if (e instanceof FileAlreadyExistsException) {
            return e.getMessage() + " is a file, but must be a directory";
        }
        if (e instanceof NoSuchFileException) {
            return "no such file or directory: " + e.getMessage();
        }
        return String.valueOf(e.getMessage());
    }
}
