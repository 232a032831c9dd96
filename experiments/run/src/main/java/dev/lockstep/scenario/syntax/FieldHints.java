package dev.lockstep.scenario.syntax;

import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Shorthand;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.UnknownField;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Adds the full paths of the fields with the same or a similar name to the error for an unknown field. */
@Internal
public final class FieldHints {
    private static final int MAX_PATHS = 4;

    /** Shorter words, such as min and max or rate and late, are too alike for a difference to be a typo. */
    private static final int MIN_MISSPELLED_LENGTH = 5;

    private final List<String> paths = new ArrayList<>();
    private final Set<Class<?>> above = new HashSet<>();

    private FieldHints(Class<?> root, Class<?> options) {
        for (String owner : List.of(ShortFields.NETWORK, ShortFields.WORKLOAD)) {
            ShortFields.namesIn(owner).forEach(name -> paths.add(owner + "." + name));
        }
        visit("", root);
        visit("options.", options);
    }

    /**
     * Returns an error with the hint, or the same error if it is about something else.
     *
     * @param root the record to which the fields were bound
     */
    public static InvalidInputException addTo(
            InvalidInputException error, JsonNode fields, Class<?> root, Class<?> options) {
        return UnknownField.of(error)
                .flatMap(field ->
                        new FieldHints(root, options).within(field.path()).map(hints -> hints.explain(field, fields)))
                .map(message -> new InvalidInputException(message, error))
                .orElse(error);
    }

    /** Returns the path of the field that an error reports as unknown, with or without a hint. */
    public static Optional<String> unknownPath(InvalidInputException error) {
        return Throwables.getCausalChain(error).stream()
                .filter(InvalidInputException.class::isInstance)
                .flatMap(cause -> UnknownField.of((InvalidInputException) cause).stream())
                .map(UnknownField::path)
                .findFirst();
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
        String prefix = path.substring(0, path.indexOf('.') + 1);
        List<String> hints = new ArrayList<>(named(name, path, prefix));
        if (hints.isEmpty() && closest.isEmpty()) {
            // as in workload.clients or raft.batchDelay
            JsonNode value = JsonTrees.at(fields, List.of(path.split("\\.", -1)));
            hints.addAll(named(
                    value.isObject() && value.size() == 1
                            ? value.propertyNames().iterator().next()
                            : name,
                    path,
                    ""));
        }
        if (hints.isEmpty()
                && closest.filter(other -> (likeness(name, other) > 0 && !other.startsWith(name))
                                || Suggestions.isMisspelling(name, other))
                        .isEmpty()) {
            hints.addAll(similar(name, path, prefix));
        }
        // a typo is more likely than a field of that name elsewhere
        closest.filter(other -> hints.isEmpty() || Suggestions.isMisspelling(name, other))
                .ifPresent(other -> {
                    hints.remove(field.owner().isEmpty() ? other : field.owner() + "." + other);
                    hints.add(0, other);
                });
        return field.subject() + " is unknown"
                + (hints.isEmpty() ? "" : ", did you mean " + String.join(" or ", hints) + "?")
                + " (" + (field.owner().isEmpty() ? whereToLook(fields) : "known: " + String.join(", ", known)) + ")";
    }

    /** The top level has too many fields to list, and what is sought there is usually an option. */
    private static String whereToLook(JsonNode fields) {
        return "'lockstep help " + fields.path("protocol").asString("PROTOCOL")
                + "' lists the protocol's options, and docs/reference/scenarios.md the other fields";
    }

    /** Returns the nearest path to each of the names that are most like an unknown one. */
    private List<String> similar(String name, String wrong, String prefix) {
        List<String> names = paths.stream()
                .filter(path -> path.startsWith(prefix) && !path.equals(wrong))
                .sorted(Comparator.comparingInt(FieldHints::depth))
                .map(FieldHints::lastName)
                .distinct()
                .toList();
        int best = names.stream().mapToInt(other -> likeness(name, other)).max().orElse(0);
        return names.stream()
                .filter(other -> best > 0 && likeness(name, other) == best)
                .flatMap(other -> named(other, wrong, prefix).stream().limit(1))
                .limit(MAX_PATHS)
                .toList();
    }

    /**
     * Rates the words that two names share; 0 means unrelated. The field must have the name's first word, as readShare does
     * for readRatio, or no other words, as loss does for packetLoss. A later word alone, such as size, says too little.
     */
    private static int likeness(String name, String field) {
        if (isSameWord(name, field)) {
            return Integer.MAX_VALUE;
        }
        List<String> words = words(name);
        List<String> ofField = words(field);
        List<String> shared = ofField.stream()
                .filter(word -> words.stream().anyMatch(other -> isSameWord(word, other)))
                .toList();
        if (shared.stream().anyMatch(word -> isSameWord(word, words.get(0)))) {
            return 2 * shared.size() + 1;
        }
        return shared.size() == ofField.size() ? 2 * shared.size() : 0;
    }

    private static List<String> words(String name) {
        return Arrays.asList(name.split("[-_]|(?<=[a-z])(?=[A-Z])", -1));
    }

    private static boolean isSameWord(String one, String other) {
        return Math.max(one.length(), other.length()) < MIN_MISSPELLED_LENGTH
                ? one.equalsIgnoreCase(other)
                : Suggestions.isMisspelling(one, other);
    }

    private static String lastName(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** Returns the paths to a name that begin with a prefix, those that are most like the wrong one first. */
    private List<String> named(String name, String wrong, String prefix) {
        return paths.stream()
                .filter(path ->
                        path.startsWith(prefix) && Suggestions.isSameName(lastName(path), name) && !path.equals(wrong))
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
                    .filter(part -> !UnsetFields.isTracker(part))
                    .forEach(part -> add(prefix + part.getName(), part.getType()));
        }
        above.remove(type);
    }

    private void add(String path, Class<?> type) {
        paths.add(path);
        visit(path + ".", type);
    }
}
