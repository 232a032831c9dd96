package dev.lockstep.fault;

import dev.lockstep.host.DiskFate;
import org.jspecify.annotations.Nullable;

/** What is in the way of one node. On real threads the node and the conducting thread each read what the other has written. */
final class Hindrance {

    volatile boolean isStalled;
    volatile boolean sendsBlock;
    volatile boolean isDiskFull;

    /** What becomes of the disk of a process that has ended at a write; null if the latest one has not. */
    volatile @Nullable DiskFate ending;

    private long stalledMessages;
    private long rejectedWrites;

    synchronized void countStalledMessage() {
        stalledMessages++;
    }

    synchronized long stalledMessages() {
        return stalledMessages;
    }

    /** A write failed, or the node learned that it would. */
    synchronized void countRejectedWrite() {
        rejectedWrites++;
    }

    synchronized long rejectedWrites() {
        return rejectedWrites;
    }
}
