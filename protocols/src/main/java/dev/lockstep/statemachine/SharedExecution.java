package dev.lockstep.statemachine;

import dev.lockstep.node.Internal;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Memoizes the execution of the log for all replicas of one run. The first replica to reach an entry executes it, and
 * the others look up its result and the resulting state hash. A simulation of a hundred servers thus executes each
 * operation once instead of a hundred times, with no observable difference.
 *
 * <p>Results are stored in segments, each starting with a checkpoint of the state. A replica that needs a private state
 * restores the checkpoint and replays the segment up to its position. Only the latest segments are retained. Not
 * thread-safe: all replicas must run on one thread.
 */
@Internal
public final class SharedExecution {

    private static final int MAX_SEGMENT_ENTRIES = 1 << 13;
    private static final int MAX_ENTRIES = 1 << 16;
    private static final int MAX_SEGMENTS = 64;
    /** The first index is unknown until the first entry is executed. */
    private static final long UNKNOWN = -1;

    private final Supplier<? extends StateMachine> machines;
    private final int sessionCapacity;
    private final int sessionTicks;
    /** The state at the end of the last segment. */
    private final Execution head;

    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private Segment last;
    private int entries;
    /**
     * Whether an entry is being executed. Stays true if the execution throws, so that no replica uses the head again.
     */
    private boolean executing;

    /**
     * Creates a shared execution.
     *
     * @param machines creates state machines in their initial state
     * @param sessionCapacity as in {@link ReplicatedMachine}
     * @param sessionTicks as in {@link ReplicatedMachine}
     * @param start what replicas restore before their first entry; null for the empty state
     */
    public SharedExecution(
            Supplier<? extends StateMachine> machines,
            int sessionCapacity,
            int sessionTicks,
            @Nullable ReplicatedState start) {
        this.machines = machines;
        this.sessionCapacity = sessionCapacity;
        this.sessionTicks = sessionTicks;
        this.head = newExecution();
        if (start != null) {
            head.restore(start);
        }
        this.last = new Segment(UNKNOWN, head.snapshot());
        segments.add(last);
    }

    Execution newExecution() {
        return new Execution(machines.get(), sessionCapacity, sessionTicks);
    }

    /** Returns the state at the end of the last segment. The caller must not modify it. */
    Execution head() {
        return head;
    }

    /** Returns whether a position is at the head of the execution. */
    boolean isHead(Segment segment, int offset) {
        return segment == last && offset == segment.count && !executing;
    }

    /** Executes the next entry at the head. */
    Result execute(long index, Command command) {
        if (last.firstIndex == UNKNOWN) {
            last.firstIndex = index;
        }
        executing = true;
        Result result = head.apply(index, command);
        last.add(command, result, head.stateHash());
        executing = false;
        if (++entries > MAX_ENTRIES) {
            dropOldestSegment();
        }
        if (last.count == MAX_SEGMENT_ENTRIES) {
            checkpoint();
        }
        return result;
    }

    /** Returns a snapshot of the head, and starts a new segment with it. */
    ReplicatedState checkpoint() {
        if (last.count > 0) {
            Segment next = new Segment(last.firstIndex + last.count, head.snapshot());
            last.next = next;
            last = next;
            segments.add(next);
            if (segments.size() > MAX_SEGMENTS) {
                dropOldestSegment();
            }
        }
        return last.before;
    }

    /** Returns the segment in which the state before {@code index} has the given hash, or null. */
    @Nullable
    Segment find(long index, long stateHash) {
        for (Segment segment : segments) {
            if (segment.contains(index) && segment.hashBefore(segment.offset(index)) == stateHash) {
                return segment;
            }
        }
        return null;
    }

    /** Reconstructs the state at a position, for a replica that continues privately. */
    Execution stateAt(Segment segment, int offset) {
        Execution execution = newExecution();
        execution.restore(segment.before);
        for (int i = 0; i < offset; i++) {
            execution.apply(segment.firstIndex + i, segment.commands[i]);
        }
        return execution;
    }

    /** Drops the oldest segment. Replicas that are still in it continue privately when they reach its end. */
    private void dropOldestSegment() {
        if (segments.size() > 1) {
            Segment first = segments.remove();
            first.next = null;
            entries -= first.count;
        }
    }

    /** A segment of the log, with the state before it and the result of each entry. */
    static final class Segment {

        private final ReplicatedState before;
        private long firstIndex;
        private Command[] commands = new Command[4];
        private Result[] results = new Result[4];
        private long[] hashes = new long[4];
        private int count;
        private @Nullable Segment next;

        private Segment(long firstIndex, ReplicatedState before) {
            this.firstIndex = firstIndex;
            this.before = before;
        }

        /** Returns the offset of a log index in this segment. */
        int offset(long index) {
            return firstIndex == UNKNOWN ? 0 : (int) (index - firstIndex);
        }

        /** Returns whether an index is in this segment or immediately follows it. */
        boolean contains(long index) {
            return firstIndex == UNKNOWN || (index >= firstIndex && index <= firstIndex + count);
        }

        /** Returns whether an offset is just past the last entry. */
        boolean endsAt(int offset) {
            return offset == count;
        }

        @Nullable
        Segment next() {
            return next;
        }

        /** Returns the result at an offset, or null if the entry there has a different index or command. */
        @SuppressWarnings("ReferenceEquality")
        @Nullable
        Result resultOf(int offset, long index, Command command) {
            return offset == offset(index) && (commands[offset] == command || commands[offset].equals(command))
                    ? results[offset]
                    : null;
        }

        /** Returns the hash of the state before the entry at an offset. */
        long hashBefore(int offset) {
            return offset == 0 ? before.hash() : hashes[offset - 1];
        }

        private void add(Command command, Result result, long hash) {
            if (count == commands.length) {
                commands = Arrays.copyOf(commands, 2 * count);
                results = Arrays.copyOf(results, 2 * count);
                hashes = Arrays.copyOf(hashes, 2 * count);
            }
            commands[count] = command;
            results[count] = result;
            hashes[count] = hash;
            count++;
        }
    }
}
