package dev.lockstep.cli.shared;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.report.MetricReference;
import dev.lockstep.results.Wrapping;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.settings.ScenarioSchema;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Implements {@code lockstep list} and its topics. */
@Command(
        name = "list",
        description = "List the given topic. Default: all topics except metrics.%n",
        synopsisSubcommandLabel = "[TOPIC]",
        commandListHeading = "%nTopics:%n")
public final class ListCommand extends Subcommand {

    /** Every fault has these fields, so the heading names them once. */
    private static final List<String> REPETITION = List.of("every", "times", "until");

    enum Topic {
        EXPERIMENTS("Experiments, for 'lockstep run NAME'"),
        PROTOCOLS("Protocols, for the scenario field 'protocol'"),
        FAULTS("Faults ([optional] fields, plus every, times, until), as in 'faults: [{crash: {node: 0, at: 5s}}]'"),
        BEHAVIOURS("Byzantine behaviours, as in 'byzantine: {node: 0, at: 5s, behaviour: silent}'");

        private final String heading;

        Topic(String heading) {
            this.heading = heading;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One row of a list. */
    record Item(String name, String description) {}

    private final List<Topic> topics;

    private ListCommand(Terminal terminal, Topic... topics) {
        super(terminal, SharedOption.JSON);
        this.topics = List.of(topics);
    }

    /** Builds the parser for {@code list}, with a subcommand for each topic. */
    public static CommandLine withTopics(Function<String, CommandSpec> commands, Terminal terminal) {
        CommandLine list = new ListCommand(terminal, Topic.values()).parser(commands);
        for (Topic topic : Topic.values()) {
            CommandLine parser =
                    new ListCommand(terminal, topic).parser(commands).setCommandName(topic.word());
            parser.getCommandSpec().usageMessage().description(topic.heading + ".");
            list.addSubcommand(parser);
        }
        return list.addSubcommand(new Metrics(terminal).parser(commands));
    }

    @Override
    protected int execute() {
        Map<String, List<Item>> lists = new LinkedHashMap<>();
        topics.forEach(topic -> lists.put(topic.word(), items(topic)));
        session.print(() -> lists, this::print);
        return ExitCode.HELD;
    }

    private void print(PrintStream out) {
        for (Topic topic : topics) {
            List<Item> items = items(topic);
            int width =
                    items.stream().mapToInt(item -> item.name().length()).max().orElse(0);
            out.println(topic.heading + ":");
            items.forEach(item -> printRow(item, width, out));
            out.println();
        }
        Set<String> subtopics = session.command().subcommands().keySet();
        if (!subtopics.isEmpty()) {
            out.println("Topics for 'lockstep list TOPIC': " + String.join(", ", subtopics));
        }
    }

    /** Prints the name and wraps the description within its column. */
    private static void printRow(Item item, int nameWidth, PrintStream out) {
        String name = "  " + item.name() + " ".repeat(nameWidth - item.name().length() + 2);
        wrap(name, name.length(), item.description()).forEach(out::println);
    }

    /** Wraps text after {@code start}, and indents the later lines. */
    static List<String> wrap(String start, int indent, String text) {
        return Wrapping.of(start + text.strip().replaceAll("\\s+", " "), indent);
    }

    static List<Item> items(Topic topic) {
        return switch (topic) {
            case EXPERIMENTS ->
                Catalog.all().stream()
                        .map(entry -> new Item(entry.name(), entry.description()))
                        .toList();
            case PROTOCOLS ->
                Protocols.all().stream()
                        .map(protocol -> new Item(protocol.name(), protocol.description()))
                        .toList();
            case FAULTS -> faults();
            case BEHAVIOURS -> behaviours();
        };
    }

    /** Derives the list of faults from the schema, so that a new fault type needs no entry here. */
    private static List<Item> faults() {
        JsonNode schema = ScenarioSchema.create();
        List<Item> items = new ArrayList<>();
        for (JsonNode kind : schema.at("/$defs/Fault/oneOf")) {
            for (Map.Entry<String, JsonNode> fault : kind.path("properties").properties()) {
                JsonNode type =
                        schema.at(JsonNodes.text(fault.getValue().path("$ref")).substring(1));
                items.add(new Item(fault.getKey(), fields(type)));
            }
        }
        return items;
    }

    private static String fields(JsonNode type) {
        List<String> required = new ArrayList<>();
        type.path("required").forEach(field -> required.add(JsonNodes.text(field)));
        type.path("allOf").forEach(choice -> required.add(JsonNodes.text(choice.at("/anyOf/0/required/0"))));
        boolean repeats = type.path("properties").has("every");
        return type.path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .filter(field -> !repeats || !REPETITION.contains(field))
                .map(field -> required.contains(field) ? field : "[" + field + "]")
                .collect(Collectors.joining(", "));
    }

    private static List<Item> behaviours() {
        List<Item> items = new ArrayList<>();
        new Behaviours(List.of()).all().forEach(behaviour -> items.add(item("any protocol", behaviour)));
        for (Protocol<?> protocol : Protocols.all()) {
            protocol.behaviours().forEach(behaviour -> items.add(item(protocol.name(), behaviour)));
        }
        return items;
    }

    private static Item item(String scope, ByzantineBehaviour behaviour) {
        return new Item(
                behaviour.name(), scope + (behaviour.isForClients() ? " client: " : ": ") + behaviour.description());
    }

    @Command(name = "metrics", description = "Metrics with their aliases, unit, better direction and definition.")
    private static final class Metrics extends Subcommand {

        @Option(names = "--protocol", paramLabel = "NAME", description = "Omit the metrics of other protocols.")
        @Nullable
        String protocol;

        Metrics(Terminal terminal) {
            super(terminal, SharedOption.JSON);
        }

        @Override
        protected int execute() {
            List<Protocol<?>> all = Protocols.all();
            List<Protocol<?>> chosen = all.stream()
                    .filter(one -> protocol == null || Suggestions.isSameName(one.name(), protocol))
                    .toList();
            if (protocol != null && chosen.isEmpty()) {
                throw new InvalidInputException("--protocol "
                        + Suggestions.unknown(
                                protocol, all.stream().map(Protocol::name).toList()));
            }
            MetricReference reference = new MetricReference(chosen);
            session.print(reference::toJson, reference::print);
            return ExitCode.HELD;
        }
    }
}
