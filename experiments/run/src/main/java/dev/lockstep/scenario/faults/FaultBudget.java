package dev.lockstep.scenario.faults;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.FaultType.NodeState;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.scenario.FaultAssumptions;
import dev.lockstep.scenario.faults.NodeSets.Victim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The limits of a fault model on faults in combination: how many nodes are down, how soon state is lost again, and how fast
 * clocks drift apart. It assumes the worst of roles and triggers: each may hit another node, at any time that it is armed.
 */
final class FaultBudget {

    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private final FaultAssumptions model;
    private final NodeSets sets;
    private final FaultPlan plan;
    private final FaultEnds ends;
    private final long catchUpNanos;
    private final double toleratedDrift;
    private final List<Span> spans = new ArrayList<>();
    private final List<NodeFault.Clock> clocks = new ArrayList<>();

    /** The time in which a fault may be active. Link faults have the state {@link NodeState#UP}. */
    private record Span(long fromNanos, long untilNanos, Victim victim, NodeState state) {

        boolean contains(long nanos) {
            // at any instant, faults begin before others end
            return fromNanos <= nanos && nanos <= untilNanos;
        }

        boolean takesDown(BitSet nodes) {
            return state != NodeState.UP && victim.candidates().intersects(nodes);
        }
    }

    /** Creates an unused budget for the faults of a plan, whose heals and restarts must all remain. */
    FaultBudget(ClusterSetup scenario, FaultAssumptions model, NodeSets sets, FaultPlan plan) {
        this.model = model;
        this.sets = sets;
        this.plan = plan;
        this.ends = new FaultEnds(plan);
        this.catchUpNanos = AllowedFaults.CATCH_UP_TIMEOUTS
                * Collections.max(ProtocolTimeouts.of(scenario.deployment())).toNanos();
        // omitting the drift of one clock can exceed the protocol's bound, if it compensated for another
        this.toleratedDrift = model.clockDrift() == null && model.nodes().isEmpty()
                ? Double.POSITIVE_INFINITY
                : ClockDrift.tolerated(scenario);
    }

    /** Charges a fault of the plan, even if it exceeds the budget. */
    void charge(Fault fault) {
        spans.addAll(spans(fault, fault));
        if (fault instanceof NodeFault.Clock clock) {
            clocks.add(clock);
        }
    }

    /**
     * Charges a fault if it fits, and returns whether it does.
     *
     * @param original the fault of the plan that it replaces, and does not outlast
     */
    boolean tryCharge(Fault fault, Fault original) {
        if (fault instanceof NodeFault.Clock clock) {
            List<NodeFault.Clock> all = new ArrayList<>(clocks);
            all.add(clock);
            return !ClockDrift.excess(all, plan, NEVER, sets.ids().all().size(), toleratedDrift)
                            .contains(clock)
                    && clocks.add(clock);
        }
        List<Span> added = spans(fault, original);
        long before = hastyLosses();
        spans.addAll(added);
        boolean fits = added.stream().allMatch(this::meetsMaxDown) && hastyLosses() <= before;
        if (!fits) {
            spans.subList(spans.size() - added.size(), spans.size()).clear();
        }
        return fits;
    }

    private List<Span> spans(Fault fault, Fault original) {
        Duration end = ends.of(original);
        long from = fault.at().toNanos();
        long until = (end == null ? NEVER : end).toNanos();
        if (FaultType.of(fault) == FaultType.ROLLING_RESTART) {
            return List.of(new Span(from, until, sets.anyReplica(), NodeState.DOWN));
        } else if (fault instanceof Trigger trigger) {
            return Collections.nCopies(trigger.times(), trigger.inject()).stream()
                    .flatMap(List::stream)
                    .flatMap(injected -> spans(injected, trigger.nodes(), from, until))
                    .toList();
        }
        return spans(fault, List.of(), from, until).toList();
    }

    private Stream<Span> spans(Fault fault, List<NodeTarget> watched, long from, long until) {
        FaultType type = FaultType.of(fault);
        if (fault instanceof NodeFault onNode && type.nodeState() != NodeState.UP) {
            return sets.victims(onNode.node(), watched).stream()
                    .map(victim -> new Span(from, until, victim, type.nodeState()));
        }
        return type.scope() == FaultType.Scope.LINKS
                ? Stream.of(new Span(from, until, sets.anyReplica(), NodeState.UP))
                : Stream.empty();
    }

    private boolean meetsMaxDown(Span added) {
        return model.maxDown().entrySet().stream().allMatch(limit -> {
            BitSet nodes = sets.named("maxDown", limit.getKey());
            return !added.takesDown(nodes) || Math.min(nodes.cardinality(), mostDown(added, nodes)) <= limit.getValue();
        });
    }

    /** Returns the largest number of the nodes that may be down at once during a span. */
    private long mostDown(Span during, BitSet nodes) {
        List<Span> rivals = spans.stream()
                .filter(span -> span.takesDown(nodes) && span.victim.mayShareGroup(during.victim))
                .filter(span -> span.contains(during.fromNanos) || during.contains(span.fromNanos))
                .toList();
        long most = 0;
        for (Span rival : rivals) {
            long nanos = Math.max(rival.fromNanos, during.fromNanos);
            List<Victim> down = rivals.stream()
                    .filter(span -> span.contains(nanos))
                    .map(Span::victim)
                    .toList();
            long known = down.stream().filter(Victim::isKnown).distinct().count();
            most = Math.max(
                    most, known + down.stream().filter(one -> !one.isKnown()).count());
        }
        return most;
    }

    /** Counts the pairs of lost states between which the first node may not have caught up. */
    private long hastyLosses() {
        long count = 0;
        for (String name : model.inMemory()) {
            BitSet nodes = sets.named("inMemory", name);
            List<Span> losses = inOrder()
                    .filter(span -> span.state == NodeState.DOWN && span.takesDown(nodes))
                    .toList();
            for (int i = 0; i < losses.size(); i++) {
                Span first = losses.get(i);
                count += losses.stream()
                        .skip(i + 1L)
                        .filter(next -> next.victim.mayShareGroup(first.victim))
                        .filter(next -> !canCatchUp(first, next))
                        .count();
            }
        }
        return count;
    }

    private boolean canCatchUp(Span first, Span next) {
        long calmNanos = first.untilNanos;
        for (Span span : inOrder().toList()) {
            if (Math.min(span.fromNanos, next.fromNanos) - calmNanos >= catchUpNanos) {
                return true;
            }
            calmNanos = Math.max(calmNanos, span.untilNanos);
        }
        return false;
    }

    private Stream<Span> inOrder() {
        return spans.stream().sorted(Comparator.comparingLong(Span::fromNanos));
    }
}
