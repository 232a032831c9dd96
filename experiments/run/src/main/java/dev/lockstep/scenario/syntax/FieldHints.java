package dev.lockstep.scenario.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Shorthand;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adds the full paths of the fields with the same name to the error for an unknown field. */
@Internal
public final class FieldHints {
    private static final Pattern UNKNOWN = Pattern.compile(
            "(?s)((?:([\\w.]+)\\.)?([\\w-]+))(=.*) is unknown(?:, did you mean \\w+\\?)? \\(known: (.*)\\)");
    private static final int MAX_PATHS = 4;

    private final List<String> paths = new ArrayList<>();
    private final Set<Class<?>> above = new HashSet<>();

    private FieldHints() {}

    /** Returns an error with the hint, or the same error if it is about something else. */
    public static InvalidInputException addTo(InvalidInputException error, JsonNode fields, Class<?> options) {
        Matcher unknown = UNKNOWN.matcher(String.valueOf(error.getMessage()));
        if (!unknown.matches()) {
            return error;
        }
        String path = unknown.group(1);
        String owner = Strings.nullToEmpty(unknown.group(2));
        String name = unknown.group(3);
        List<String> known = new ArrayList<>(List.of(unknown.group(5).split(", ")));
        known.addAll(ShortFields.namesIn(owner));
        FieldHints all = new FieldHints();
        for (String field : List.of(ShortFields.NETWORK, ShortFields.WORKLOAD)) {
            ShortFields.namesIn(field).forEach(shortName -> all.paths.add(field + "." + shortName));
        }
        all.visit("", Scenario.class);
        all.visit("options.", options);
        String hint = all.named(name, path, path.substring(0, path.indexOf('.') + 1));
        if (hint.isEmpty() && Suggestions.closest(name, known).isEmpty()) {
            // as in workload.clients or raft.batchDelay
            JsonNode value = JsonTrees.at(fields, List.of(path.split("\\.")));
            hint = all.named(
                    value.isObject() && value.size() == 1 ? value.fieldNames().next() : name, path, "");
        }
        String rule = hint.isEmpty()
                ? Suggestions.unknown(name, known).substring(name.length())
                : " is unknown, did you mean " + hint + "? (known: " + String.join(", ", known) + ")";
        return new InvalidInputException(path + unknown.group(4) + rule, error);
    }

    /** Returns the paths to a name that begin with a prefix, those that are most like the wrong one first. */
    private String named(String name, String wrong, String prefix) {
        return paths.stream()
                .filter(path -> path.startsWith(prefix) && ("." + path).endsWith("." + name))
                .sorted(Comparator.<String>comparingInt(path -> -depth(Strings.commonPrefix(path, wrong)))
                        .thenComparingInt(FieldHints::depth))
                .limit(MAX_PATHS)
                .collect(Collectors.joining(" or "));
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
