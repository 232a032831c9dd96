package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultRate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One combination of parameter values, and the resulting scenario.
 *
 * @param index the zero-based position in the grid; the last axis varies fastest
 * @param parameters the assigned values by path, in axis order
 * @param scenario the scenario with the parameters applied
 * @param scenarioHash the SHA-256 hash of the fully resolved scenario as JSON, as 64 hexadecimal digits
 */
public record Cell(int index, Map<String, String> parameters, Scenario scenario, String scenarioHash) {

    public Cell {
        parameters = ImmutableMap.copyOf(parameters);
    }

    /** Creates a cell from a scenario to which the parameters have already been applied. */
    public static Cell of(int index, Map<String, String> parameters, Scenario scenario) {
        return new Cell(index, parameters, scenario, hash(LockstepMapper.json().write(scenario)));
    }

    /** Creates a cell that is run by an experiment. The hash also covers the experiment's parameters. */
    static Cell of(int index, Map<String, String> parameters, Scenario scenario, Record experimentParameters) {
        LockstepMapper json = LockstepMapper.json();
        return new Cell(index, parameters, scenario, hash(json.write(scenario) + json.write(experimentParameters)));
    }

    private static String hash(String json) {
        return Hashing.sha256().hashString(json, StandardCharsets.UTF_8).toString();
    }

    /** Returns a copy with a different index. */
    Cell at(int newIndex) {
        return new Cell(newIndex, parameters, scenario, scenarioHash);
    }

    /** Returns the parameters in {@code --set} syntax, in axis order. */
    public List<String> assignments() {
        return assignments(parameters);
    }

    /** Returns the assignments with which the base scenario gives this cell outside its sweep, including a shared load. */
    @Internal
    public List<String> standaloneAssignments() {
        List<String> all = assignments(parameters);
        all.addAll(DefaultRate.sharedAssignments(scenario));
        return all;
    }

    static List<String> assignments(Map<String, String> parameters) {
        List<String> assignments = new ArrayList<>();
        parameters.forEach((path, value) -> assignments.add(path + "=" + value));
        return assignments;
    }

    /** Returns a one-line description of the cell. */
    public String text() {
        return parameters.isEmpty() ? "cell " + index : "cell " + index + " (" + String.join(" ", assignments()) + ")";
    }
}
