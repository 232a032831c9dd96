package dev.lockstep.node;

/**
 * A value in a {@link Storage} cell that holds a node's application state and is written incrementally, so it occupies more space
 * than its last write. Several such values are versions that share their pages, and only the largest counts.
 */
@Internal
public interface StoredState {

    /** Returns the disk space that the whole state occupies. */
    long storedBytes();

    /** Returns the type by which a trigger matches the write of this value. */
    default String triggerType() {
        return getClass().getSimpleName();
    }
}
