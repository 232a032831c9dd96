package dev.lockstep.scenario.syntax;

import static dev.lockstep.scenario.syntax.FaultSyntax.GROUPS;
import static dev.lockstep.scenario.syntax.FaultSyntax.LASTS;
import static dev.lockstep.scenario.syntax.FaultSyntax.NODE;
import static dev.lockstep.scenario.syntax.FaultSyntax.NODES;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.IdRange;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Suggestions;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.HealthGatedRestart;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Partitions;
import dev.lockstep.fault.RestartTurn;
import dev.lockstep.fault.Trigger;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Expands the fault list of a scenario file into plain faults: lists and regions into their nodes, and repetitions and rolling
 * restarts into their occurrences. Runs, capsules and the shrinker see only the result. Sets of nodes remain for
 * {@link SetExpansion}.
 */
@Internal
public final class FaultExpansion {

    private static final String FAULTS = "faults";
    private static final String FROM = "from";
    static final int MAX_FAULTS = 1_000_000;

    /** A run stores each fault as a record, as an entry of the injector, as a window with its text, and as JSON. */
    static final int MIN_BYTES_PER_FAULT = 500;

    private final ClusterSetup scenario;
    private final Duration end;
    private final FaultTargets targets;
    private final Behaviours behaviours;
    private final Map<String, FaultSyntax> kinds = FaultSyntax.all();

    /** Whether this instance expands the faults that a trigger injects. */
    private final boolean isInjected;

    /** Whether a fault on zero nodes is omitted, or stays on the one node with which it was validated. */
    private final boolean omitsEmpty;

    private FaultExpansion(ClusterSetup scenario, Duration end, boolean isInjected, boolean omitsEmpty) {
        this.omitsEmpty = omitsEmpty;
        this.scenario = scenario;
        this.end = end;
        this.isInjected = isInjected;
        this.targets = new FaultTargets(scenario, isInjected);
        this.behaviours = new Behaviours(scenario.deployment().behaviours());
    }

    /** Returns the faults that a written list stands for in a run that ends at this time. An error names the position in that list. */
    public static FaultPlan expand(ClusterSetup scenario, Duration end, JsonNode written) {
        return new FaultExpansion(scenario, end, false, true).entries(FAULTS, written);
    }

    /** Rejects a fault that would begin after the end of the run. */
    public static void requireBefore(List<Fault> faults, Duration duration) {
        for (int i = 0; i < faults.size(); i++) {
            if (faults.get(i).at().compareTo(duration) >= 0) {
                throw new IllegalArgumentException("faults[" + i + "].at="
                        + DurationText.format(faults.get(i).at())
                        + " must be before the end of the run, duration=" + DurationText.format(duration) + " ("
                        + faults.get(i).text() + ")");
            }
        }
    }

    private FaultPlan entries(String path, JsonNode list) {
        List<Fault> faults = new ArrayList<>();
        long total = 0;
        for (int i = 0; i < list.size(); i++) {
            for (Fault fault : entry(path + "[" + i + "]", list.get(i)).faults()) {
                faults.add(fault);
                total += fault instanceof Trigger trigger
                        ? 1 + trigger.times() * trigger.inject().size()
                        : 1;
            }
            if (total > MAX_FAULTS) {
                throw new InvalidInputException(path + " must not yield more than " + MAX_FAULTS
                        + " faults, but its first " + (i + 1) + " entries yield " + total);
            }
            HeapLimit.require(path + " with " + total + " faults", total * MIN_BYTES_PER_FAULT);
        }
        return new FaultPlan(faults);
    }

