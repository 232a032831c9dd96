package dev.lockstep.fault;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.network.LinkTransport;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.TypeNames;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formatting helpers for fault descriptions. */
final class FaultText {

    static final String MESSAGES_FLOW = "message delivery returns to normal";

    private FaultText() {}

    static String at(Fault fault) {
        return " at " + DurationText.format(fault.at());
    }

    /** Formats any transport, the start time and the duration for a plan listing. */
    static String window(Fault fault) {
        Duration window = fault.window();
        return transport(fault) + at(fault) + (window == null ? "" : " for " + DurationText.format(window));
    }

    /** Formats any transport and the duration for use in a sentence. */
    static String lasting(Fault fault) {
        Duration window = fault.window();
        return transport(fault) + (window == null || window.isZero() ? "" : " for " + DurationText.format(window));
    }

    private static String transport(Fault fault) {
        LinkTransport transport = fault instanceof LinkFault link ? link.transport() : null;
        return transport == null ? "" : " (" + only(transport) + ")";
    }

    static String only(LinkTransport transport) {
        return transport == LinkTransport.DATAGRAM ? "only datagrams" : "only streams";
    }

    /** Returns a copy for display in which names replace the ids, if the cluster has kinds. It cannot be injected. */
    static Fault named(Fault fault, Cluster cluster) {
        return cluster.kinds().isEmpty()
                ? fault
                : fault.aimed(target -> target.isRole() ? target : NodeTarget.role(cluster.nameOf(target.id())));
    }

    /** Formats a node for use in a sentence. */
    static String subject(NodeTarget target, Cluster cluster) {
        if (!target.isRole()) {
            return cluster.nameOf(target.id());
        }
        return MachineTargets.isUnresolved(target) ? "the " + target : name(target);
    }

    static String subjectList(List<NodeTarget> targets, Cluster cluster) {
        if (targets.size() == 1) {
            return subject(targets.get(0), cluster);
        }
        if (!cluster.kinds().isEmpty()
                || targets.stream().anyMatch(target -> MachineTargets.isMachine(target) || isClient(target, cluster))) {
            return NodeLists.abridged(targets, targets.size(), target -> subject(target, cluster));
        }
        return "nodes "
                + NodeLists.abridged(
                        NodeLists.withRanges(targets),
                        targets.size(),
                        target -> target.isRole() && !NodeSet.isNumeric(target)
                                ? subject(target, cluster)
                                : target.toString());
    }

    private static boolean isClient(NodeTarget target, Cluster cluster) {
        return !target.isRole() && cluster.isClient(target.id());
    }

    static String names(List<NodeTarget> targets) {
        return targets.size() == 1 ? name(targets.get(0)) : NodeLists.text(targets);
    }

    static String name(NodeTarget target) {
        return target.isRole() ? target.toString() : "node " + target;
    }

    static @Nullable String delay(DurationDistribution delay) {
        if (delay.equals(DurationDistribution.ZERO)) {
            return null;
        }
        return LockstepMapper.json()
                .write(delay)
                .replace("\"", "")
                .replace(":", ": ")
                .replace(",", ", ");
    }

    static void requireType(String type) {
        if (type.isBlank()) {
            throw new IllegalArgumentException("type=\"" + type + "\" must be the name of a type");
        }
    }

    /**
     * Extends the reason why a fault had no effect with the types seen in the run, if {@code type} is not among them.
     */
    static String withUnknownType(String reason, String type, TypeNames types) {
        String name = TypeNames.matchedBy(type);
        List<String> known = types.hasOccurred(name) ? List.of() : List.copyOf(types.known());
        if (known.isEmpty() || known.contains(name)) {
            return reason;
        }
        return reason + "; no " + name + " occurred in this run"
                + Suggestions.closest(name, known)
                        .map(one -> ", did you mean " + one + "?")
                        .orElse("")
                + " (other types: " + String.join(", ", known) + ")";
    }

    static String number(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    /** The non-default settings of a fault, formatted after a colon; empty if there are none. */
    static final class Details {

        private final List<String> parts = new ArrayList<>();

        Details add(String name, double value, double neutral) {
            return add(name, value == neutral ? null : number(value));
        }

        Details add(String name, @Nullable String value) {
            if (value != null) {
                parts.add(name + value);
            }
            return this;
        }

        @Override
        public String toString() {
            return parts.isEmpty() ? "" : ": " + String.join(", ", parts);
        }
    }
}
