package dev.lockstep.groups;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.Observer;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Routes events to one observer per group, translating node ids to local ids.
 *
 * @param <T> the type of the observers
 */
class GroupObservers<T extends Observer> implements PartitionedObserver {

    private static final int NO_NODE = -1;

    final GroupIds ids;
    final FaultProjection faults;
    /** The observers, indexed by group. */
    final List<T> parts;

    GroupObservers(GroupIds ids, List<T> parts) {
        this.ids = ids;
        this.faults = new FaultProjection(ids);
        this.parts = parts;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return parts.get(0).interests();
    }

    @Override
    public boolean isDeferrable() {
        return parts.stream().allMatch(Observer::isDeferrable);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node == NO_NODE) {
            faults.broadcast(event, (seen, group) -> parts.get(group).observe(timeNanos, node, seen));
        } else {
            parts.get(ids.groupOf(node)).observe(timeNanos, ids.within(node), event);
        }
    }

    /** An invariant that is checked separately in each group. */
    static final class OfInvariant extends GroupObservers<Invariant> implements Invariant {

        OfInvariant(GroupIds ids, List<Invariant> parts) {
            super(ids, parts);
        }

        @Override
        public String name() {
            return parts.get(0).name();
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (node != NO_NODE) {
                observe(ids.groupOf(node), timeNanos, ids.within(node), event);
                return;
            }
            faults.broadcast(event, (seen, group) -> observe(group, timeNanos, node, seen));
        }

        private void observe(int group, long timeNanos, int node, ProtocolEvent event) {
            try {
                parts.get(group).observe(timeNanos, node, event);
            } catch (InvariantViolation violation) {
                throw of(group, violation);
            }
        }

        @Override
        public void finish(long endNanos) {
            for (int group = 0; group < parts.size(); group++) {
                try {
                    parts.get(group).finish(endNanos);
                } catch (InvariantViolation violation) {
                    throw of(group, violation);
                }
            }
        }

        @Override
        public List<Undecided> undecided() {
            List<Undecided> all = new ArrayList<>();
            for (int group = 0; group < parts.size(); group++) {
                for (Undecided part : parts.get(group).undecided()) {
                    all.add(new Undecided(
                            part.check(), "group " + group + ", " + part.about(), part.operations(), part.reason()));
                }
            }
            return all;
        }

        @Override
        public @Nullable Examined examined() {
            List<Examined> each = parts.stream()
                    .map(Invariant::examined)
                    .filter(Objects::nonNull)
                    .toList();
            Examined total = each.stream().reduce(Examined::plus).orElse(null);
            long idle = each.stream().filter(part -> part.count() == 0).count();
            return total == null || idle == 0 || !total.reason().isEmpty()
                    ? total
                    : new Examined(
                            total.count(),
                            total.unit(),
                            idle + " of " + parts.size() + " groups had no " + total.unit());
        }

        /** Maps the client ids in a group's messages to those of the run, which are evenly spaced. */
        private String clientsOf(int group) {
            if (ids.one().clients() == 0) {
                return "";
            }
            return IntStream.range(ids.one().replicas(), ids.one().size())
                    .limit(2)
                    .mapToObj(client -> "its client " + client + " is client " + ids.inRun(group, client))
                    .collect(Collectors.joining(", ", " (", ids.one().clients() > 2 ? ", and so on)" : ")"));
        }

        /** Translates a group's violation to global ids, which are the ids that users see. */
        InvariantViolation of(int group, InvariantViolation violation) {
            int first = ids.inRun(group, 0);
            String detail = "in group " + group + ", whose node 0 is node " + first + " of the run" + clientsOf(group)
                    + ": " + violation.detail();
            return violation
                    .withDetail(detail)
                    .inGroup(group, node -> node < ids.one().size() ? ids.inRun(group, node) : NO_NODE);
        }
    }

    /** Concatenates the execution orders of the groups. This is valid because their key sets are disjoint. */
    static final class OfOrder extends GroupObservers<ExecutionOrder> implements ExecutionOrder {

        OfOrder(GroupIds ids, List<ExecutionOrder> parts) {
            super(ids, parts);
        }

        @Override
        public boolean isIncremental() {
            return parts.stream().allMatch(ExecutionOrder::isIncremental);
        }

        @Override
        public void retainOnly(LongPredicate isNeeded) {
            parts.forEach(part -> part.retainOnly(isNeeded));
        }

        @Override
        public void tell(Listener listener) {
            for (int i = 0; i < parts.size(); i++) {
                int group = i;
                parts.get(group).tell(new Listener() {
                    @Override
                    public void answered(long operationId) {
                        listener.answered(operationId);
                    }

                    @Override
                    public void answered(long operationId, int client, Operation operation) {
                        listener.answered(operationId, ids.inRun(group, client), operation);
                    }

                    @Override
                    public void unanswered(int client, Operation operation) {
                        listener.unanswered(ids.inRun(group, client), operation);
                    }
                });
            }
        }
    }
}
