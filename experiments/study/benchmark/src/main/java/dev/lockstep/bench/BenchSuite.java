package dev.lockstep.bench;

import com.google.common.io.Resources;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RelativeFiles;
import dev.lockstep.data.SourceLines;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.TextFiles;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Arms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list of uniquely named benchmark cases. A selection of cases also keeps the smallest of a scaling group, if a selected one has
 * a bound on {@code scalingEfficiency}.
 *
 * @param cases the cases in execution order, with the long-running cases last
 */
public record BenchSuite(List<BenchCase> cases) {

    private static final String STANDARD = "standard-suite.yaml";
    /** The fields in which the cases of a scaling group may differ. */
    private static final List<String> SIZES = List.of("nodes", "clients");

    /**
     * Validates and orders the cases.
     *
     * @throws InvalidInputException if there are no cases, a name is duplicated, or the cases of a scaling group differ
     *     in more than size
     */
    public BenchSuite {
        cases = smallestFirst(
                cases.stream().sorted(Comparator.comparing(BenchCase::isAlone)).toList());
        if (cases.isEmpty()) {
            throw new InvalidInputException("cases must not be empty");
        }
        Set<String> names = new HashSet<>();
        for (BenchCase one : cases) {
            if (!names.add(one.name())) {
                throw new InvalidInputException("case " + one.name() + " must appear only once");
            }
        }
        requireEqualExceptSize(cases);
    }

