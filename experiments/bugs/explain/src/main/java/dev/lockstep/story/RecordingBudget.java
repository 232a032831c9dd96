package dev.lockstep.story;

import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;

/** The memory budget of a recording. Rejects a size that would not fit in the heap before the run starts. */
final class RecordingBudget {

    /** An upper bound on the size of an event with its message, as measured with Raft and PBFT. */
    private static final long BYTES_PER_EVENT = 600;

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    /** Few causal traces reach further back than this many events. */
    private static final long MAX_DEFAULT_EVENTS = 1_000_000;

    private RecordingBudget() {}

    /** Returns the default number of events to retain for a causal trace, using at most a quarter of the heap. */
    static int defaultCapacity() {
        return (int) Math.min(MAX_DEFAULT_EVENTS, Runtime.getRuntime().maxMemory() / 4 / BYTES_PER_EVENT);
    }

    static void require(String name, int events) {
        if (events < 1) {
            throw new InvalidInputException(name + " " + events + " must be at least 1");
        }
        long heap = Runtime.getRuntime().maxMemory();
        if (events > heap / BYTES_PER_EVENT) {
            throw new InvalidInputException(name + " " + events + " needs about "
                    + events * BYTES_PER_EVENT / BYTES_PER_MEGABYTE + " MB, but the maximum heap is "
                    + heap / BYTES_PER_MEGABYTE + " MB: use at most " + heap / BYTES_PER_EVENT + ", or "
                    + HeapLimit.remedy(events * BYTES_PER_EVENT));
        }
    }
}
