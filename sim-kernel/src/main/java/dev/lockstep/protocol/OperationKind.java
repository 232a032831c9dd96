package dev.lockstep.protocol;

/** The kinds of {@link KeyValueOperation}, with which a protocol declares its {@link Protocol#operations operations}. */
public enum OperationKind {
    /** {@link KeyValueOperation.Get}. */
    GET,
    /** {@link KeyValueOperation.Put}, of an existing or a new key. */
    PUT,
    /** {@link KeyValueOperation.Append}. */
    APPEND,
    /** {@link KeyValueOperation.CompareAndSet}. */
    COMPARE_AND_SET,
    /** {@link KeyValueOperation.Delete}. */
    DELETE
}
