package dev.lockstep.check;

import dev.lockstep.node.LookupOnly;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Orders the operations on one part of the state, depth first: an operation may come next if it was invoked before every
 * other one that has no place yet was completed (Wing and Gong, "Testing and verifying concurrent objects", 1993). A
 * configuration, which is the set of operations that have a place together with the state that they lead to, is entered
 * once only (Lowe, "Testing for linearizability", 2017). So where no operation is under way, the search goes on from each
 * state that the history before can end in, and from each once.
 *
 * <p>Three rules keep it small. A read that may come next and whose answer is right comes next: later it could do no better.
 * An operation of which nobody knows whether it took place does so only if others find no place without it. And a
 * configuration is not entered if another one has the same state, and needed no more of those.
 */
final class LinearizationSearch<O, R, S> {

    private static final int[] NONE = {};

    private final History<O, R> history;
    private final SequentialModel<O, R, S> model;
    private final int limit;
    private final OpenOperations open;
    private final UnknownOperations<O> unknown;
    private final List<Frame<S>> frames = new ArrayList<>();
    private final Map<Configuration<S>, List<int[]>> entered;
    private long looked;
    private int furthest = -1;
    private int unexplained = -1;

    /**
     * A search.
     *
     * @param known positions of the operations that took place, in the order of their invocation
     * @param unknown positions of those that may have, in the same order
     */
    @LookupOnly("configurations that were entered before are recognised")
    LinearizationSearch(History<O, R> history, SequentialModel<O, R, S> model, int[] known, int[] unknown, int limit) {
        this.history = history;
        this.model = model;
        this.limit = limit;
        this.open = new OpenOperations(history, known);
        this.unknown = new UnknownOperations<>(history, unknown);
        this.entered = new HashMap<>();
    }

    /** What a search came to. */
    enum End {
        ORDERED,
        IMPOSSIBLE,
        GAVE_UP
    }

    End run(Object part) {
        frames.add(new Frame<>(-1, open.candidates(), model.initial(part), NONE));
        while (!open.isEmpty()) {
            if (looked > limit) {
                return End.GAVE_UP;
            }
            Frame<S> frame = frames.get(frames.size() - 1);
            Frame<S> next = next(frame);
            if (next != null) {
                frames.add(next);
                continue;
            }
            if (frames.size() > furthest) {
                furthest = frames.size();
                unexplained = open.position(open.firstToEnd(frame.candidates));
            }
            frames.remove(frames.size() - 1);
            if (frames.isEmpty()) {
                return End.IMPOSSIBLE;
            }
            open.takeBack(frame.placed);
        }
        return End.ORDERED;
    }

    /** How many configurations were looked at. */
    long looked() {
        return looked;
    }

    /** The position of the operation that ended without having found a place in the order that reached furthest. */
    int unexplained() {
        return unexplained;
    }

