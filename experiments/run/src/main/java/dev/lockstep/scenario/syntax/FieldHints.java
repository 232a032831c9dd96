package dev.lockstep.scenario.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Shorthand;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.UnknownField;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the full paths of the fields with the same name to the error for an unknown field. */
@Internal
public final class FieldHints {
    private static final int MAX_PATHS = 4;

    private final List<String> paths = new ArrayList<>();
    private final Set<Class<?>> above = new HashSet<>();

    private FieldHints(Class<?> options) {
        for (String owner : List.of(ShortFields.NETWORK, ShortFields.WORKLOAD)) {
            ShortFields.namesIn(owner).forEach(name -> paths.add(owner + "." + name));
        }
        visit("", Scenario.class);
        visit("options.", options);
    }

    /** Returns an error with the hint, or the same error if it is about something else. */
    public static InvalidInputException addTo(InvalidInputException error, JsonNode fields, Class<?> options) {
        return UnknownField.of(error)
                .flatMap(field ->
                        new FieldHints(options).within(field.path()).map(hints -> hints.explain(field, fields)))
                .map(message -> new InvalidInputException(message, error))
                .orElse(error);
    }

    /** Confines the paths to the override or phase that a path leads into. The items of other lists have no nested fields to find. */
    private Optional<FieldHints> within(String path) {
        String item = path.substring(0, path.lastIndexOf(']') + 1);
        if (item.matches("overrides\\[\\d+]")) {
            paths.removeIf(other -> !other.matches("(options|costs|disk|memory)\\..*"));
            paths.replaceAll(other -> item + "." + other);
        } else if (item.matches("workload\\.phases\\[\\d+]")) {
            paths.clear();
            visit(item + ".", Workload.class);
        } else if (!item.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(this);
    }

    private String explain(UnknownField field, JsonNode fields) {
        String path = field.path();
        String name = field.name();
        List<String> known = new ArrayList<>(field.known());
        known.addAll(ShortFields.namesIn(field.owner()));
        Optional<String> closest = Suggestions.closest(name, known);
        List<String> hints = new ArrayList<>(named(name, path, path.substring(0, path.indexOf('.') + 1)));
        if (hints.isEmpty() && closest.isEmpty()) {
            // as in workload.clients or raft.batchDelay
            JsonNode value = JsonTrees.at(fields, List.of(path.split("\\.", -1)));
            hints.addAll(named(
                    value.isObject() && value.size() == 1 ? value.fieldNames().next() : name, path, ""));
        }
        // a typo is more likely than a field of that name elsewhere
        closest.filter(other -> hints.isEmpty() || Suggestions.isMisspelling(name, other))
                .ifPresent(other -> hints.add(0, other));
        return field.subject() + " is unknown"
                + (hints.isEmpty() ? "" : ", did you mean " + String.join(" or ", hints) + "?")
                + " (known: " + String.join(", ", known) + ")";
    }

    /** Returns the paths to a name that begin with a prefix, those that are most like the wrong one first. */
    private List<String> named(String name, String wrong, String prefix) {
        return paths.stream()
                .filter(path -> path.startsWith(prefix) && ("." + path).endsWith("." + name) && !path.equals(wrong))
                .sorted(Comparator.<String>comparingInt(path -> -depth(Strings.commonPrefix(path, wrong)))
                        .thenComparingInt(FieldHints::depth))
                .limit(MAX_PATHS)
                .toList();
    }

    private static int depth(String path) {
        return path.split("\\.", -1).length;
    }

    private void visit(String prefix, Class<?> type) {
        if (TypeSchemas.creator(type).isPresent() || type.isAnnotationPresent(Shorthand.class) || !above.add(type)) {
            return;
        }
        if (type.isSealed() && type.isInterface()) {
            TypeSchemas.members(type)
                    .forEach(kind -> add(
                            prefix + CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_CAMEL, kind.getSimpleName()), kind));
        } else if (type.isRecord()) {
            RecordClass.of(type).components().stream()
                    .filter(part -> part.getType() != UnsetFields.class)
                    .forEach(part -> add(prefix + part.getName(), part.getType()));
        }
        above.remove(type);
    }

    private void add(String path, Class<?> type) {
        paths.add(path);
        visit(path + ".", type);
    }
}
