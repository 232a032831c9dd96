package dev.lockstep.node;

/** A log record whose index follows from its position in {@link Storage}, so that its fields do not show it. */
@Internal
public interface IndexedRecord {

    /** Returns the index by which the protocol names this record, if it is stored at the position. */
    @Internal
    long indexAt(long position);
}