    private FaultPlan entry(String path, JsonNode entry) {
        if (!entry.isObject() || entry.size() != 1) {
            throw new InvalidInputException(path + "=" + entry + " must be an object with exactly one of these fields: "
                    + String.join(", ", kinds.keySet()));
        }
        String name = entry.propertyNames().iterator().next();
        FaultSyntax kind = kinds.get(name);
        if (kind == null) {
            throw new InvalidInputException(path + "." + unknown(name, entry, List.copyOf(kinds.keySet())));
        }
        if (!(entry.get(name) instanceof ObjectNode fields)) {
            throw new InvalidInputException(path + "." + name + "=" + entry.get(name)
                    + " must be an object with any of these fields: " + String.join(", ", kind.fields()));
        }
        if (isInjected && !Trigger.canInject(kind.type())) {
            throw new InvalidInputException(
                    path + "." + name + " must be listed in faults: a trigger cannot inject it");
        }
        ObjectNode complete = fields.deepCopy();
        boolean injectsNothing = expandInjectedFaults(path + "." + name, kind, complete);
        EmptySelections empty = new EmptySelections(kind, complete);
        FaultPlan plan;
        try {
            empty.validate(targets);
            plan = expand(kind, complete);
        } catch (IllegalArgumentException e) {
            throw JsonTrees.errorUnder(path + "." + name, e);
        }
        validate(path, plan);
        return (injectsNothing || empty.leavesNoFault()) && omitsEmpty ? FaultPlan.NONE : plan;
    }

    /** Expands the faults of a trigger, where {@code at} is optional. Returns whether they are all on zero nodes. */
    private boolean expandInjectedFaults(String path, FaultSyntax kind, ObjectNode fields) {
        if (isInjected && !fields.hasNonNull(FaultSyntax.AT)) {
            fields.put(FaultSyntax.AT, "0s");
        }
        if (kind.type() == Trigger.class && fields.get(FaultSyntax.INJECT) instanceof ArrayNode list) {
            String listPath = path + "." + FaultSyntax.INJECT;
            FaultPlan faults = new FaultExpansion(scenario, end, true, true).entries(listPath, list);
            boolean injectsNothing = faults.size() == 0 && !list.isEmpty();
            if (injectsNothing) {
                // the trigger is validated before it is omitted, and needs a fault for that
                faults = new FaultExpansion(scenario, end, true, false).entries(listPath, list);
            }
            try {
                // check the count first, because copying too many faults takes seconds
                Trigger.requireFew(fields.path("times").asInt(1), faults.size());
            } catch (IllegalArgumentException e) {
                throw JsonTrees.errorUnder(path, e);
            }
            fields.set(FaultSyntax.INJECT, toTree(faults));
            return injectsNothing;
        }
        return false;
    }

