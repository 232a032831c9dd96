package dev.lockstep.realtime;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The disks of the replicas of a run, which outlive its process. */
public interface Disks extends AutoCloseable {

    /** The disk of one replica. The thread that has the node writes. */
    interface Disk {

        /** What was written in earlier runs, in that order; asked for once, before anything is written. */
        List<DiskWrite> kept();

        /** Takes a write, which may be lost until it is synced. */
        void write(DiskWrite write);

        /** Makes all writes so far durable, and then tells so, on any thread. */
        void sync(Runnable whenDurable);
    }

    /** Whether no earlier run has written to them. */
    boolean areFresh();

    /** How many earlier runs have written to them. The clocks and operation ids of a run begin after those of all earlier ones. */
    default int earlierRuns() {
        return areFresh() ? 0 : 1;
    }

    /**
     * Opens the disk of a replica.
     *
     * @param failed is told, on any thread, when writing is no longer possible; nothing is said to be durable then
     * @throws IllegalArgumentException if what is there cannot be used
     */
    Disk open(int node, Consumer<Exception> failed);

    /** How many fsyncs were made so far, if they are counted. Any thread may ask. */
    default OptionalLong fsyncs() {
        return OptionalLong.empty();
    }

    /** Writes what is left, and leaves no thread and no file open. */
    @Override
    void close();
}
