package dev.lockstep.statemachine;

import dev.lockstep.node.Internal;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the replicas of one run have executed, kept once for all that follow the same log. The first one that comes to an
 * entry executes it; the others find what came of it, and the hash of the state behind it. A simulation of a hundred servers
 * then carries out each operation once in place of a hundred times, and nobody can tell.
 *
 * <p>It is kept in stretches of the log, each with the state before it, from which a replica that needs a state of its own
 * gets one by executing the rest. Only the latest stretches are kept. All replicas run on one thread.
 */
@Internal
public final class SharedExecution {

    private static final int LONGEST_STRETCH = 1 << 13;
    private static final int MOST_ENTRIES = 1 << 16;
    private static final int MOST_STRETCHES = 64;
    /** Where the log begins is known with the first entry. */
    private static final long UNKNOWN = -1;

    private final Supplier<? extends StateMachine> machines;
    private final int sessionCapacity;
    private final int sessionTicks;
    /** Is where the last stretch ends. */
    private final Execution front;

    private final ArrayDeque<Stretch> stretches = new ArrayDeque<>();
    private Stretch last;
    private int entries;
    /** An entry is being executed; stays so if that ended in an exception, and nobody follows any more. */
    private boolean executing;

    /**
     * Nothing is executed yet.
     *
     * @param machines makes state machines that have carried out nothing
     * @param sessionCapacity as that of a {@link ReplicatedMachine}
     * @param sessionTicks as those of a {@link ReplicatedMachine}
     */
    public SharedExecution(Supplier<? extends StateMachine> machines, int sessionCapacity, int sessionTicks) {
        this(machines, sessionCapacity, sessionTicks, null);
    }

    /** As above, for replicas that restore this state before their first entry; null if they restore none. */
    public SharedExecution(
            Supplier<? extends StateMachine> machines,
            int sessionCapacity,
            int sessionTicks,
            @Nullable ReplicatedState start) {
        this.machines = machines;
        this.sessionCapacity = sessionCapacity;
        this.sessionTicks = sessionTicks;
        this.front = newExecution();
        if (start != null) {
            front.restore(start);
        }
        this.last = new Stretch(UNKNOWN, front.snapshot());
        stretches.add(last);
    }

    Execution newExecution() {
        return new Execution(machines.get(), sessionCapacity, sessionTicks);
    }

    /** The state as it is at the end of the last stretch, for reading. */
    Execution front() {
        return front;
    }

    /** Whether this place is where the front is. */
    boolean isFront(Stretch stretch, int offset) {
        return stretch == last && offset == stretch.count && !executing;
    }

    /** Executes the next entry at the front. */
    Result execute(long index, Command command) {
        if (last.firstIndex == UNKNOWN) {
            last.firstIndex = index;
        }
        executing = true;
        Result result = front.apply(index, command);
        last.add(command, result, front.stateHash());
        executing = false;
        if (++entries > MOST_ENTRIES) {
            forgetFirst();
        }
        if (last.count == LONGEST_STRETCH) {
            keep();
        }
        return result;
    }

    /** Takes the state at the front, which a new stretch begins with. */
    ReplicatedState keep() {
        if (last.count > 0) {
            Stretch next = new Stretch(last.firstIndex + last.count, front.snapshot());
            last.next = next;
            last = next;
            stretches.add(next);
            if (stretches.size() > MOST_STRETCHES) {
                forgetFirst();
            }
        }
        return last.before;
    }

    /** The stretch in which the state before this entry has this hash, or null. */
    @Nullable
    Stretch find(long index, long stateHash) {
        for (Stretch stretch : stretches) {
            if (stretch.contains(index) && stretch.hashBefore(stretch.offset(index)) == stateHash) {
                return stretch;
            }
        }
        return null;
    }

    /** The state at a place, for a replica that goes on alone. */
    Execution stateAt(Stretch stretch, int offset) {
        Execution execution = newExecution();
        execution.restore(stretch.before);
        for (int i = 0; i < offset; i++) {
            execution.apply(stretch.firstIndex + i, stretch.commands[i]);
        }
        return execution;
    }

    /** Replicas that are still there go on alone when they come to its end. */
    private void forgetFirst() {
        if (stretches.size() > 1) {
            Stretch first = stretches.remove();
            first.next = null;
            entries -= first.count;
        }
    }

    /** A part of the log with what came of it. */
    static final class Stretch {

        private final ReplicatedState before;
        private long firstIndex;
        private Command[] commands = new Command[64];
        private Result[] results = new Result[64];
        private long[] hashes = new long[64];
        private int count;
        private @Nullable Stretch next;

        private Stretch(long firstIndex, ReplicatedState before) {
            this.firstIndex = firstIndex;
            this.before = before;
        }

        /** How many entries behind the first one this index is. */
        int offset(long index) {
            return firstIndex == UNKNOWN ? 0 : (int) (index - firstIndex);
        }

        /** Whether this index is here, or where the next entry comes. */
        boolean contains(long index) {
            return firstIndex == UNKNOWN || (index >= firstIndex && index <= firstIndex + count);
        }

        /** Whether all its entries lie before this offset. */
        boolean endsAt(int offset) {
            return offset == count;
        }

        @Nullable
        Stretch next() {
            return next;
        }

        /** What came of the entry at this offset; null if it is another one. */
        @Nullable
        Result resultOf(int offset, long index, Command command) {
            return offset == offset(index) && (commands[offset] == command || commands[offset].equals(command))
                    ? results[offset]
                    : null;
        }

        /** Hash of the state that the entry at this offset found. */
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
