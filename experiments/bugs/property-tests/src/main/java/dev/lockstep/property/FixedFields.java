package dev.lockstep.property;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.MeasurementWindow;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.shrink.Simplifier;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A scenario simplifier that leaves some fields fixed.
 *
 * @param assignments the fixed fields, each as {@code path=value}
 * @param free the underlying simplifier, which may change any field
 */
record FixedFields(List<String> assignments, Simplifier<Scenario> free) implements Simplifier<Scenario> {

    /** Returns the scenario with the assignments applied. */
    static Scenario in(Scenario scenario, List<String> assignments) {
        return assignments.isEmpty()
                ? scenario
                : ScenarioTree.of(scenario)
                        .with(MeasurementWindow.omittedFrom(assignments))
                        .bind();
    }

    /** Returns the assignments after those of the options that their preset sets, so that these are not generated. */
    static List<String> withPresetOptions(List<String> assignments) {
        if (!new Pins(assignments).has(Presets.PRESET)) {
            return assignments;
        }
        List<String> ofPreset =
                assignments.stream().filter(Presets::isAssignment).toList();
        ScenarioTree empty = ScenarioTree.parse("{}");
        Stream<String> options = Pins.of(empty.with(ofPreset).bind(), ofPreset).assignments().stream()
                .filter(text -> text.startsWith("options."));
        return Stream.concat(options, assignments.stream()).toList();
    }

    /** Returns the assignments after one that selects the open loop, if they set only its fields. */
    static List<String> withKindOfWorkload(List<String> assignments) {
        Pins pins = new Pins(assignments);
        return Stream.of("openLoop", "rate", "valueSize", "readShare").anyMatch(name -> pins.has("workload." + name))
                        && !pins.has("workload.closedLoop")
                        && assignments.stream().noneMatch(text -> text.startsWith("workload="))
                ? Stream.concat(Stream.of("workload={openLoop: {rate: 20}}"), assignments.stream())
                        .toList()
                : assignments;
    }

    /** Returns the assignments after one that gives each group equally many clients, if they set only the number of groups. */
    static List<String> withClientsOfGroups(List<String> assignments, int maxClients) {
        Pins pins = new Pins(assignments);
        if (!pins.has("groups") || pins.has("clients")) {
            return assignments;
        }
        List<String> ofGroups = assignments.stream()
                .filter(text -> new Pins(List.of(text)).has("groups"))
                .toList();
        int groups = Math.max(
                1,
                ScenarioTree.parse("{}").with(ofGroups).toJson().path("groups").asInt(0));
        return Stream.concat(Stream.of("clients=" + Math.max(1, maxClients / groups) * groups), assignments.stream())
                .toList();
    }

    @Override
    public List<Function<Scenario, Stream<Scenario>>> passes() {
        return assignments.isEmpty()
                ? free.passes()
                : free.passes().stream()
                        .<Function<Scenario, Stream<Scenario>>>map(
                                pass -> scenario -> pass.apply(scenario).flatMap(this::fixed))
                        .toList();
    }

    @Override
    public long[] distance(Scenario scenario) {
        return free.distance(scenario);
    }

    /** Returns whether a scenario has the fixed values. */
    boolean holdIn(Scenario scenario) {
        return fixed(scenario).anyMatch(scenario::equals);
    }

    /** Reapplies the assignments. Returns an empty stream if they make the scenario invalid. */
    private Stream<Scenario> fixed(Scenario scenario) {
        try {
            return Stream.of(in(scenario, assignments));
        } catch (InvalidInputException e) {
            return Stream.empty();
        }
    }
}