    /** After a successful search: positions in the history, in the order that was found. */
    int[] linearization() {
        Deque<Integer> order = new ArrayDeque<>();
        for (int i = frames.size() - 1; i > 0; i--) {
            order.push(open.position(frames.get(i).placed));
            Frame<S> before = frames.get(i - 1);
            // the two frames share the array, and arrays are compared by identity
            int way = before.used.indexOf(frames.get(i).used.get(0));
            while (way > 0) {
                Origin origin = before.origins.get(way - 1);
                way = origin.way();
                order.push(unknown.next(origin.kind(), before.used.get(way)));
            }
        }
        return order.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Gives a place to the next operation that can have one, or returns null if all were tried. */
    private @Nullable Frame<S> next(Frame<S> frame) {
        while (frame.way < frame.states.size() || reachMore(frame)) {
            S state = frame.states.get(frame.way);
            int[] used = frame.used.get(frame.way);
            int first = frame.candidate == 0 ? harmless(frame, state) : -1;
            if (first >= 0) {
                frame.skipWay();
                Frame<S> next = enter(first, state, used);
                if (next != null) {
                    return next;
                }
                continue;
            }
            while (frame.candidate < frame.candidates.length) {
                int candidate = frame.candidates[frame.candidate++];
                S after = step(state, candidate);
                Frame<S> next = after == null ? null : enter(candidate, after, used);
                if (next != null) {
                    return next;
                }
            }
            frame.candidate = 0;
            frame.way++;
        }
        return null;
    }

    private int harmless(Frame<S> frame, S state) {
        for (int candidate : frame.candidates) {
            int position = open.position(candidate);
            R result = history.result(position);
            if (result != null
                    && model.isHarmless(state, history.operation(position), result)
                    && step(state, candidate) != null) {
                return candidate;
            }
        }
        return -1;
    }

    private @Nullable S step(S state, int candidate) {
        int position = open.position(candidate);
        return model.step(state, history.operation(position), history.result(position));
    }

    private @Nullable Frame<S> enter(int operation, S state, int[] used) {
        looked++;
        open.place(operation);
        List<int[]> ways =
                entered.computeIfAbsent(new Configuration<>(open.placed(), state), unseen -> new ArrayList<>(1));
        if (UnknownOperations.addUnlessWorse(ways, used)) {
            return new Frame<>(operation, open.candidates(), state, used);
        }
        open.takeBack(operation);
        return null;
    }

    /** Lets one more of the unknown operations take place, in every way. Returns whether that leads to anything new. */
    private boolean reachMore(Frame<S> frame) {
        long beforeNanos = history.completedNanos(open.position(open.firstToEnd(frame.candidates)));
        int reached = frame.states.size();
        while (frame.states.size() == reached && frame.expanded < reached) {
            S state = frame.states.get(frame.expanded);
            int[] used = frame.used.get(frame.expanded);
            boolean isSettled = frame.settled.get(frame.expanded);
            frame.expanded++;
            for (int kind = 0; kind < unknown.kinds() && !isSettled; kind++) {
                S next = unknown.isAvailable(kind, used, beforeNanos)
                        ? model.step(state, unknown.operation(kind), null)
                        : null;
                if (next != null && frame.reach(next, UnknownOperations.with(used, kind))) {
                    frame.origins.add(new Origin(frame.expanded - 1, kind));
                    looked++;
                }
            }
        }
        return frame.states.size() > reached;
    }

    private record Configuration<S>(OpenOperations.Placed placed, S state) {}

    /** A state of a frame results from an earlier one by an unknown operation of this kind. */
    private record Origin(int way, int kind) {}

    /** One step of the order, and what may follow. */
    private static final class Frame<S> {

        private final int placed;
        private final int[] candidates;
        /** The states from which others may follow: that of the step, and those that unknown operations make of it. */
        private final List<S> states = new ArrayList<>(1);

        private final List<int[]> used = new ArrayList<>(1);
        /** For each state but the first. */
        private final List<Origin> origins = new ArrayList<>(0);
        /** Whether what follows a state is known: a read, with which all others may wait. */
        private final BitSet settled = new BitSet();

        private @Nullable Map<S, List<int[]>> ways;
        private int way;
        private int candidate;
        private int expanded;

        Frame(int placed, int[] candidates, S state, int[] used) {
            this.placed = placed;
            this.candidates = candidates;
            this.states.add(state);
            this.used.add(used);
        }

        void skipWay() {
            settled.set(way);
            way++;
        }

        @LookupOnly("states that were reached before are recognised")
        boolean reach(S state, int[] needed) {
            if (ways == null) {
                ways = new HashMap<>();
                ways.computeIfAbsent(states.get(0), unseen -> new ArrayList<>()).add(used.get(0));
            }
            if (UnknownOperations.addUnlessWorse(ways.computeIfAbsent(state, unseen -> new ArrayList<>(1)), needed)) {
                states.add(state);
                used.add(needed);
                return true;
            }
            return false;
        }
    }
}
