package dev.lockstep.bench;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.SourceLines;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.TextFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A YAML file that overrides the bounds of benchmark cases. It maps each case name to {@code target},
 * {@code acceptable} and {@code critical} lists; an omitted list stays unchanged.
 */
final class TargetFile {

    private TargetFile() {}

    /** The new bounds of a case. A null list leaves that grade unchanged. */
    record Bounds(
            @Nullable List<String> target,
            @Nullable List<String> acceptable,
            @Nullable List<String> critical) {}

    /**
     * Returns a copy of a suite with the file's bounds applied.
     *
     * @throws InvalidInputException if the file is unreadable, names an unknown case or has an invalid bound
     */
    static BenchSuite over(BenchSuite suite, String file) {
        String text = TextFiles.read("targets", file);
        try {
            return over(suite, LockstepMapper.yaml().readTree(text));
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + SourceLines.locate(text, String.valueOf(e.getMessage())), e);
        }
    }

    private static BenchSuite over(BenchSuite suite, JsonNode tree) {
        if (!tree.isObject()) {
            throw new InvalidInputException("the file must map case names to thresholds, such as raft-failover:"
                    + " {target: [outageMaxSeconds<1s]}");
        }
        List<String> names = suite.cases().stream().map(BenchCase::name).toList();
        Map<String, Bounds> changes = new TreeMap<>();
        tree.properties()
                .forEach(field -> changes.put(field.getKey(), bounds(field.getKey(), field.getValue(), names)));
        List<BenchCase> cases = new ArrayList<>();
        for (BenchCase one : suite.cases()) {
            Bounds change = changes.get(one.name());
            BenchCase changed =
                    change == null ? one : one.withBounds(change.target(), change.acceptable(), change.critical());
            if (change != null) {
                changed.bind();
            }
            cases.add(changed);
        }
        return new BenchSuite(cases);
    }

    private static Bounds bounds(String name, JsonNode tree, List<String> names) {
        if (!names.contains(name)) {
            throw new InvalidInputException("the case " + Suggestions.unknown(name, names));
        }
        try {
            return LockstepMapper.yaml().bind(tree, Bounds.class);
        } catch (InvalidInputException e) {
            throw new InvalidInputException("case " + name + ": " + e.getMessage(), e);
        }
    }
}
