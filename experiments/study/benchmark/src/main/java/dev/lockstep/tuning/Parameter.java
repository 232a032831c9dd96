package dev.lockstep.tuning;

import dev.lockstep.control.search.Domain;
import dev.lockstep.control.search.ValueKind;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.node.Internal;
import dev.lockstep.preset.AssignedSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A scenario field that the search may change.
 *
 * @param path the field, such as {@code options.replication.maxBatchEntries}
 * @param start the initial value in the scenario
 * @param values the allowed values, as originally written
 */
public record Parameter(String path, String start, String values) {

    /**
     * Parses {@code path=low..high} or {@code path=value,value}.
     *
     * @param scenario the starting point of the search
     * @throws InvalidInputException if the scenario has no such field, or none of the values is valid for it
     */
    public static Parameter parse(String text, Scenario scenario) {
        return parse(text, ScenarioTree.asWritten(scenario));
    }

    /** Like {@link #parse(String, Scenario)}, for an unbound scenario that may refer to a preset. */
    @Internal
    public static Parameter parse(String text, ScenarioTree tree) {
        return parse(text, tree, Hints.OPTIONS);
    }

    static Parameter parse(String text, ScenarioTree tree, Hints hints) {
        try {
            return read(text, tree, hints);
        } catch (Rejection e) {
            throw new InvalidInputException(hints.of("--over ", "over ") + e.getMessage(), e);
        }
    }

    private static Parameter read(String text, ScenarioTree tree, Hints hints) {
        int equals = text.indexOf('=');
        if (equals < 1 || text.substring(equals + 1).isBlank()) {
            throw refused(text, "must have the form path=low..high or path=value,value, such as nodes=3..9");
        }
        String path = text.substring(0, equals).trim();
        String values = text.substring(equals + 1).trim();
        JsonNode start = find(text, new Parameter(path, "", values), tree, hints);
        Parameter parameter =
                new Parameter(path, start.isValueNode() ? JsonNodes.text(start) : start.toString(), values);
        parameter.requireUsable(text, start, tree);
        return parameter.normalized().redacted();
    }

    /** Removes the values of ignored settings, because reports repeat the parameter. */
    private Parameter redacted() {
        return new Parameter(
                path,
                AssignedSettings.redacted(path, start),
                Redaction.ofText(text()).substring(path.length() + 1));
    }

    /** Returns the parameter as {@code path=values}. */
    String text() {
        return path + "=" + values;
    }

    /**
     * Returns {@code --set} assignments of 4 and 16 times the initial value, clamped to the range. For a list of
     * choices, returns the values that precede the initial one.
     */
    public List<String> raised() {
        return domain().raised(start).stream().map(value -> path + "=" + value).toList();
    }

    /**
     * Returns a {@code --set} assignment of a quarter of the initial value, clamped to the range. The result is empty
     * for a list of choices.
     */
    public List<String> lowered() {
        return domain().lowered(start).stream().map(value -> path + "=" + value).toList();
    }

    /** Returns a {@code --set} assignment of the lowest allowed value, if that is below the initial one. */
    @Internal
    public Optional<String> lowest() {
        String lowest = Levels.of(this).values().get(0);
        return Levels.magnitude(lowest) < Levels.magnitude(start) ? Optional.of(path + "=" + lowest) : Optional.empty();
    }

    /** Parses the allowed values into a search domain. */
    Domain domain() {
        Optional<Domain> range;
        try {
            range = Domain.Range.parse(path, values).map(Domain.class::cast);
        } catch (IllegalArgumentException e) {
            throw refused(text(), String.valueOf(e.getMessage()));
        }
        return range.orElseGet(() -> new Domain.Choices(Axis.parse(text()).values()));
    }

    /** Rewrites the initial value in the notation of the range, so that values can be compared as strings. */
    private Parameter normalized() {
        if (domain() instanceof Domain.Range range) {
            return new Parameter(
                    path, range.scale().format(range.scale().parse(start).orElseThrow()), values);
        }
        return this;
    }

    private void requireUsable(String text, JsonNode start, ScenarioTree tree) {
        Domain domain = domain();
        if (domain instanceof Domain.Range range
                && range.scale().parse(this.start).isEmpty()) {
            throw refused(text, "must be " + allowed(start) + ", because the scenario has " + path + "=" + this.start);
        }
        List<String> problems = new ArrayList<>();
        for (String value : domain.samples()) {
            try {
                tree.with(List.of(path + "=" + value)).bind();
                return;
            } catch (InvalidInputException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        throw refused(text, "must include a value that is valid for the scenario: " + problems.get(0));
    }

    private static String allowed(JsonNode start) {
        for (ValueKind scale : ValueKind.values()) {
            if (scale.parse(JsonNodes.text(start)).isPresent()) {
                return "a range of " + scale.description();
            }
        }
        return "a list of values, such as " + (start.isBoolean() ? "true,false" : "a,b");
    }

    /** Returns the current value of the field, taking defaults into account. */
    private static JsonNode find(String text, Parameter parameter, ScenarioTree tree, Hints hints) {
        List<JsonNode> notations = tree.valueOf(parameter.path());
        if (!notations.isEmpty()) {
            return notations.stream()
                    .filter(value -> parameter.hasNotationOf(JsonNodes.text(value)))
                    .findFirst()
                    .orElse(notations.get(0));
        }
        String sample = parameter.domain().samples().get(0);
        try {
            tree.with(List.of(parameter.path() + "=" + sample)).bind();
        } catch (InvalidInputException e) {
            throw new Rejection(text + ": " + e.getMessage(), e);
        }
        String assignment = hints.of("--set " + parameter.path() + "=...", "vary(\"" + parameter.path() + "\", value)");
        throw refused(text, "must be preceded by " + assignment + ", because the scenario has no initial value for it");
    }

    private boolean hasNotationOf(String value) {
        Domain domain = domain();
        return domain instanceof Domain.Range range
                ? range.scale().parse(value).isPresent()
                : domain.samples().contains(value);
    }

    private static Rejection refused(String text, String rule) {
        return new Rejection(text + " " + rule, null);
    }

    /** An error whose message still lacks the name of the option or method. */
    private static final class Rejection extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Rejection(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
