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
 * A depth-first search for a linearization of the operations on one part of the state. An operation may come next if it
 * was invoked before every other remaining operation completed (Wing and Gong, "Testing and verifying concurrent
 * objects", 1993). A configuration is the set of linearized operations together with the resulting state, and each is
 * visited only once (Lowe, "Testing for linearizability", 2017). At a quiescent point, the search therefore continues
 * once from each state that the preceding history can produce.
 *
 * <p>Three rules prune the search. A read that may come next and whose result matches is linearized immediately, since
 * delaying it cannot help. An indeterminate operation takes effect only if the search is stuck without it. A
 * configuration is skipped if it was already reached with a subset of the indeterminate operations.
 */
final class LinearizationSearch<O, R, S> {

    private static final int[] NONE = {};

    /** Pruning compares the paths to a state, which takes quadratic time. This many comparisons count as one step. */
    private static final int COMPARISONS_PER_STEP = 300;

    private final History<O, R> history;
    private final SequentialModel<O, R, S> model;
    private final int limit;
    private final RemainingOperations remaining;
    private final IndeterminateOperations<O> unknown;
    private final List<Frame<S>> frames = new ArrayList<>();
    private final Map<Configuration<S>, List<int[]>> visited;
    private long explored;
    private long comparisons;
    private int furthest = -1;
    private int unexplained = -1;

    /**
     * Creates a search.
     *
     * @param known the positions of the successful operations, in invocation order
     * @param unknown the positions of the indeterminate operations, in invocation order
     */
    @LookupOnly("configurations that were entered before are recognised")
    LinearizationSearch(History<O, R> history, SequentialModel<O, R, S> model, int[] known, int[] unknown, int limit) {
        this.history = history;
        this.model = model;
        this.limit = limit;
        this.remaining = new RemainingOperations(history, known);
        this.unknown = new IndeterminateOperations<>(history, unknown);
        this.visited = new HashMap<>();
    }

    /** The outcome of a search. */
    enum SearchResult {
        ORDERED,
        IMPOSSIBLE,
        GAVE_UP
    }

    SearchResult run(Object part) {
        frames.add(new Frame<>(-1, remaining.candidates(new int[0]), model.initial(part), NONE));
        while (!remaining.isEmpty()) {
            if (explored() > limit) {
                return SearchResult.GAVE_UP;
            }
            Frame<S> frame = frames.getLast();
            Frame<S> next = next(frame);
            if (next != null) {
                frames.add(next);
                continue;
            }
            if (frame.hasChoices()) {
                return SearchResult.GAVE_UP;
            }
            if (frames.size() > furthest) {
                furthest = frames.size();
                unexplained = remaining.position(remaining.firstToComplete(frame.candidates));
            }
            frames.removeLast();
            if (frames.isEmpty()) {
                return SearchResult.IMPOSSIBLE;
            }
            remaining.reinsert(frame.placed);
        }
        return SearchResult.ORDERED;
    }

    /** Returns the number of configurations explored, or the equivalent of the comparisons if that is greater. */
    long explored() {
        return Math.max(explored, comparisons / COMPARISONS_PER_STEP);
    }

    /**
     * Returns the position of the earliest-completing operation that the longest partial linearization could not
     * include.
     */
    int unexplained() {
        return unexplained;
    }

    /** Returns the history positions in linearization order. Valid after a successful search. */
    int[] linearization() {
        Deque<Integer> order = new ArrayDeque<>();
        for (int i = frames.size() - 1; i > 0; i--) {
            order.push(remaining.position(frames.get(i).placed));
            Frame<S> before = frames.get(i - 1);
            // the two frames share the array, and arrays are compared by identity
            int pathIndex = before.used.indexOf(frames.get(i).used.get(0));
            while (pathIndex > 0) {
                Origin origin = before.origins.get(pathIndex - 1);
                pathIndex = origin.pathIndex();
                order.push(unknown.next(origin.kind(), before.used.get(pathIndex)));
            }
        }
        return order.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Linearizes the next viable candidate and returns its frame, or null if all were tried or the limit is reached. */
    private @Nullable Frame<S> next(Frame<S> frame) {
        while (frame.pathIndex < frame.states.size() || expand(frame)) {
            // one frame can have a state for every subset of the indeterminate operations
            if (explored() > limit) {
                return null;
            }
            S state = frame.states.get(frame.pathIndex);
            int[] used = frame.used.get(frame.pathIndex);
            int first = frame.candidate == 0 ? harmless(frame, state) : -1;
            if (first >= 0) {
                frame.skipPath();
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
            frame.pathIndex++;
        }
        return null;
    }

    private int harmless(Frame<S> frame, S state) {
        for (int candidate : frame.candidates) {
            int position = remaining.position(candidate);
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
        int position = remaining.position(candidate);
        return model.step(state, history.operation(position), history.result(position));
    }

    private @Nullable Frame<S> enter(int operation, S state, int[] used) {
        explored++;
        remaining.place(operation);
        List<int[]> paths =
                visited.computeIfAbsent(new Configuration<>(remaining.placed(), state), unseen -> new ArrayList<>(1));
        if (addUnlessDominated(paths, used)) {
            int[] earlier = frames.getLast().candidates;
            return new Frame<>(operation, remaining.candidates(earlier), state, used);
        }
        remaining.reinsert(operation);
        return null;
    }

    /**
     * Extends the frame's states by one indeterminate operation of each available kind. Returns whether a new state was
     * reached.
     */
    private boolean expand(Frame<S> frame) {
        long beforeNanos = history.completedNanos(remaining.position(remaining.firstToComplete(frame.candidates)));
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
                if (next != null && reach(frame, next, IndeterminateOperations.with(used, kind))) {
                    frame.origins.add(new Origin(frame.expanded - 1, kind));
                    explored++;
                }
            }
        }
        return frame.states.size() > reached;
    }

    private boolean reach(Frame<S> frame, S state, int[] used) {
        if (!addUnlessDominated(frame.pathsTo(state), used)) {
            return false;
        }
        frame.states.add(state);
        frame.used.add(used);
        return true;
    }

    private boolean addUnlessDominated(List<int[]> paths, int[] used) {
        comparisons += paths.size();
        return IndeterminateOperations.addUnlessDominated(paths, used);
    }

    private record Configuration<S>(RemainingOperations.Placed placed, S state) {}

    /**
     * The derivation of a frame's state: the index of an earlier state, and the kind of indeterminate operation applied
     * to it.
     */
    private record Origin(int pathIndex, int kind) {}

    /** One step of the partial linearization, and the choices that remain after it. */
    private static final class Frame<S> {

        private final int placed;
        private final int[] candidates;
        /**
         * The states to continue from: the state after this step, and those that indeterminate operations derive from
         * it.
         */
        private final List<S> states = new ArrayList<>(1);

        private final List<int[]> used = new ArrayList<>(1);
        /** The origin of each state except the first. */
        private final List<Origin> origins = new ArrayList<>(0);
        /** The states whose next operation is forced, because a matching read can go first. They need no expansion. */
        private final BitSet settled = new BitSet();

        private @Nullable Map<S, List<int[]>> paths;
        private int pathIndex;
        private int candidate;
        private int expanded;

        Frame(int placed, int[] candidates, S state, int[] used) {
            this.placed = placed;
            this.candidates = candidates;
            this.states.add(state);
            this.used.add(used);
        }

        boolean hasChoices() {
            return pathIndex < states.size();
        }

        void skipPath() {
            settled.set(pathIndex);
            pathIndex++;
        }

        @LookupOnly("states that were reached before are recognised")
        List<int[]> pathsTo(S state) {
            if (paths == null) {
                paths = new HashMap<>();
                paths.computeIfAbsent(states.get(0), unseen -> new ArrayList<>())
                        .add(used.get(0));
            }
            return paths.computeIfAbsent(state, unseen -> new ArrayList<>(1));
        }
    }
}