    /**
     * Validates the faults of one entry. The whole scenario is validated later, but by then the entry's position in the
     * file is lost.
     */
    private void validate(String path, FaultPlan plan) {
        try {
            SetExpansion.validate(scenario, plan, targets.roles(), behaviours);
            plan.requireGroups(scenario.groups());
            FaultTypeNames.require(scenario.protocol(), plan.faults());
            FaultTransports.require(scenario, plan.faults());
            requireBefore(plan.faults(), end);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()).replaceFirst("^faults\\[\\d+]", path), e);
        }
    }

    private FaultPlan expand(FaultSyntax kind, ObjectNode fields) {
        List<String> known = kind.fields();
        fields.propertyNames().forEach(field -> {
            if (!known.contains(field)) {
                throw new IllegalArgumentException(unknown(field, fields, known));
            }
        });
        String downtime = kind.downtime();
        if (downtime != null) {
            renameLasts(fields, downtime);
        }
        ObjectNode repetition = JsonTrees.emptyObject();
        for (String field : kind.repetition()) {
            if (fields.hasNonNull(field)) {
                repetition.set(field, fields.get(field));
            }
        }
        fields.remove(kind.repetition());
        FaultTargets scoped = targets.within(fields.remove(FaultTargets.GROUP));
        expandSides(scoped, fields);
        if (scoped.hasGroup()) {
            defaultToGroup(kind, scoped, fields);
        }
        FaultPlan once =
                kind.selectors().isEmpty() ? FaultPlan.of(bind(kind, fields)) : onSelected(kind, scoped, fields);
        return repetition.isEmpty() ? once : repeated(kind, once, repetition);
    }

    /** Confines a link fault that names neither end, and would therefore act on all links, to the group's links. */
    private static void defaultToGroup(FaultSyntax kind, FaultTargets scoped, ObjectNode fields) {
        if (kind.components().contains(FROM)
                && fields.path(FROM).isEmpty()
                && fields.path("to").isEmpty()) {
            fields.set(FROM, toTree(scoped.everyNode()));
        } else if (kind.type() == Trigger.class && kind.selectors().stream().noneMatch(fields::hasNonNull)) {
            fields.set(
                    NODES,
                    toTree(IntStream.range(0, scoped.everyNode().size()).boxed().toList()));
        } else if (kind.type() == Fault.Overload.class
                && kind.selectors().stream().noneMatch(fields::hasNonNull)) {
            throw new IllegalArgumentException("group requires nodes or machine: count samples from all groups");
        }
    }

    /** Prepares an assignment to the downtime of a fault, which replaces that fault's {@code lasts}. */
    public static void removeOtherSpelling(ObjectNode scenario, List<String> path) {
        if (path.size() == 4
                && path.get(0).equals("faults")
                && FaultSyntax.DOWNTIMES.contains(path.get(3))
                && JsonTrees.at(scenario, path.subList(0, 3)) instanceof ObjectNode fields) {
            fields.remove(LASTS);
        }
    }

    private static void renameLasts(ObjectNode fields, String downtime) {
        if (fields.hasNonNull(LASTS)) {
            if (fields.hasNonNull(downtime)) {
                throw new IllegalArgumentException(assignment(LASTS, fields) + " must not be set together with "
                        + downtime + ", which means the same");
            }
            fields.set(downtime, fields.get(LASTS));
        }
        fields.remove(LASTS);
    }

    /** Replaces the regions at either end of a link by their replicas and clients. */
    private static void expandSides(FaultTargets scoped, ObjectNode fields) {
        for (String field : FaultSyntax.NODE_LISTS) {
            if (fields.hasNonNull(field)) {
                fields.set(field, toTree(scoped.read(field, fields.get(field), true)));
            }
        }
        if (fields.get(GROUPS) instanceof ArrayNode groups) {
            boolean hasSet = IntStream.range(0, groups.size())
                    .mapToObj(i -> scoped.read(GROUPS + "[" + i + "]", groups.get(i), true))
                    .flatMap(List::stream)
                    .anyMatch(target -> scoped.setOf(target) != null);
            for (int i = 0; i < groups.size(); i++) {
                String field = GROUPS + "[" + i + "]";
                JsonNode group = groups.get(i);
                groups.set(i, toTree(scoped.read(field, group, true)));
                // [0, 1] is more likely one group with its brackets missing than two groups
                boolean isSide = (hasSet && !group.isNumber()) || IdRange.matches(JsonNodes.text(group));
                if (!isSide && !group.isContainer() && !scoped.namesRegion(field, group)) {
                    throw new IllegalArgumentException(field + "=" + JsonNodes.text(group)
                            + " must be a list or a region"
                            + (hasSet ? ": write [" + group + "] for that node, or {count: " + group + "}" : ""));
                }
            }
        }
    }

    private FaultPlan onSelected(FaultSyntax kind, FaultTargets scoped, ObjectNode fields) {
        List<String> given =
                kind.selectors().stream().filter(fields::hasNonNull).toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException(
                    assignment(given.get(1), fields) + " must not be set together with " + given.get(0));
        }
        boolean isByMachine = MachineTargets.areShared(scenario.cluster()) && !scoped.hasGroup();
        String field = given.isEmpty() ? (isByMachine ? "machines" : NODES) : given.get(0);
        JsonNode value = given.isEmpty() ? StringNode.valueOf(FaultTargets.ALL) : fields.get(field);
        fields.remove(kind.selectors());
        if (kind.takesAllByDefault()) {
            boolean isUnlisted = given.isEmpty() && !scoped.hasGroup();
            return FaultPlan.of(bind(
                    kind, isUnlisted ? fields : fields.set(NODES, toTree(scoped.read(field, value, false)))));
        }
        boolean isolates = kind.type() == LinkFault.Isolate.class;
        List<NodeTarget> nodes = scoped.readDistinct(field, value, isolates);
        Quantities.requireNotEmpty(field, nodes);
        if (kind.type() == FaultSyntax.RollingRestart.class) {
            return rollingRestart(
                    LockstepMapper.json().bind(fields, FaultSyntax.RollingRestart.class), restartSteps(nodes));
        }
        if (given.isEmpty()) {
            throw new IllegalArgumentException(
                    "node is missing, must be a node id, a role or a list; or set region or machine");
        }
        boolean isRegion = scoped.namesRegion(field, value);
        if (isolates && (isRegion || nodes.size() > 1)) {
            return FaultPlan.of(
                    isolateTogether((LinkFault) bind(kind, fields.put(NODE, 0)), nodes, scenario.cluster(), isRegion));
        }
        return new FaultPlan(nodes.stream()
                .map(node -> bind(kind, fields.set(NODE, toTree(node))))
                .toList());
    }

    static Fault isolateTogether(LinkFault isolate, List<NodeTarget> nodes, Cluster cluster, boolean isRegion) {
        LinkFault.Partition partition = Partitions.isolating(nodes, cluster, isRegion, isolate.at());
        return new LinkFault.Partition(isolate.at(), isolate.lasts(), partition.groups(), isolate.transport());
    }

    /** Returns one target for each step, because the schedule is fixed before the seed is known. */
    private List<NodeTarget> restartSteps(List<NodeTarget> nodes) {
        List<NodeTarget> steps = new SetSelection(targets, scenario.cluster(), 0, false)
                .select(List.of(nodes)).get(0).stream().flatMap(List::stream).toList();
        for (NodeTarget node : nodes) {
            NodeSet set = targets.setOf(node);
            if (set != null && set.isSample()) {
                if (nodes.size() > 1) {
                    throw new IllegalArgumentException(
                            "nodes=" + set + " must be the only target of a rolling restart");
                }
                return set.steps(steps.size());
            }
        }
        return steps;
    }

    private FaultPlan rollingRestart(FaultSyntax.RollingRestart restart, List<NodeTarget> nodes) {
        if (isInjected && restart.healthTimeout() != null) {
            throw new IllegalArgumentException("healthTimeout=" + DurationText.format(restart.healthTimeout())
                    + " must not be set in a rolling restart that a trigger injects");
        }
        Faults.OnNodes inOrder = Faults.at(restart.at())
                .nodes(RestartTurn.numbered(nodes).stream()
                        .map(NodeTarget::toString)
                        .toArray(String[]::new));
        FaultPlan schedule = restart.graceful()
                ? inOrder.rollingRestart(restart.downtime(), restart.gap())
                : inOrder.inTurn(
                        restart.downtime().plus(restart.gap()),
                        node -> node.crash().lasting(restart.downtime()).withDisk(restart.disk()));
        Duration timeout = restart.healthTimeout();
        return timeout == null ? schedule : FaultPlan.of(HealthGatedRestart.of(schedule, restart.gap(), timeout));
    }

    private FaultPlan repeated(FaultSyntax kind, FaultPlan once, ObjectNode fields) {
        FaultSyntax.Repetition repetition = LockstepMapper.json().bind(fields, FaultSyntax.Repetition.class);
        Fault lastFault = once.faults().get(once.size() - 1);
        Duration last = lastFault.at();
        if (kind.type() == FaultSyntax.RollingRestart.class) {
            Duration round =
                    last.minus(once.faults().get(0).at()).plus(Objects.requireNonNull(FaultType.span(lastFault)));
            if (repetition.every().compareTo(round) <= 0) {
                throw new IllegalArgumentException("every=" + DurationText.format(repetition.every())
                        + " must be above " + DurationText.format(round) + ", the time that one round takes");
            }
        }
        if (last.compareTo(end) >= 0) {
            return once; // rejected by validation
        }
        Integer times = repetition.times();
        if (times == null) {
            Duration until = repetition.until();
            return once.repeatedUntil(repetition.every(), until == null || until.compareTo(end) > 0 ? end : until);
        }
        Quantities.requirePositive("every", repetition.every());
        long fitting = end.minus(last).minusNanos(1).dividedBy(repetition.every()) + 1;
        if (times > fitting) {
            throw new IllegalArgumentException("times=" + times + " must be at most " + fitting
                    + " to start before the end of the run, duration=" + DurationText.format(end));
        }
        return once.repeated(repetition.every(), times);
    }

    private static Fault bind(FaultSyntax kind, ObjectNode fields) {
        return (Fault) LockstepMapper.json().bind(fields, kind.type());
    }

    private static JsonNode toTree(Object value) {
        return LockstepMapper.json().toTree(value);
    }

    private static String unknown(String field, JsonNode owner, List<String> known) {
        return assignment(field, owner) + Suggestions.unknown(field, known).substring(field.length());
    }

    private static String assignment(String field, JsonNode owner) {
        JsonNode value = owner.get(field);
        return field + "=" + (value.isString() ? value.stringValue(null) : value.toString());
    }
}
