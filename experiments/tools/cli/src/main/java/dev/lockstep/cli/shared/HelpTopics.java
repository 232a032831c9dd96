package dev.lockstep.cli.shared;

import com.google.common.base.CharMatcher;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.report.MetricReference;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.settings.ScenarioSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/**
 * Explains the topics of {@code lockstep help}. It has no descriptions of its own: they come from the parser, the
 * scenario schema, the catalogs of {@code lockstep list}, the metric registry, and the Javadoc of the checks, which a
 * test copies to a resource.
 */
public final class HelpTopics {

    private static final int MAX_SUGGESTIONS = 4;
    private static final int MAX_NAMED = 8;

    /** One meaning of a name, which is printed under a title such as {@code equivocate (behaviour)}. */
    private record Meaning(String name, String kind, List<String> lines) {}

    private final List<String> commands;
    private final List<ScenarioField> fields = ScenarioField.all(ScenarioSchema.create());

    // by the key of each name
    private final ListMultimap<String, ScenarioField> bySpelling = LinkedListMultimap.create();
    private final ListMultimap<String, Meaning> options = LinkedListMultimap.create();
    private final ListMultimap<String, Meaning> declared = LinkedListMultimap.create();

    public HelpTopics(CommandLine root) {
        this.commands = commands(root).skip(1).map(HelpTopics::name).toList();
        addOptions(root);
        fields.forEach(field -> field.spellings().forEach(name -> bySpelling.put(key(name), field)));
        for (JsonNode check : JsonNodes.ofResource(HelpTopics.class, "checks.json")) {
            declare(
                    List.of(JsonNodes.text(check.path("name"))),
                    JsonNodes.text(check.path("kind")),
                    JsonNodes.text(check.path("description")).lines().toList());
        }
        for (ListCommand.Topic topic : ListCommand.Topic.values()) {
            if (topic != ListCommand.Topic.FAULTS) {
                String kind = topic.word().replaceFirst("s$", "");
                ListCommand.items(topic).forEach(item -> declare(List.of(item.name()), kind, describe(topic, item)));
            }
        }
        LockstepMapper.json()
                .toTree(new MetricReference(Protocols.all()).toJson())
                .path("metrics")
                .forEach(this::addMetric);
        Protocols.all().forEach(this::addChecks);
    }

    /** Returns the form in which names are compared, so that {@code Open-loop} is {@code openLoop}. */
    private static String key(String name) {
        return CharMatcher.anyOf("-_ ").removeFrom(name).toLowerCase(Locale.ROOT);
    }

    private List<String> describe(ListCommand.Topic topic, ListCommand.Item item) {
        if (topic != ListCommand.Topic.PROTOCOLS) {
            return List.of(item.description());
        }
        List<String> names = fields.stream()
                .filter(field ->
                        field.protocol().equals(item.name()) && field.parent().equals("options"))
                .map(ScenarioField::leaf)
                .toList();
        return names.isEmpty()
                ? List.of(item.description())
                : List.of(item.description(), "options: " + String.join(", ", names));
    }

