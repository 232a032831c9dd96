package dev.lockstep.cli.shared;

import dev.lockstep.data.Suggestions;
import dev.lockstep.scenario.settings.ScenarioSchema;
import java.util.Comparator;
import java.util.List;

/** Finds the path for {@code --set} that a name on the command line stands for, such as {@code workload.valueSize} for {@code value-size}. */
final class FieldNames {

    private static final int MAX_PATHS = 4;

    private FieldNames() {}

    /** Returns the most likely paths that end in a name, in any style. */
    static List<String> paths(String name) {
        List<ScenarioField> fields = ScenarioField.all(ScenarioSchema.create());
        List<String> lists = fields.stream()
                .filter(ScenarioField::isCollection)
                .map(ScenarioField::name)
                .toList();
        List<String> paths = fields.stream()
                .filter(field -> field.spellings()
                        .anyMatch(own -> Suggestions.isSameName(name.replace(".", ""), own.replace(".", ""))))
                // a path into a list needs an index, which a name does not give
                .map(field -> field.kind().equals("fault") ? field.parent() : field.name())
                .filter(path -> lists.stream().noneMatch(list -> path.startsWith(list + ".")))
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
