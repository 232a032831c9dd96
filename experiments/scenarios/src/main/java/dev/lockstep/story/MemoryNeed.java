package dev.lockstep.story;

import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;

/** Refuses to keep more than memory has room for, before a run rather than in the middle of it. */
final class MemoryNeed {

    /** Bytes for an event with its message; measured with Raft and PBFT it is less. */
    private static final long BYTES_PER_EVENT = 600;

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    /** Few stories begin before that. */
    private static final long ENOUGH = 1_000_000;

    private MemoryNeed() {}

    /** How many events are kept for a story: a quarter of memory at most. */
    static int usual() {
        return (int) Math.min(ENOUGH, Runtime.getRuntime().maxMemory() / 4 / BYTES_PER_EVENT);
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
