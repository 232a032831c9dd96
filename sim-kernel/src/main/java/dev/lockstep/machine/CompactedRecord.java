package dev.lockstep.machine;

import dev.lockstep.node.Internal;

/** The first record of a log, if it stands for discarded records. It was appended with size 0, as a real disk would not write it. */
@Internal
public interface CompactedRecord {
    /** The room that its data takes on the disk. */
    long storedBytes();
}
