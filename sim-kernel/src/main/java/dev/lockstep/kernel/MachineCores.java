package dev.lockstep.kernel;

import dev.lockstep.machine.SlowedWork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The cores of one machine, and the FIFO queue of the nodes that wait for one. A node gets a core for one callback, and
 * then queues again. While nodes wait, an {@link Agenda#CORE} event is pending, so nothing polls. A callback costs
 * O(log cores).
 */
final class MachineCores {

    static final int NO_NODE = -1;

    /** The link of a node that is in no queue. */
    static final int NOT_QUEUED = -2;

    /** The time at which each core becomes free, as a binary min-heap. */
    private final long[] freeAtNanos;

    /** The successor of each waiter in its machine's queue. All machines share the array. */
    private final int[] links;

    /** For each core that runs a slowed callback: that callback, and the boots that follow it. */
    private final List<ArrayDeque<Turn>> slowed = new ArrayList<>();

    /** A waiter is a node, followed by the number of its thread in this many bits. */
    private final int threadBits;

    private int first = NO_NODE;
    private int last = NO_NODE;
    private boolean isEventPending;

    private record Turn(int node, SlowedWork work) {}

    MachineCores(int cores, int[] links, int threads) {
        this.threadBits = bitsFor(threads);
        this.freeAtNanos = new long[cores];
        this.links = links;
    }

    /** Returns the links for nodes that are in no queue. */
    static int[] newLinks(int nodes, int threads) {
        int[] links = new int[nodes << bitsFor(threads)];
        Arrays.fill(links, NOT_QUEUED);
        return links;
    }

    private static int bitsFor(int threads) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(threads - 1);
    }

    int nodeOf(int waiter) {
        return waiter >> threadBits;
    }

    int threadOf(int waiter) {
        return waiter & ((1 << threadBits) - 1);
    }

    /** Returns whether a core is free and no node waits for it. */
    boolean isAvailable(long nowNanos) {
        return first == NO_NODE && freeAtNanos[0] <= nowNanos;
    }

    /** Queues a thread. One that crashed or paused while it waited may still be queued, and keeps its position. */
    void enqueue(int node, int thread, Agenda agenda, long nowNanos) {
        int waiter = node << threadBits | thread;
        if (links[waiter] == NOT_QUEUED) {
            links[waiter] = NO_NODE;
            if (first == NO_NODE) {
                first = waiter;
            } else {
                links[last] = waiter;
            }
            last = waiter;
        }
        if (!isEventPending) {
            scheduleEvent(agenda, nowNanos);
        }
    }

    /** Removes and returns the first waiter, or returns {@link #NO_NODE} if none waits or no core is free. */
    int poll(long nowNanos) {
        int waiter = first;
        if (waiter == NO_NODE || freeAtNanos[0] > nowNanos) {
            return NO_NODE;
        }
        first = links[waiter];
        links[waiter] = NOT_QUEUED;
        return waiter;
    }

    /** Ends the handling of an {@link Agenda#CORE} event, and schedules the next if nodes still wait. */
    void eventHandled(Agenda agenda, long nowNanos) {
        isEventPending = false;
        if (first != NO_NODE) {
            scheduleEvent(agenda, nowNanos);
        }
    }

    /**
     * Occupies the core that is free first, and returns the wait for it in nanoseconds. Only a boot can have a wait,
     * because it is the only callback that does not queue beforehand. The wait for a slowed core is not yet known, so
     * it delays the callbacks after the boot instead.
     *
     * @param factor the slowdown that {@code cpuNanos} includes, and that {@link #reschedule} may lower
     */
    long occupy(int node, long nowNanos, long cpuNanos, double factor) {
        if (cpuNanos == 0) {
            return 0;
        }
        long startNanos = Math.max(nowNanos, freeAtNanos[0]);
        long endNanos = Math.addExact(startNanos, cpuNanos);
        boolean followsSlowed = (factor > 1 || !slowed.isEmpty())
                && record(new Turn(node, new SlowedWork(startNanos, endNanos, factor)), factor > 1, nowNanos);
        int at = 0;
        for (int child = 1; child < freeAtNanos.length; child = 2 * at + 1) {
            if (child + 1 < freeAtNanos.length && freeAtNanos[child + 1] < freeAtNanos[child]) {
                child++;
            }
            if (freeAtNanos[child] >= endNanos) {
                break;
            }
            freeAtNanos[at] = freeAtNanos[child];
            at = child;
        }
        freeAtNanos[at] = endNanos;
        return followsSlowed ? 0 : startNanos - nowNanos;
    }

    /** Records a turn that may move, and returns whether it follows another such turn. */
    private boolean record(Turn turn, boolean isSlowed, long nowNanos) {
        slowed.removeIf(core -> endOf(core) <= nowNanos);
        for (ArrayDeque<Turn> core : slowed) {
            if (endOf(core) == turn.work.startNanos()) {
                core.add(turn);
                return true;
            }
        }
        if (isSlowed) {
            slowed.add(new ArrayDeque<>(List.of(turn)));
        }
        return false;
    }

    private static long endOf(ArrayDeque<Turn> core) {
        return core.getLast().work.endNanos();
    }

    /** Frees the cores that a node occupies earlier, if its factor has dropped. */
    void reschedule(int node, double factor, Agenda agenda, long nowNanos) {
        long firstFreeNanos = freeAtNanos[0];
        slowed.removeIf(core -> endOf(core) <= nowNanos);
        for (ArrayDeque<Turn> core : slowed) {
            // a sorted array is a heap
            Arrays.sort(freeAtNanos);
            int at = Arrays.binarySearch(freeAtNanos, endOf(core));
            freeAtNanos[at] = core.getFirst().work.startNanos();
            for (Turn turn : core) {
                turn.work.reschedule(nowNanos, freeAtNanos[at], turn.node == node ? factor : Double.POSITIVE_INFINITY);
                freeAtNanos[at] = turn.work.endNanos();
            }
        }
        Arrays.sort(freeAtNanos);
        if (first != NO_NODE && freeAtNanos[0] < firstFreeNanos) {
            scheduleEvent(agenda, nowNanos);
        }
    }

    private void scheduleEvent(Agenda agenda, long nowNanos) {
        isEventPending = true;
        agenda.add(Math.max(nowNanos, freeAtNanos[0]), Agenda.CORE, nodeOf(first));
    }
}