    /** Returns the built-in suite. */
    public static BenchSuite standard() {
        try {
            String text = Resources.toString(Resources.getResource(BenchSuite.class, STANDARD), StandardCharsets.UTF_8);
            return LockstepMapper.yaml().read(text, BenchSuite.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a suite from a YAML file.
     *
     * @throws InvalidInputException if the file is unreadable or invalid
     */
    public static BenchSuite read(String file) {
        return read(file, null);
    }

    /** Like {@link #read(String)}, and also looks for the files of the scenarios in a project's directory. */
    static BenchSuite read(String file, @Nullable Path project) {
        String text = TextFiles.read("suite", file);
        try {
            JsonNode tree = LockstepMapper.yaml().readTree(text);
            for (JsonNode one : tree.path("cases")) {
                if (project != null
                        && one instanceof ObjectNode fields
                        && one.path("scenario").isObject()) {
                    ScenarioTree scenario = ScenarioTree.of(one.path("scenario"));
                    fields.set(
                            "scenario",
                            scenario.readFrom(project.resolve(Path.of(file).getFileName()))
                                    .toSelfContainedJson());
                }
            }
            RelativeFiles.resolve(tree, Path.of(file));
            return LockstepMapper.yaml().bind(tree, BenchSuite.class);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + SourceLines.locate(text, String.valueOf(e.getMessage())), e);
        }
    }

    /**
     * Returns a copy with the bounds of some cases overridden by a YAML file.
     *
     * @throws InvalidInputException if the file is unreadable, names an unknown case or has an invalid bound
     */
    public BenchSuite withTargets(String file) {
        return TargetFile.over(this, file);
    }

    /**
     * Returns a copy with the assignments applied to every scenario.
     *
     * @param assignments the changes, each as {@code path=value} in {@code --set} syntax
     * @throws InvalidInputException if an assignment is malformed or its path cannot be resolved
     */
    public BenchSuite with(List<String> assignments) {
        return assignments.isEmpty()
                ? this
                : new BenchSuite(
                        cases.stream().map(one -> one.withScenario(assignments)).toList());
    }

    /**
     * Returns a copy without the long-running cases, which must run alone.
     *
     * @throws InvalidInputException if no case remains
     */
    public BenchSuite withoutAlone() {
        List<BenchCase> others = cases.stream().filter(one -> !one.isAlone()).toList();
        if (others.isEmpty()) {
            throw new InvalidInputException("all selected cases are long-running and must run alone: "
                    + String.join(", ", cases.stream().map(BenchCase::name).toList()));
        }
        return new BenchSuite(others);
    }

    /** Returns the cases in the given categories, or all cases if the list is empty. */
    public BenchSuite ofCategories(List<String> categories) {
        return only("category", categories, BenchCase::category);
    }

    /** Returns the cases of the given protocols, or all cases if the list is empty. */
    public BenchSuite ofProtocols(List<String> protocols) {
        return only("protocol", protocols, BenchCase::protocol);
    }

    /** Returns the cases with the given names, or all cases if the list is empty. */
    public BenchSuite ofNames(List<String> names) {
        return only("case", names, BenchCase::name);
    }

    /**
     * Returns the cases as the arms of a sweep.
     *
     * @throws InvalidInputException for the first invalid case
     */
    public Arms arms() {
        Arms arms = new Arms();
        for (BenchCase one : cases) {
            Scenario scenario = one.bind();
            if (one.isAlone()) {
                arms.addAlone(one.name(), scenario);
            } else if (one.runsInRealTime()) {
                arms.addReal(one.name(), scenario, one.probesHeap(scenario));
            } else {
                arms.add(one.name(), scenario);
            }
        }
        return arms;
    }

    /**
     * Sorts the cases of each scaling group by size, within the positions they occupy, so that the reference case runs
     * first.
     */
    private static List<BenchCase> smallestFirst(List<BenchCase> cases) {
        Map<List<Object>, Deque<BenchCase>> groups = new HashMap<>();
        cases.stream()
                .filter(one -> one.scaling() != null)
                .sorted(Comparator.comparingInt(
                        one -> one.scenario().path("nodes").asInt(0)))
                .forEach(one -> groups.computeIfAbsent(groupKey(one), groupKey -> new ArrayDeque<>())
                        .add(one));
        return cases.stream()
                .map(one -> one.scaling() == null
                        ? one
                        : groups.getOrDefault(groupKey(one), new ArrayDeque<>()).remove())
                .toList();
    }

    private static List<Object> groupKey(BenchCase one) {
        return List.of(String.valueOf(one.scaling()), one.isAlone());
    }

    private static void requireEqualExceptSize(List<BenchCase> cases) {
        Map<String, BenchCase> firsts = new HashMap<>();
        for (BenchCase one : cases) {
            BenchCase first = one.scaling() == null ? null : firsts.putIfAbsent(one.scaling(), one);
            if (first != null) {
                requireEqualExceptSize(first, one);
            }
        }
    }

    private static void requireEqualExceptSize(BenchCase first, BenchCase other) {
        Set<String> fields = new TreeSet<>();
        first.scenario().propertyNames().forEach(fields::add);
        other.scenario().propertyNames().forEach(fields::add);
        fields.removeIf(field -> SIZES.contains(field)
                || Objects.equals(first.scenario().get(field), other.scenario().get(field)));
        if (!fields.isEmpty()) {
            throw new InvalidInputException("case " + other.name() + " must differ from case " + first.name()
                    + " (also scaling=" + first.scaling() + ") only in " + String.join(" and ", SIZES)
                    + ", but differs in " + String.join(", ", fields));
        }
    }

    private BenchSuite only(String field, List<String> requested, Function<BenchCase, String> value) {
        if (requested.isEmpty()) {
            return this;
        }
        List<String> known = cases.stream().map(value).distinct().toList();
        for (String name : requested) {
            if (!known.contains(name)) {
                throw new InvalidInputException("--" + field + " " + Suggestions.unknown(name, known));
            }
        }
        List<BenchCase> selected = cases.stream()
                .filter(one -> requested.contains(value.apply(one)))
                .toList();
        // without its reference, a case would be compared with itself, and have an efficiency of 1
        List<BenchCase> references = selected.stream()
                .filter(BenchCase::boundsEfficiency)
                .map(this::referenceOf)
                .toList();
        return new BenchSuite(cases.stream()
                .filter(one -> selected.contains(one) || references.contains(one))
                .toList());
    }

    /** Returns the case of a scaling group that runs first. */
    private BenchCase referenceOf(BenchCase member) {
        return cases.stream()
                .filter(one -> Objects.equals(one.scaling(), member.scaling()))
                .findFirst()
                .orElseThrow();
    }
}
