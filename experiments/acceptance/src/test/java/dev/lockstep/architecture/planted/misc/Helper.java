package dev.lockstep.architecture.planted.misc;

/** Is in a package that the architecture does not list, and reflects on records by itself. */
public final class Helper {
    int componentCount(Record value) {
        return value.getClass().getRecordComponents().length;
    }
}
