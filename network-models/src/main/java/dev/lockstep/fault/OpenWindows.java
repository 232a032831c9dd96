package dev.lockstep.fault;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The windows that are open, in the order in which they were opened. What is done to one node looks at its own only. */
final class OpenWindows {

    private final Set<ActiveFault> all = new LinkedHashSet<>();
    private final Map<Integer, Set<ActiveFault>> byNode = new TreeMap<>();

    void add(ActiveFault window) {
        all.add(window);
        for (NodeTarget target : nodes(window.fault())) {
            byNode.computeIfAbsent(target.id(), node -> new LinkedHashSet<>()).add(window);
        }
    }

    /** Takes a window out, and returns whether it was there. */
    boolean remove(ActiveFault window) {
        for (NodeTarget target : nodes(window.fault())) {
            byNode.getOrDefault(target.id(), Collections.emptySet()).remove(window);
        }
        return all.remove(window);
    }

    boolean contains(ActiveFault window) {
        return all.contains(window);
    }

    /** Whether a node has a fault of this kind. */
    boolean has(int node, Class<? extends Fault> kind) {
        return first(node, window -> kind.isInstance(window.fault())).isPresent();
    }

    /** The open faults of one kind that a node has. */
    <F extends Fault> List<F> faults(int node, Class<F> kind) {
        return of(node).stream()
                .map(ActiveFault::fault)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** The oldest window of a node that matches. */
    Optional<ActiveFault> first(int node, Predicate<ActiveFault> matches) {
        return byNode.getOrDefault(node, Collections.emptySet()).stream()
                .filter(matches)
                .findFirst();
    }

    int size() {
        return all.size();
    }

    /** A copy of all of them. */
    List<ActiveFault> all() {
        return List.copyOf(all);
    }

    /** A copy of those of faults of a node. */
    List<ActiveFault> of(int node) {
        return List.copyOf(byNode.getOrDefault(node, Collections.emptySet()));
    }

    private static List<NodeTarget> nodes(Fault fault) {
        return FaultType.of(fault).scope() == FaultType.Scope.LINKS ? List.of() : FaultType.subjects(fault);
    }
}
