package dev.lockstep.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.TextFiles;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.CommandForm;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Presents a catalog scenario, or a protocol's default scenario, as editable form fields, and validates the submitted values. */
final class ScenarioForm {

    static final String SEED = "seed";
    static final String THRESHOLDS = "thresholds";

    /** The default scenario. It has load and faults, so its charts are interesting, and it runs in a few seconds. */
    private static final String PRESELECTED = "raft-across-regions";

    /** Longer lists, such as traces, are not shown as form fields. */
    private static final int MAX_ITEMS = 20;

    private static final Pattern LINE = Pattern.compile(", line \\d+(?=:)");

    private ScenarioForm() {}

    /**
     * A request to validate or start a run.
     *
     * @param scenario the name of a catalog entry or a protocol
     * @param fields the edited fields, by path
     * @param seed the seed as text, or null for 1
     * @param thresholds the thresholds that the run must meet, or null for none
     */
    record RunRequest(
            String scenario,
            Map<String, String> fields,
            @Nullable String seed,
            @Nullable List<String> thresholds) {

        RunRequest {
            fields = new LinkedHashMap<>(fields);
        }

        /** Returns the non-blank thresholds. */
        List<String> bounds() {
            return thresholds == null
                    ? List.of()
                    : thresholds.stream().filter(text -> !text.isBlank()).toList();
        }

        List<String> assignments() {
            List<String> assignments = new ArrayList<>();
            fields.forEach((path, value) -> assignments.add(path + "=" + (value.isBlank() ? "null" : value)));
            return assignments;
        }
    }

    /**
     * A validation error.
     *
     * @param field the field's path, {@code seed} or {@code thresholds}; empty if the field cannot be determined
     */
    record FieldError(String field, String message) {}

    /** The result of validation: a runnable scenario, or the errors. */
    record Checked(@Nullable Scenario scenario, long seed, Thresholds thresholds, List<FieldError> mistakes) {}

    /** An entry of the catalog. Without client load, a run has no throughput or latency to chart. */
    record Choice(String name, String description, boolean hasLoad, boolean plugIn) {}

    /**
     * Returns the catalog's scenarios and one for each third-party protocol, starting with the one to preselect.
     *
     * @param prefersPlugIns whether third-party entries come first
     */
    static List<Choice> scenarios(boolean prefersPlugIns) {
        Map<String, Choice> choices = new LinkedHashMap<>();
        Catalog.all()
                .forEach(entry -> choices.put(entry.name(), choice(entry, !CommandForm.isBuiltIn(entry.getClass()))));
        for (Protocol<?> protocol : Protocols.all()) {
            if (!CommandForm.isBuiltIn(protocol.getClass())) {
                choices.computeIfAbsent(protocol.name(), name -> choice(entry(name), true));
            }
        }
        return choices.values().stream()
                .sorted(Comparator.comparing((Choice choice) -> !(prefersPlugIns && choice.plugIn()))
                        .thenComparing(choice -> !choice.name().equals(PRESELECTED))
                        .thenComparing(choice -> !choice.hasLoad()))
                .toList();
    }

    private static Choice choice(CatalogEntry entry, boolean isPlugIn) {
        try {
            return new Choice(entry.name(), entry.description(), hasLoad(entry.scenario()), isPlugIn);
        } catch (IllegalArgumentException e) {
            // a protocol may reject the default scenario; selecting it shows why
            return new Choice(entry.name(), entry.description(), false, isPlugIn);
        }
    }

    static boolean hasLoad(Scenario scenario) {
        return scenario.clients() > 0;
    }

    /**
     * The editable fields of a scenario.
     *
     * @param fields the values by path
     * @param choices the allowed values of the fields that have a fixed set
     * @param leading the paths of the fields to show first
     */
    record Fields(
            Map<String, String> fields,
            Map<String, List<String>> choices,
            Map<String, FieldLabels.Label> labels,
            List<String> leading) {}

    static Fields fields(String name, FieldChoices choices) {
        Scenario scenario = entry(name).scenario();
        Map<String, String> fields = new LinkedHashMap<>();
        addFields("", ScenarioTree.asWritten(scenario).toJson(), fields);
        fields.keySet().removeAll(List.of("name", "description", "protocol"));
        return new Fields(
                fields,
                choices.of(scenario.protocol(), fields.keySet()),
                Maps.toMap(fields.keySet(), FieldLabels::of),
                FieldLabels.leading(fields.keySet()));
    }

