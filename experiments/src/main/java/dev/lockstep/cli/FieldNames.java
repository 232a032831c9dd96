package dev.lockstep.cli;

import dev.lockstep.data.Suggestions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Finds the path for {@code --set} that a name on the command line stands for, such as {@code workload.valueSize} for {@code value-size}. */
final class FieldNames {

    private static final int MAX_PATHS = 4;

    private final List<ScenarioField> fields;

    /** Knows the scenario fields, and the options that all these protocols have. */
    FieldNames(Set<String> protocols) {
        List<ScenarioField> all = ScenarioField.all();
        List<String> lists = all.stream()
                .filter(field -> field.forms().stream().anyMatch(form -> form.has("items")))
                .map(field -> field.name() + ".")
                .toList();
        List<ScenarioField> options = all.stream()
                .filter(field -> protocols.contains(field.protocol()))
                .toList();
        // a path into a list needs an index, which a name does not give
        fields = all.stream()
                .filter(field -> field.protocol().isEmpty()
                        || options.stream()
                                        .filter(option -> option.name().equals(field.name()))
                                        .map(ScenarioField::protocol)
                                        .distinct()
                                        .count()
                                == Math.max(1, protocols.size()))
                .filter(field -> lists.stream().noneMatch(field.name()::startsWith))
                .toList();
    }

    /** Returns the most likely paths that end in a name, in any style. */
    List<String> named(String name) {
        return matching(name, Suggestions::isSameName);
    }

    /** Returns the only path of a name. One word does not identify a deeply nested field: {@code csv} is hardly {@code workload.trace.csv}. */
    Optional<String> certain(String name) {
        return only(name, named(name));
    }

    private static Optional<String> only(String name, List<String> paths) {
        return paths.stream()
                .filter(path ->
                        paths.size() == 1 && (depth(path) <= 2 || depth(name) > 1 || path.startsWith("options.")))
                .findFirst();
    }

    /** Returns the only path of which a name is a misspelling. */
    Optional<String> misspelled(String name) {
        return only(name, matching(name, Suggestions::isMisspelling));
    }

    private List<String> matching(String name, BiPredicate<String, String> isMatch) {
        List<String> paths = fields.stream()
                .filter(field ->
                        field.spellings().anyMatch(own -> isMatch.test(name.replace(".", ""), own.replace(".", ""))))
                .map(ScenarioField::name)
                .distinct()
                .toList();
        int least = paths.stream().mapToInt(FieldNames::depth).min().orElse(0);
        // valueSize is that of the workload rather than the preload, but no timeout is more likely than another
        List<String> likely = paths.stream()
                .filter(path -> depth(path) == least
                        && (Suggestions.isSameName(path, name) || path.matches("\\w+|(network|workload|options)\\..+")))
                .toList();
        return likely.isEmpty()
                ? paths.stream()
                        .sorted(Comparator.comparingInt(FieldNames::depth))
                        .limit(MAX_PATHS)
                        .toList()
                : likely;
    }

    private static int depth(String path) {
        return path.split("\\.", -1).length;
    }
}