    /** Returns a command and all commands below it. */
    public static Stream<CommandLine> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTopics::commands));
    }

    /** Returns the words that select a command, such as {@code baseline save}. */
    public static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName().replaceFirst("^lockstep ?", "");
    }

    private void addOptions(CommandLine root) {
        Map<Map.Entry<String, String>, List<String>> users = new LinkedHashMap<>();
        commands(root).skip(1).forEach(command -> {
            for (OptionSpec option : command.getCommandSpec().options()) {
                String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
                String text = String.join(", ", OptionNames.of(option)) + value + ": "
                        + String.join(" ", option.description());
                OptionNames.of(option)
                        .forEach(name -> users.computeIfAbsent(Map.entry(name, text), unseen -> new ArrayList<>())
                                .add(name(command)));
            }
        });
        users.forEach((option, names) -> options.put(
                key(option.getKey()),
                new Meaning(
                        option.getKey(),
                        "command-line option",
                        List.of(option.getValue(), "commands: " + String.join(", ", names)))));
    }

    private void addMetric(JsonNode metric) {
        List<String> names = new ArrayList<>(List.of(JsonNodes.text(metric.path("name"))));
        metric.path("aliases").forEach(alias -> names.add(JsonNodes.text(alias)));
        List<String> lines = Stream.of("definition", "unit", "better")
                .map(property -> property + ": " + JsonNodes.text(metric.path(property)))
                .toList();
        declare(names, "metric, " + JsonNodes.text(metric.path("scope")), lines);
    }

    private void addChecks(Protocol<?> protocol) {
        try {
            for (Invariant check : ScenarioTree.parse("protocol: " + protocol.name())
                    .bind()
                    .deployment()
                    .invariants()) {
                if (!declared.containsKey(key(check.name()))) {
                    declare(List.of(check.name()), "check", List.of("An invariant of " + protocol.name() + "."));
                }
            }
        } catch (InvalidInputException needsSettings) {
            // the protocol has no default scenario, so its invariants are unknown
        }
    }

    private void declare(List<String> names, String kind, List<String> lines) {
        names.forEach(name -> declared.put(key(name), new Meaning(name, kind, lines)));
    }

    /**
     * Returns the lines that explain each meaning of a topic.
     *
     * @throws InvalidInputException if the topic is unknown; the message suggests similar ones
     */
    public List<String> explain(String topic) {
        String name = topic.replaceAll("\\[\\d*]|\\.\\d+(?=\\.)", "");
        List<String> others = new ArrayList<>();
        List<Meaning> meanings = new ArrayList<>(options.get(key(name)));
        if (name.startsWith("-") && !meanings.isEmpty()) {
            return format(meanings, others);
        }
        meanings.addAll(declared.get(key(name)));
        meanings.addAll(explain(bySpelling.get(key(name)), others));
        if (meanings.isEmpty()) {
            // electionTimeout stands for electionTimeoutMin and electionTimeoutMax, and LEASE for reads.mode
            meanings.addAll(explain(
                    fields.stream()
                            .filter(field -> startsWithWords(field.leaf(), name)
                                    || field.values()
                                            .anyMatch(value -> key(value).equals(key(name))))
                            .toList(),
                    others));
        }
        if (meanings.isEmpty()) {
            throw unknown(topic);
        }
        return format(meanings, others);
    }

    /** Explains the least nested of some fields, and adds the names of the next to {@code others}. */
    private List<Meaning> explain(List<ScenarioField> matching, List<String> others) {
        int depth = matching.stream().mapToInt(ScenarioField::depth).min().orElse(0);
        List<Meaning> meanings = new ArrayList<>();
        for (ScenarioField field : matching) {
            if (field.depth() == depth && meanings.size() < MAX_NAMED) {
                meanings.add(new Meaning(field.name(), field.kind(), field.facts()));
            } else if (field.depth() <= depth + 1) {
                others.add(field.name());
            }
        }
        return meanings;
    }

    private static boolean startsWithWords(String name, String start) {
        return name.regionMatches(true, 0, start, 0, start.length())
                && name.substring(start.length()).matches("[A-Z]\\w*");
    }

    /** Meanings with the same text are printed once, and a title is not repeated. */
    private static List<String> format(List<Meaning> meanings, List<String> others) {
        Map<List<String>, Set<String>> titles = new LinkedHashMap<>();
        meanings.forEach(meaning -> titles.computeIfAbsent(meaning.lines(), unseen -> new LinkedHashSet<>())
                .add(meaning.name() + " (" + meaning.kind() + ")"));
        List<String> text = new ArrayList<>();
        Set<String> previous = Set.of();
        for (Map.Entry<List<String>, Set<String>> meaning : titles.entrySet()) {
            text.add("");
            if (!meaning.getValue().equals(previous)) {
                text.addAll(ListCommand.wrap("", 2, String.join(", ", meaning.getValue())));
            }
            meaning.getKey().forEach(line -> text.addAll(ListCommand.wrap("  ", 4, line.replace("`", ""))));
            previous = meaning.getValue();
        }
        if (!others.isEmpty()) {
            List<String> named = others.stream().distinct().limit(MAX_NAMED).toList();
            text.add("");
            text.addAll(ListCommand.wrap("See also: ", 2, String.join(", ", named)));
        }
        return text.subList(1, text.size());
    }

    private InvalidInputException unknown(String topic) {
        List<String> known = Stream.of(
                        commands.stream(),
                        fields.stream().filter(field -> field.depth() <= 3).flatMap(ScenarioField::spellings),
                        Stream.concat(declared.values().stream(), options.values().stream())
                                .map(Meaning::name),
                        fields.stream().map(field -> field.leaf().replaceFirst("(Min|Max)$", "")))
                .flatMap(names -> names)
                .distinct()
                .toList();
        String fragment = topic.toLowerCase(Locale.ROOT);
        List<String> similar = Stream.concat(
                        Suggestions.closest(topic, known).stream(),
                        known.stream()
                                .filter(name -> name.toLowerCase(Locale.ROOT).contains(fragment)))
                .distinct()
                .limit(MAX_SUGGESTIONS)
                .toList();
        return new InvalidInputException("topic=" + topic + " is unknown"
                + (similar.isEmpty() ? "" : ", did you mean " + String.join(" or ", similar) + "?")
                + " (see " + CommandLines.mention("help --help") + " and " + CommandLines.mention("list") + ")");
    }
}
