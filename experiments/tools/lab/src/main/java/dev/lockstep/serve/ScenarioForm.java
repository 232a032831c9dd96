package dev.lockstep.serve;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.store.CommandForm;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Presents a catalog scenario, or a protocol's default scenario, as editable form fields, and validates the submitted values. */
final class ScenarioForm {

    static final String SEED = "seed";
    static final String THRESHOLDS = "thresholds";

    /** The protocols that the list starts with. The first is preselected. */
    private static final List<String> FIRST = List.of("raft", "pbft", "gossip");

    /** Longer lists, such as traces, are not shown as form fields. */
    private static final int MAX_ITEMS = 20;

    private static final Pattern WORD = Pattern.compile("\\w[\\w.-]*");
    private static final Pattern LINE = Pattern.compile(", line \\d+(?=:)");

    private static final Pattern LATENCY_ERROR = Pattern.compile("(network\\.latency=[^{]*?) must .*shiftedLogNormal");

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

        /** A blank field keeps the scenario's value; {@code null} unsets it. */
        RunRequest {
            fields = new LinkedHashMap<>(Maps.filterValues(fields, value -> !value.isBlank()));
        }

        /** Returns the non-blank thresholds. */
        List<String> bounds() {
            return thresholds == null
                    ? List.of()
                    : thresholds.stream().filter(text -> !text.isBlank()).toList();
        }

        /** Returns the edited fields by the paths that the form shows. */
        Map<String, String> parameters() {
            Map<String, String> parameters = new LinkedHashMap<>();
            fields.forEach((path, value) -> parameters.put(ShortFields.shortened(path), value));
            return parameters;
        }