    private static void addFields(String path, JsonNode node, Map<String, String> fields) {
        // a leading field stays whole, so that a constant can replace its distribution
        if (node.isObject() && !node.isEmpty() && !FieldLabels.isLeading(path)) {
            node.properties()
                    .forEach(field -> addFields(
                            path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), fields));
        } else if (node.isArray()
                && !node.isEmpty()
                && node.size() <= MAX_ITEMS
                && node.get(0).isObject()) {
            for (int item = 0; item < node.size(); item++) {
                addFields(path + "." + item, node.get(item), fields);
            }
        } else if (node.size() <= MAX_ITEMS) {
            fields.put(path, node.isNull() ? "" : node.isValueNode() ? node.asText() : node.toString());
        }
    }

    /** Validates a request and attributes each error to its field. */
    static Checked check(RunRequest request) {
        List<FieldError> mistakes = new ArrayList<>();
        Scenario scenario = bind(request, mistakes);
        long seed = 1;
        try {
            seed = request.seed() == null || request.seed().isBlank()
                    ? 1
                    : Long.parseLong(request.seed().strip());
        } catch (NumberFormatException e) {
            mistakes.add(new FieldError(SEED, "seed=" + request.seed() + " must be an integer"));
        }
        Thresholds thresholds = Thresholds.none();
        if (scenario != null) {
            try {
                thresholds = Thresholds.parse("threshold", request.bounds(), MetricRegistry.of(scenario));
            } catch (InvalidInputException e) {
                mistakes.add(new FieldError(THRESHOLDS, String.valueOf(e.getMessage())));
            }
        }
        return new Checked(scenario, seed, thresholds, mistakes);
    }

    /** Binds the scenario. After an error it drops the offending field and retries, so that all errors are found. */
    private static @Nullable Scenario bind(RunRequest request, List<FieldError> mistakes) {
        ScenarioTree base = ScenarioTree.asWritten(entry(request.scenario()).scenario());
        Map<String, String> left = new LinkedHashMap<>(request.fields());
        while (true) {
            List<String> files = new ArrayList<>();
            try {
                return bind(base, left, files);
            } catch (RuntimeException e) {
                if (files.isEmpty() && !(e instanceof InvalidInputException)) {
                    throw e;
                }
                String message = String.valueOf(e.getMessage());
                FieldError mistake = files.isEmpty()
                        ? new FieldError(fieldOf(message, left).orElse(""), message)
                        : withoutFileContents(base, left, message, files);
                mistakes.add(mistake);
                if (left.remove(mistake.field()) == null) {
                    return null;
                }
            }
        }
    }

    /** Binds the changed scenario, and adds the files that this reads to {@code files}. */
    private static Scenario bind(ScenarioTree base, Map<String, String> fields, List<String> files) {
        List<String> assignments = new RunRequest("", fields, null, null).assignments();
        return TextFiles.observing(
                files::add, () -> requireClassPath(base.with(assignments).bind()));
    }

    /** Binding reads no jars. Resolving them here shows a refused one in the form, instead of as a failed run. */
    private static Scenario requireClassPath(Scenario scenario) {
        try {
            var unused = ReplicaSettings.classPath(scenario);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        return scenario;
    }

    /**
     * Returns an error that reveals no file contents. Any message may quote a file that was read, so it is shown only
     * if it also arises without reading one.
     */
    private static FieldError withoutFileContents(
            ScenarioTree base, Map<String, String> fields, String message, List<String> files) {
        String field = fieldOf(message, fields).orElse("");
        List<String> filesOfField = new ArrayList<>();
        try {
            bind(base, Maps.filterKeys(fields, field::equals), filesOfField);
        } catch (RuntimeException e) {
            if (filesOfField.isEmpty() && e instanceof InvalidInputException && message.equals(e.getMessage())) {
                return new FieldError(field, message);
            }
        }
        Matcher line = LINE.matcher(message);
        return new FieldError(
                field,
                (field.isEmpty() ? "the scenario" : field) + " is invalid with "
                        + String.join(", ", new LinkedHashSet<>(files)) + (line.find() ? line.group() : "")
                        + ". File contents are not shown here: use 'lockstep run' for details");
    }

    /** Returns the edited field that an error message refers to, by finding the longest path that it mentions. */
    private static Optional<String> fieldOf(String message, Map<String, String> changed) {
        String plain = message.replaceAll("\\[(\\d+)]", ".$1");
        return changed.keySet().stream()
                .filter(path -> plain.startsWith(path) || plain.contains(" " + path))
                .max(Comparator.comparingInt(String::length))
                .or(() -> changed.size() == 1 ? changed.keySet().stream().findFirst() : Optional.empty());
    }

    private static CatalogEntry entry(String name) {
        // a request may select only what the page lists, not any class by its name
        return Catalog.all().stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .or(() -> Catalog.ofProtocol(name))
                .orElseThrow(() -> new HttpStatusException(404, "scenario=" + name + " is unknown"));
    }
}
