package dev.lockstep.scenario;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.settings.ProtocolChange;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** The settings that a scenario has lost, because its protocol was changed to one that lacks them. */
@Internal
public final class DroppedSettings {

    private DroppedSettings() {}

    /** Returns a scenario of a protocol that has only the options which it gets from another scenario. It is not validated. */
    public static Scenario withOptionsOf(Scenario scenario, String protocol) {
        UserFields options = UserFields.of(scenario, Written.of(scenario).expanded())
                .withoutPreset()
                .only(List.of(FieldPaths.PROTOCOL, FieldPaths.OPTIONS))
                .apply(List.of(FieldAssignment.of(FieldPaths.PROTOCOL, protocol)));
        return new TreeBinder(options).bindThen(UnaryOperator.identity());
    }

    /** Returns the note that names them. */
    public static Optional<String> note(Scenario scenario) {
        return note(scenario.protocol(), Written.of(scenario).dropped());
    }

    static Optional<String> note(String protocol, List<String> dropped) {
        return dropped.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        protocol + " runs without these settings of another protocol: " + String.join(", ", dropped));
    }

    /** Returns the assignments that produced a scenario, without the settings that its protocol did not get. */
    public static List<String> applied(List<String> assignments, Scenario scenario) {
        List<String> dropped = Written.of(scenario).dropped();
        if (dropped.isEmpty()) {
            return assignments;
        }
        JsonNode fields = LockstepMapper.json().toTree(scenario);
        List<String> applied = new ArrayList<>();
        for (String assignment : assignments) {
            String path = String.join(".", FieldAssignment.parse(assignment).path());
            JsonNode rest = fields.at(FieldPaths.pointer(path));
            if (!FieldPaths.overlaps(path, dropped)) {
                applied.add(assignment);
            } else if (!rest.isMissingNode()) {
                applied.add(path + "=" + rest);
            }
        }
        return applied;
    }

    /** Returns whether a scenario runs without an option that one of these protocols has. */
    public static boolean leavesTo(List<String> protocols, Scenario scenario, String path) {
        return Written.of(scenario).dropped().stream()
                .filter(dropped -> FieldPaths.overlaps(path, List.of(dropped)))
                .anyMatch(dropped -> protocols.stream().anyMatch(name -> ProtocolChange.hasOption(name, dropped)));
    }
}
