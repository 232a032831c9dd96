package dev.lockstep.fault;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Replaces whole lists of targets in a fault, whereas {@link Fault#aimed} replaces each target by exactly one. */
@Internal
public final class TargetLists {

    private TargetLists() {}

    /**
     * Applies {@code change} to each nonempty list of targets in a fault other than a trigger. Returns empty if the fault
     * then has nothing to act on. That must not become an empty list, which means all nodes.
     */
    public static Optional<Fault> map(Fault fault, UnaryOperator<List<NodeTarget>> change) {
        switch (fault) {
            case LinkFault.Partition partition -> {
                List<List<NodeTarget>> sides = partition.groups().stream()
                        .map(change)
                        .filter(side -> !side.isEmpty())
                        .toList();
                return sides.size() < 2
                        ? Optional.empty()
                        : Optional.of(new LinkFault.Partition(
                                partition.at(), partition.lasts(), sides, partition.transport()));
            }
            case Fault.Overload overload -> {
                return with(fault, "nodes", overload.nodes(), change);
            }
            case LinkFault.RoundPartitions rounds -> {
                return with(fault, "nodes", rounds.nodes(), change);
            }
            case NodeFault.Byzantine byzantine -> {
                return with(fault, "victims", byzantine.victims(), change);
            }
            case NodeFault.ResetConnection reset -> {
                return with(fault, "peers", reset.peers(), change);
            }
            default -> {}
        }
        Ends ends = Ends.of(fault);
        return with(fault, "from", ends.from, change).flatMap(changed -> with(changed, "to", ends.to, change));
    }

    /** Returns the lists that {@link #map} changes, in the same order. */
    public static List<List<NodeTarget>> of(Fault fault) {
        List<List<NodeTarget>> lists = new ArrayList<>();
        map(fault, list -> {
            lists.add(list);
            return list;
        });
        return lists;
    }

    private static Optional<Fault> with(
            Fault fault, String field, List<NodeTarget> list, UnaryOperator<List<NodeTarget>> change) {
        if (list.isEmpty()) {
            return Optional.of(fault);
        }
        List<NodeTarget> changed = change.apply(list);
        return changed.isEmpty()
                ? Optional.empty()
                : Optional.of((Fault) RecordCopy.with((Record) fault, field, changed));
    }

    /** The senders and receivers that a fault names, where an empty list means all nodes. */
    public record Ends(List<NodeTarget> from, List<NodeTarget> to) {

        public static Ends of(Fault fault) {
            return switch (fault) {
                case LinkFault.Degrade degrade -> new Ends(degrade.from(), degrade.to());
                case LinkFault.OneWay oneWay -> new Ends(oneWay.from(), oneWay.to());
                case LinkFault.DropMessages drop -> new Ends(drop.from(), drop.to());
                case LinkFault.DelayMessages delay -> new Ends(delay.from(), delay.to());
                default -> new Ends(List.of(), List.of());
            };
        }
    }
}
