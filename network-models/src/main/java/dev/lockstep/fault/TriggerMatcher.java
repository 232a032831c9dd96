package dev.lockstep.fault;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.TypeNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the armed triggers that fire at a trigger point, without visiting the others.
 *
 * <p>Triggers with the same condition share one counter of matches, which knows the count at which the next of them
 * fires. The counters are indexed by point, type and node or role, so a point visits only those that it matches.
 */
@LookupOnly("counters are found by key, and firings are sorted")
final class TriggerMatcher implements TriggerListener {

    private static final Comparator<Armed> ARMING_ORDER = Comparator.comparingLong(armed -> armed.order);
    private static final Comparator<Armed> FIRING_ORDER =
            Comparator.<Armed>comparingLong(armed -> armed.dueAt).thenComparing(ARMING_ORDER);

    private final TargetResolver targets;
    private final Consumer<FaultEvent.Fired> listener;
    private final Map<TriggerPoint, Point> points = new EnumMap<>(TriggerPoint.class);
    private final Map<Condition, Counter> counters = new HashMap<>();

    /** The triggers that fire at the current point. */
    private final List<Armed> due = new ArrayList<>();

    /** For each node, the sender of the last message that it has handled since it started. */
    private int[] lastSenders = new int[0];

    private long pointsReached;
    private long triggersArmed;

    /** Creates a matcher. Triggers that fire at the same point are reported in the order in which they were armed. */
    TriggerMatcher(TargetResolver targets, Consumer<FaultEvent.Fired> listener) {
        this.targets = targets;
        this.listener = listener;
    }

    /** Starts recording the types that occur at a kind of point. This must precede arming a trigger for it. */
    void watch(TriggerPoint point) {
        points.computeIfAbsent(point, unwatched -> new Point());
    }

    /** Returns the types that have occurred at a watched kind of point. */
    TypeNames types(TriggerPoint point) {
        return Objects.requireNonNull(points.get(point)).types;
    }

    /** Arms the trigger at {@code index} in the plan. */
    Armed arm(int index, Trigger trigger) {
        Armed armed = new Armed(index, trigger, counters.computeIfAbsent(Condition.of(trigger), Counter::new));
        armed.counter.add(armed);
        return armed;
    }

    @Override
    public boolean mayIntervene() {
        return true;
    }

