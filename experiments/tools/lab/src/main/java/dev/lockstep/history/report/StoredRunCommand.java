package dev.lockstep.history.report;

import com.google.common.collect.Lists;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.recording.RunOrigin;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.ShellWords;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command that repeats a stored run. It names no scenario file, which may have been edited, but sets each field in which the
 * stored scenario differs from a built-in one. It is offered only if it gives the stored scenario.
 *
 * @param command null if there is none
 * @param note why there is none, or what the command omits; may be empty
 */
record StoredRunCommand(@Nullable String command, String note) {

    private static final int MAX_LENGTH = 8_000;
    private static final String OF_EXPERIMENT = "experiment.";
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w.-]*");
    private static final Pattern FIELD = Pattern.compile("[A-Za-z]\\w*");

    static StoredRunCommand of(StoredRunResult stored) {
        RunOrigin origin = stored.origin();
        if (!stored.isSimulated()) {
            return none("it ran in real time");
        } else if (origin == null) {
            return none("the release that recorded it did not store its runtime revision, plug-ins and thresholds");
        } else if (origin.runtimeRevision() != RuntimeRevision.LATEST) {
            return none("it ran in " + RuntimeRevision.text(origin.runtimeRevision()));
        } else if (JsonNodes.text(stored.result().path("stopped")).equals("STOPPED")) {
            return none("its experiment or search ended it early");
        } else if (!origin.changedFiles().isEmpty()) {
            return none("these files have changed since: " + String.join(", ", origin.changedFiles()));
        }
        try {
            return of(stored, origin);
        } catch (IllegalArgumentException e) {
            return none("its scenario cannot be loaded"
                    + (origin.plugIns().isEmpty() ? "" : " without --with " + String.join(" --with ", origin.plugIns()))
                    + ": " + e.getMessage());
        }
    }

    private static StoredRunCommand none(String reason) {
        return new StoredRunCommand(null, "No command repeats this run, because " + reason + ".");
    }

    private static StoredRunCommand byFile(StoredRunResult stored) {
        return new StoredRunCommand(
                null,
                "This scenario does not fit a command line. Save it in a file, and run that with the seed "
                        + stored.run().seed() + ".");
    }

    private static StoredRunCommand of(StoredRunResult stored, RunOrigin origin) {
        Scenario scenario = ScenarioTree.ofStored(stored.scenario()).bind();
        Arguments run = select(stored.run(), origin, fieldsOf(scenario)).orElse(null);
        if (run == null) {
            return origin.isOfExperiment() ? none("its experiment has changed") : byFile(stored);
        }
        List<String> bounds = Lists.transform(stored.thresholds().outcomes(), RunThreshold::threshold);
        // a suite also has thresholds on metrics that only it measures
        List<String> omitted = bounds.stream()
                .filter(bound -> origin.measures().isEmpty()
                        && !Thresholds.problems(List.of(bound), MetricRegistry.of(scenario))
                                .isEmpty())
                .toList();
        String command = "lockstep "
                + ShellWords.join(run.withEach("--measure", origin.measures())
                        .withEach(
                                "--threshold",
                                bounds.stream()
                                        .filter(bound -> !omitted.contains(bound))
                                        .toList())
                        .withEach("--with", origin.plugIns())
                        .words());
        if (command.length() > MAX_LENGTH) {
            return byFile(stored);
        }
        return new StoredRunCommand(
                command, omitted.isEmpty() ? "" : "This command cannot evaluate " + String.join(", ", omitted) + ".");
    }

    /** Returns the beginning of the command, which selects the scenario and the seed. */
    private static Optional<Arguments> select(RunRow run, RunOrigin origin, JsonNode wanted) {
        List<String> assigned = new ArrayList<>();
        run.parameters().forEach((path, value) -> assigned.add(path + "=" + value));
        Optional<CatalogEntry> named = Catalog.all().stream()
                .filter(entry -> entry.name().equals(run.scenario()))
                .findFirst();
        if (origin.isOfExperiment()) {
            return named.flatMap(entry -> select(entry, assigned, wanted, run.seed()));
        }
        return named.filter(Catalog::runsOnlyItsScenario)
                .flatMap(entry -> select(entry, assigned, wanted, run.seed())
                        .or(() -> select(entry, List.of(), wanted, run.seed())))
                .or(() -> Catalog.ofProtocol(run.protocol())
                        .filter(entry -> Catalog.named(entry.name()).isEmpty())
                        .flatMap(entry -> select(entry, List.of(), wanted, run.seed())));
    }

    /** Tries the shortest form first: single values, and then whole fields. */
    private static Optional<Arguments> select(CatalogEntry entry, List<String> assigned, JsonNode wanted, long seed) {
        return assignments(entry, assigned, wanted, true)
                .or(() -> assignments(entry, assigned, wanted, false))
                .map(assignments -> Arguments.run(entry.name(), assignments, seed, entry.trials() > 1));
    }

    /** A default can follow another field, so the differences are added until there are none, or no new ones. */
    private static Optional<List<String>> assignments(
            CatalogEntry entry, List<String> assigned, JsonNode wanted, boolean isShort) {
        Set<String> all = new LinkedHashSet<>(assigned);
        List<String> missing = new ArrayList<>();
        try {
            do {
                List<String> ofScenario = all.stream()
                        .filter(one -> !one.startsWith(OF_EXPERIMENT))
                        .toList();
                JsonNode found = fieldsOf(ScenarioTree.asWritten(entry.scenario())
                        .with(ofScenario)
                        .bind());
                missing.clear();
                addDifferences("", found, wanted, isShort, missing);
            } while (all.addAll(missing));
        } catch (IllegalArgumentException rejected) {
            return Optional.empty();
        }
        return missing.isEmpty() ? Optional.of(List.copyOf(all)) : Optional.empty();
    }

    private static void addDifferences(
            String prefix, JsonNode found, JsonNode wanted, boolean isShort, List<String> into) {
        Set<String> names = new LinkedHashSet<>(namesOf(wanted));
        names.addAll(namesOf(found));
        for (String name : names) {
            JsonNode now = found.path(name);
            JsonNode value = wanted.path(name);
            if (now.equals(value)) {
                continue;
            }
            boolean hasSameFields = value.isObject()
                    && namesOf(value).containsAll(namesOf(now))
                    && !now.isEmpty()
                    && namesOf(value).stream().allMatch(FIELD.asMatchPredicate());
            if (isShort && hasSameFields) {
                addDifferences(prefix + name + ".", now, value, true, into);
            } else {
                boolean isPlain = isShort
                        && value.isString()
                        && PLAIN.matcher(value.stringValue(null)).matches();
                into.add(prefix + name + "="
                        + (value.isMissingNode() ? "null" : isPlain ? value.stringValue(null) : value.toString()));
            }
        }
    }

    private static List<String> namesOf(JsonNode node) {
        return node.properties().stream().map(Map.Entry::getKey).toList();
    }

    /** Parses from text, because nodes of different integer types are not equal. The description affects no run. */
    private static JsonNode fieldsOf(Scenario scenario) {
        return ((ObjectNode)
                        LockstepMapper.json().readTree(LockstepMapper.json().write(scenario)))
                .without("description");
    }
}