        List<String> assignments() {
            List<String> assignments = new ArrayList<>();
            parameters().forEach((path, value) -> assignments.add(path + "=" + value));
            return assignments;
        }
    }

    /**
     * A validation error.
     *
     * @param field the field's path, {@code seed} or {@code thresholds}; empty if the field cannot be determined
     */
    record FieldError(String field, String message) {}

    /**
     * The result of validation: a runnable scenario, or the errors.
     *
     * @param request the request, with the fields that follow from its edits
     * @param values the value of each field in the scenario; empty if that could reveal the contents of a file
     */
    record Checked(
            RunRequest request,
            @Nullable Scenario scenario,
            long seed,
            Thresholds thresholds,
            List<FieldError> mistakes,
            Map<String, String> values) {

        /** Returns the remarks on edited fields that are valid, by path. */
        Map<String, String> remarks() {
            Map<String, String> remarks = FieldAdvice.remarks(request.fields());
            mistakes.forEach(mistake -> remarks.remove(mistake.field()));
            return remarks;
        }
    }

    /**
     * An entry of the list. Without client load, a run has no throughput or latency to chart.
     *
     * @param plain whether it is the default scenario of a protocol
     */
    record Choice(String name, String description, boolean hasLoad, boolean plugIn, boolean plain) {}

    /**
     * Returns the protocols and the catalog's scenarios, starting with the one to preselect.
     *
     * @param prefersPlugIns whether third-party entries come first
     */
    static List<Choice> scenarios(boolean prefersPlugIns) {
        Map<String, Optional<Choice>> choices = new LinkedHashMap<>();
        for (CatalogEntry entry : Catalog.all()) {
            choices.put(
                    entry.name(),
                    isOneRun(entry)
                            ? choice(entry, !CommandForm.isBuiltIn(entry.getClass()), false)
                            : Optional.empty());
        }
        for (Protocol<?> protocol : Protocols.all()) {
            choices.computeIfAbsent(
                    protocol.name(), name -> choice(entry(name), !CommandForm.isBuiltIn(protocol.getClass()), true));
        }
        return choices.values().stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing((Choice choice) -> !(prefersPlugIns && choice.plugIn()))
                        .thenComparing(
                                choice -> FIRST.contains(choice.name()) ? FIRST.indexOf(choice.name()) : FIRST.size())
                        .thenComparing(choice -> !choice.plain())
                        .thenComparing(choice -> !choice.hasLoad()))
                .toList();
    }

    /** Returns whether {@code run} executes the entry's scenario once, which is all that a job does. */
    private static boolean isOneRun(CatalogEntry entry) {
        return Catalog.runsOnlyItsScenario(entry) && entry.trials() == 1;
    }

    private static Optional<Choice> choice(CatalogEntry entry, boolean isPlugIn, boolean isPlain) {
        try {
            return Optional.of(
                    new Choice(entry.name(), entry.description(), hasLoad(entry.scenario()), isPlugIn, isPlain));
        } catch (IllegalArgumentException e) {
            // a protocol may reject the default scenario; selecting a plug-in shows its author why
            return Optional.of(new Choice(entry.name(), entry.description(), false, isPlugIn, isPlain))
                    .filter(Choice::plugIn);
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

    /** Returns the fields of a scenario, with its own protocol if {@code protocol} is null. */
    static Fields fields(String name, @Nullable String protocol, FieldChoices choices) {
        Scenario scenario = entry(name).scenario();
        if (protocol != null) {
            scenario = ScenarioTree.asWritten(scenario)
                    .with(List.of(FieldPaths.PROTOCOL + "="
                            + Protocols.named(protocol).name()))
                    .bind();
        }
        Map<String, String> fields = valuesOf(scenario);
        Map<String, List<String>> allowed = new LinkedHashMap<>(choices.of(scenario.protocol(), fields.keySet()));
        allowed.put(
                FieldPaths.PROTOCOL,
                scenarios(false).stream()
                        .map(Choice::name)
                        .filter(known -> Catalog.ofProtocol(known).isPresent())
                        .toList());
        return new Fields(
                fields, allowed, Maps.toMap(fields.keySet(), FieldLabels::of), FieldLabels.leading(fields.keySet()));
    }

    private static Map<String, String> valuesOf(Scenario scenario) {
        Map<String, String> fields = new LinkedHashMap<>();
        addFields("", ScenarioTree.asWritten(scenario).withDefaults().toJson(), fields);
        fields.keySet().removeAll(List.of("name", "description"));
        return fields;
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
            fields.put(path, node.isNull() ? "" : node.isValueNode() ? JsonNodes.text(node) : inYaml(node));
        }
    }

    /** Formats a composite value as the manual writes it, such as {@code {uniform: {min: 5ms, max: 15ms}}}. */
    private static String inYaml(JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream()
                    .map(field -> inYaml(StringNode.valueOf(field.getKey())) + ": " + inYaml(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (node.isArray()) {
            return Streams.stream(node).map(ScenarioForm::inYaml).collect(Collectors.joining(", ", "[", "]"));
        }
        boolean needsNoQuotes = node.isString()
                && WORD.matcher(node.stringValue(null)).matches()
                && LockstepMapper.yaml().write(node).strip().equals(node.stringValue(null));
        return needsNoQuotes ? node.stringValue(null) : node.toString();
    }

    /** Validates a request and attributes each error to its field. */
    static Checked check(RunRequest posted) {
        Scenario base = entry(posted.scenario()).scenario();
        RunRequest request = withLoadUntilTheEnd(posted, base);
        List<FieldError> mistakes = new ArrayList<>();
        List<String> files = new ArrayList<>();
        Scenario scenario = bind(ScenarioTree.asWritten(base), request, mistakes, files);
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
        Map<String, String> values = scenario == null || !files.isEmpty() ? Map.of() : valuesOf(scenario);
        return new Checked(request, scenario, seed, thresholds, mistakes, values);
    }

    /**
     * Keeps an unedited stop of the load at its distance from an edited end. Otherwise the rest of a longer run would be idle,
     * which looks like an outage.
     */
    private static RunRequest withLoadUntilTheEnd(RunRequest request, Scenario base) {
        String duration = request.fields().get(DefaultDuration.FIELD);
        Duration stop = base.workload().stop();
        Optional<String> path = valuesOf(base).keySet().stream()
                .filter(field -> field.matches("workload\\.\\w+\\.stop"))
                .findFirst()
                .filter(field -> request.fields().keySet().stream().noneMatch(field::startsWith));
        if (duration == null || stop == null || path.isEmpty()) {
            return request;
        }
        Duration moved;
        try {
            Duration end = DurationText.parse(duration.strip());
            moved = end.minus(Collections.min(List.of(base.duration().minus(stop), end.dividedBy(2))));
        } catch (IllegalArgumentException | ArithmeticException reportedByBinding) {
            return request;
        }
        if (moved.equals(stop) || moved.compareTo(base.workload().start()) <= 0) {
            return request;
        }
        Map<String, String> fields = new LinkedHashMap<>(request.fields());
        fields.put(path.get(), DurationText.format(moved));
        return new RunRequest(request.scenario(), fields, request.seed(), request.thresholds());
    }

    /** Binds the scenario. After an error it drops the offending field and retries, so that all errors are found. */
    private static @Nullable Scenario bind(
            ScenarioTree base, RunRequest request, List<FieldError> mistakes, List<String> files) {
        Map<String, String> left = new LinkedHashMap<>(request.fields());
        while (true) {
            files.clear();
            try {
                return bind(base, left, files);
            } catch (RuntimeException e) {
                if (files.isEmpty() && !(e instanceof InvalidInputException)) {
                    throw e;
                }
                String message = String.valueOf(e.getMessage());
                FieldError mistake = files.isEmpty()
                        ? new FieldError(fieldOf(message, left).orElse(""), shown(message))
                        : withoutFileContents(base, left, message, files);
                mistakes.add(files.isEmpty() ? withAdvice(mistake, base, request) : mistake);
                if (left.remove(mistake.field()) == null) {
                    return null;
                }
            }
        }
    }

    private static FieldError withAdvice(FieldError mistake, ScenarioTree base, RunRequest request) {
        String field = mistake.field();
        Predicate<String> isValid = value -> {
            try {
                var _ = bind(base, Map.of(field, value), new ArrayList<>());
                return true;
            } catch (InvalidInputException _) {
                return false;
            }
        };
        String value = request.fields().getOrDefault(field, "").strip();
        return FieldAdvice.onCommas(request.scenario(), ShortFields.shortened(field), value, isValid)
                .map(advice -> new FieldError(field, advice))
                .orElse(mistake);
    }

    /** Names a field as the form does, and replaces a list of all distributions, which would hide what most users want. */
    private static String shown(String message) {
        String brief = ShortFields.shortened(message);
        Matcher latency = LATENCY_ERROR.matcher(brief);
        return latency.lookingAt()
                ? latency.group(1)
                        + " must be a duration such as 10ms, or a distribution such as {uniform: {min: 5ms, max: 15ms}}"
                : brief;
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
            var _ = ReplicaSettings.classPath(scenario);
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
                return new FieldError(field, shown(message));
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
                .filter(path -> Stream.of(path, ShortFields.shortened(path))
                        .anyMatch(name -> plain.startsWith(name) || plain.contains(" " + name)))
                .max(Comparator.comparingInt(String::length))
                .or(() -> changed.size() == 1 ? changed.keySet().stream().findFirst() : Optional.empty());
    }

    private static CatalogEntry entry(String name) {
        // a request may select only what the page lists, not any class by its name
        CatalogEntry found = Catalog.all().stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .or(() -> Catalog.ofProtocol(name))
                .orElseThrow(() -> new HttpStatusException(404, "scenario=" + name + " is unknown"));
        if (!isOneRun(found)) {
            throw new InvalidInputException("scenario=" + name
                    + " is an experiment with runs of its own; start it in a shell with 'lockstep run " + name + "'");
        }
        return found;
    }
}