    @Override
    public void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos) {
        if (point == TriggerPoint.RECEIVE && peer != NO_PEER && peer != node) {
            setLastSender(node, peer);
        } else if (subject instanceof NodeLifecycle.Started) {
            setLastSender(node, NO_PEER);
        }
        Point watched = points.get(point);
        if (watched == null) {
            return;
        }
        CountersByNode ofType = watched.of(type);
        if (!ofType.hasOccurred) {
            ofType.hasOccurred = true;
            watched.types.add(type, subject);
        }
        pointsReached++;
        int target = point == TriggerPoint.EMIT && node < lastSenders.length ? lastSenders[node] : peer;
        ofType.count(node, target);
        watched.anyType.count(node, target);
        if (!due.isEmpty()) {
            due.sort(ARMING_ORDER);
            for (Armed armed : due) {
                armed.fired();
                int reported = armed.counter.condition.needsPeer ? target : peer;
                listener.accept(new FaultEvent.Fired(armed.index, armed.trigger, type, node, reported));
            }
            due.clear();
        }
    }

    private void setLastSender(int node, int sender) {
        int known = lastSenders.length;
        if (node >= known) {
            lastSenders = Arrays.copyOf(lastSenders, 2 * node + 1);
            Arrays.fill(lastSenders, known, lastSenders.length, NO_PEER);
        }
        lastSenders[node] = sender;
    }

    /** A trigger that has been armed. */
    final class Armed {
        private final int index;
        private final Trigger trigger;
        private final Counter counter;
        private final long order = triggersArmed++;

        /** The values of the counter when the trigger was armed and disarmed, and at its next firing. */
        private final long armedAt;

        private long disarmedAt = Long.MAX_VALUE;
        private long dueAt;
        private int firings;

        private Armed(int index, Trigger trigger, Counter counter) {
            this.index = index;
            this.trigger = trigger;
            this.counter = counter;
            this.armedAt = counter.matches;
            this.dueAt = armedAt + trigger.nth();
        }

        /** Disarms the trigger, unless it is already disarmed. */
        void disarm() {
            if (counter.remove(this)) {
                disarmedAt = counter.matches;
            }
        }

        boolean hasMatched() {
            return Math.min(disarmedAt, counter.matches) > armedAt;
        }

        boolean hasFired() {
            return firings > 0;
        }

        private void fired() {
            if (++firings == trigger.times()) {
                disarm();
            } else {
                counter.postpone(this, trigger.nth());
            }
        }
    }

    /** Everything that decides whether a point matches a trigger. */
    private record Condition(TriggerPoint when, @Nullable String type, List<NodeTarget> nodes, boolean needsPeer) {

        static Condition of(Trigger trigger) {
            return new Condition(
                    trigger.when(),
                    trigger.type() == null ? null : TypeNames.matchedBy(trigger.type()),
                    trigger.nodes(),
                    trigger.inject().stream().anyMatch(Trigger::targetsPeer));
        }
    }

    /** Counts the matches of a condition. It is in the index only while it has an armed trigger. */
    private final class Counter {
        private final Condition condition;
        private final CountersByNode index;
        private final NavigableSet<Armed> waiting = new TreeSet<>(FIRING_ORDER);
        private long matches;

        /** The count at which the next trigger fires. */
        private long nextDueAt = Long.MAX_VALUE;

        /** The last point that matched. A node can match by its id and by several roles, but counts once. */
        private long lastPoint;

        Counter(Condition condition) {
            this.condition = condition;
            Point point = Objects.requireNonNull(points.get(condition.when));
            this.index = condition.type == null ? point.anyType : point.of(condition.type);
        }

        void add(Armed armed) {
            if (waiting.isEmpty()) {
                index.listsOf(condition.nodes).forEach(list -> list.add(this));
            }
            waiting.add(armed);
            nextDueAt = waiting.first().dueAt;
        }

        boolean remove(Armed armed) {
            boolean wasWaiting = waiting.remove(armed);
            if (wasWaiting && waiting.isEmpty()) {
                index.listsOf(condition.nodes).forEach(list -> list.remove(this));
            } else if (wasWaiting) {
                nextDueAt = waiting.first().dueAt;
            }
            return wasWaiting;
        }

        void postpone(Armed armed, int byMatches) {
            waiting.remove(armed);
            armed.dueAt += byMatches;
            waiting.add(armed);
            nextDueAt = waiting.first().dueAt;
        }

        void count(int peer) {
            if (lastPoint == pointsReached || (peer == NO_PEER && condition.needsPeer)) {
                return;
            }
            lastPoint = pointsReached;
            if (++matches == nextDueAt) {
                waiting.stream().takeWhile(armed -> armed.dueAt == matches).forEach(due::add);
            }
        }
    }

    /** The counters of one kind of point. */
    @LookupOnly("types are found by name")
    private final class Point {
        final TypeNames types = new TypeNames();
        final CountersByNode anyType = new CountersByNode();
        private final Map<String, CountersByNode> byType = new HashMap<>();

        CountersByNode of(String type) {
            CountersByNode ofType = byType.get(type);
            if (ofType == null) {
                ofType = new CountersByNode();
                byType.put(type, ofType);
            }
            return ofType;
        }
    }

    /** The counters of one kind of point and one type. */
    private final class CountersByNode {
        private final List<Counter> anyNode = new ArrayList<>();
        private final List<@Nullable List<Counter>> byId = new ArrayList<>();
        private final List<String> roleNames = new ArrayList<>();
        private final List<IntPredicate> hasRole = new ArrayList<>();
        private final List<List<Counter>> byRole = new ArrayList<>();
        boolean hasOccurred;

        void count(int node, int peer) {
            countAll(anyNode, peer);
            List<Counter> ofNode = node < byId.size() ? byId.get(node) : null;
            if (ofNode != null) {
                countAll(ofNode, peer);
            }
            for (int i = 0; i < byRole.size(); i++) {
                if (!byRole.get(i).isEmpty() && hasRole.get(i).test(node)) {
                    countAll(byRole.get(i), peer);
                }
            }
        }

        private void countAll(List<Counter> matching, int peer) {
            for (int i = 0; i < matching.size(); i++) {
                matching.get(i).count(peer);
            }
        }

        /** Returns the lists that hold the counter of a condition with these nodes. */
        List<List<Counter>> listsOf(List<NodeTarget> nodes) {
            return nodes.isEmpty()
                    ? List.of(anyNode)
                    : nodes.stream().map(this::listOf).toList();
        }

        private List<Counter> listOf(NodeTarget target) {
            String role = target.role();
            if (role != null) {
                if (!roleNames.contains(role)) {
                    roleNames.add(role);
                    hasRole.add(targets.matcher(target));
                    byRole.add(new ArrayList<>());
                }
                return byRole.get(roleNames.indexOf(role));
            }
            byId.addAll(Collections.nCopies(Math.max(0, target.id() + 1 - byId.size()), null));
            List<Counter> ofNode = byId.get(target.id());
            if (ofNode == null) {
                ofNode = new ArrayList<>();
                byId.set(target.id(), ofNode);
            }
            return ofNode;
        }
    }
}
