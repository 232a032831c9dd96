package dev.lockstep.scenario.syntax;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.FaultAssumptions;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Warns of ranges that begin at a replica and end at a client, as they do if replicas are counted from 1.
 *
 * @param texts the ranges in a scenario's file, some of which binding replaces by their ids
 */
@Internal
public record WrittenRanges(List<String> texts) {

    private static final Pattern RANGE =
            Pattern.compile("(?:.+ of )?(\\d{1,9}) *(?:\\.\\.|-) *(\\d{1,9})( of group \\d+)?");

    /** Returns the ranges in the written faults and the regional placement of the written network. */
    public static WrittenRanges in(JsonNode faults, JsonNode network) {
        List<String> all = new ArrayList<>();
        network.at("/topology/regions/placement").propertyNames().forEach(all::add);
        collect(faults, "", all);
        return new WrittenRanges(
                all.stream().filter(RANGE.asMatchPredicate()).distinct().toList());
    }

    private static void collect(JsonNode value, String outerGroup, List<String> all) {
        String group = value.hasNonNull(FaultTargets.GROUP)
                ? " of group " + JsonNodes.text(value.path(FaultTargets.GROUP))
                : outerGroup;
        if (value.isString()) {
            all.add(JsonNodes.text(value).strip() + group);
        } else if (FaultTargets.MACHINE_FIELDS.stream().noneMatch(value::hasNonNull)) {
            value.forEach(child -> collect(child, group, all));
        }
    }

    /** Returns the notes on these ranges, and on those that the scenario itself retains. */
    public List<String> notes(ClusterSetup scenario) {
        List<NodeTarget> targets = new ArrayList<>();
        scenario.faults().faults().forEach(fault -> targets.addAll(fault.targets()));
        if (scenario.network().topology() instanceof Topology.Regions regions) {
            regions.placement().keySet().forEach(id -> targets.add(NodeTarget.node(id)));
        }
        // the fields of the file may have been replaced since
        boolean namesClient = targets.stream().anyMatch(target -> !target.isRole() && target.id() >= scenario.nodes());
        List<String> all = new ArrayList<>(namesClient ? texts : List.of());
        targets.stream().filter(NodeTarget::isRole).forEach(target -> all.add(target.toString()));
        List<String> ofEachGroup = new ArrayList<>();
        FaultAssumptions model = scenario.faultModel();
        if (model != null) {
            Stream.of(model.nodes(), model.maxDown().keySet(), model.inMemory()).forEach(ofEachGroup::addAll);
            model.exits().forEach(exit -> ofEachGroup.addAll(exit.nodes()));
        }
        return Stream.concat(
                        all.stream().flatMap(text -> note(text, false, scenario)),
                        ofEachGroup.stream().flatMap(text -> note(text, true, scenario)))
                .distinct()
                .toList();
    }

    private static Stream<String> note(String text, boolean isOfEachGroup, ClusterSetup scenario) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return Stream.empty();
        }
        int groups = isOfEachGroup || range.group(3) != null ? scenario.groups() : 1;
        int replicas = scenario.nodes() / groups;
        int first = Integer.parseInt(range.group(1));
        int last = Integer.parseInt(range.group(2));
        String note = "the range " + first + ".." + last + " includes client " + replicas + "; the replicas"
                + (groups > 1 ? " of a group" : "") + " are 0.." + (replicas - 1);
        return first < replicas && last >= replicas ? Stream.of(note) : Stream.empty();
    }
}
