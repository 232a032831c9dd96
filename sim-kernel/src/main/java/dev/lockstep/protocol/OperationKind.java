package dev.lockstep.protocol;

/** The kinds of {@link KeyValueOperation}, with which a protocol declares its {@link Protocol#operations operations}. */
public enum OperationKind {
    /** Reads a key. */
    GET,
    /** Writes an existing or a new key. */
    PUT,
    /** Appends to a value. */
    APPEND,
    /** Writes a key if it has the expected value. */
    COMPARE_AND_SET,
    /** Removes a key. */
    DELETE
}
