package dev.lockstep.scenario.syntax;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that one kind of fault has in a scenario file: those of its record, and those that {@link FaultExpansion} removes.
 *
 * @param name the key of the list entry, such as {@code crash}
 * @param type the record that the entry is bound to
 */
record FaultSyntax(String name, Class<?> type) {

    static final String NODE = "node";
    static final String NODES = "nodes";
    static final String GROUPS = "groups";
    static final String LASTS = "lasts";
    static final String AT = "at";
    static final String INJECT = "inject";
    /** The mutually exclusive fields that select nodes. */
    static final List<String> SELECTORS = Stream.of(
                    List.of(NODE, NODES), FaultTargets.REGION_FIELDS, FaultTargets.MACHINE_FIELDS)
            .flatMap(List::stream)
            .toList();

    private static final List<String> REPETITION = List.of("every", "times", "until");

    /** The fields other than {@code nodes} that hold one list of nodes. */
    static final List<String> NODE_LISTS = List.of("from", "to", "victims", "peers");

    /** The fields for which {@code lasts} is an alias. */
    static final List<String> DOWNTIMES = List.of("restartAfter", "takes", "downtime");

    /**
     * Repeats a fault. Without {@code times} or {@code until} it repeats until the run ends.
     *
     * @param every repeats the fault: the time from one start to the next. Roles are resolved again each time
     * @param times the number of occurrences, including the first. Default: until the run ends
     * @param until the time at or after which no occurrence starts
     */
    record Repetition(
            Duration every,
            @Nullable Integer times,
            @Nullable Duration until) {

        Repetition {
            if (times != null && until != null) {
                throw new IllegalArgumentException("times=" + times + " must not be set together with until");
            }
        }
    }

    /**
     * Restarts nodes one after the other. Example: {@code rollingRestart: {at: 20s, downtime: 2s, gap: 5s}}.
     *
     * @param downtime the time from the stop of a node to its restart; required
     * @param gap the time from that restart to the stop of the next node
     * @param nodes the nodes, in order; if empty, all replicas. No node restarts twice
     * @param graceful whether nodes get a {@code stop} instead of a {@code crash}
     * @param disk what each crash does to the disk, with {@code graceful: false}
     * @param healthTimeout how long each stop may wait for a healthy cluster, or null to follow a fixed schedule
     */
    record RollingRestart(
            Duration at,
            Duration downtime,
            Duration gap,
            @Default("[]") List<NodeTarget> nodes,
            @Default("true") boolean graceful,
            @Default("KEEP") DiskFate disk,
            @Nullable Duration healthTimeout) {

        RollingRestart {
            Quantities.requireNotNegative("at", at);
            Quantities.requireNotNegative("downtime", downtime);
            Quantities.requirePositive("gap", gap);
            if (graceful && disk != DiskFate.KEEP) {
                throw new IllegalArgumentException("disk=" + disk + " requires graceful: false");
            }
        }
    }

    /** Returns the syntax of every kind of fault, by name. */
    static Map<String, FaultSyntax> all() {
        Map<String, FaultSyntax> kinds = new LinkedHashMap<>();
        for (FaultType kind : FaultType.values()) {
            Class<?> type = kind == FaultType.ROLLING_RESTART ? RollingRestart.class : kind.faultClass();
            kinds.put(kind.key(), new FaultSyntax(kind.key(), type));
        }
        return kinds;
    }

    List<String> components() {
        return RecordClass.of(type).components().stream()
                .map(RecordComponent::getName)
                .toList();
    }

    /** Returns the record component for which {@code lasts} is an alias, or null. */
    @Nullable
    String downtime() {
        return components().stream().filter(DOWNTIMES::contains).findFirst().orElse(null);
    }

    /** Returns the mutually exclusive fields that select the target nodes. Empty if the fault does not target nodes. */
    List<String> selectors() {
        return components().contains(NODE) || components().contains(NODES) ? SELECTORS : List.of();
    }

    /** Returns whether the fault keeps its nodes as one list, which does not mean none if it is empty. */
    boolean takesAllByDefault() {
        return type == Fault.Overload.class || type == Trigger.class || type == LinkFault.RoundPartitions.class;
    }

    /** Returns the fields that repeat the fault. A trigger has none: its own {@code times} counts firings. */
    List<String> repetition() {
        return type == Trigger.class ? List.of() : REPETITION;
    }

    /** Returns whether the fault has targets, which {@code group} makes relative to one group. */
    boolean acceptsGroup() {
        return type != Fault.Heal.class;
    }

    List<String> fields() {
        List<String> fields = new ArrayList<>(components());
        if (downtime() != null) {
            fields.add(LASTS);
        }
        fields.addAll(selectors());
        if (acceptsGroup()) {
            fields.add(FaultTargets.GROUP);
        }
        fields.addAll(repetition());
        return fields.stream().distinct().toList();
    }
}
