package dev.lockstep.cli;

import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.settings.ScenarioSchema;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;

/** What users write and read beside Java, one name a line: commands and options, fields of scenarios, fields of results. */
final class UserNames {

    private static final Pattern OURS = Pattern.compile("dev\\.lockstep\\.(raft|pbft|gossip|queueing|catalog)\\..*");
    /** Which kinds of messages, groups of clients and unreliable percentiles there are is a matter of the run. */
    private static final Pattern OF_THE_RUN =
            Pattern.compile("\\.(messages|latencyByGroup|cliffsByAccess|histograms)\\.[\\w ]+");

    private static final PrintStream NOWHERE =
            new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8);

    private final SortedSet<String> lines = new TreeSet<>();

    private UserNames() {}

    /** Commands with their options and arguments; a value that an option takes is a part of it. */
    static SortedSet<String> commands() {
        UserNames names = new UserNames();
        names.addCommand("", Lockstep.commandLine(new Terminal(NOWHERE, NOWHERE)));
        return names.lines;
    }

    private void addCommand(String path, CommandLine command) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String name : option.names()) {
                lines.add(path + name + value(option));
            }
        }
        for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
            lines.add(path + "argument " + argument.index() + value(argument));
        }
        for (Map.Entry<String, CommandLine> below : command.getSubcommands().entrySet()) {
            lines.add(path + below.getKey());
            addCommand(path + below.getKey() + " ", below.getValue());
        }
    }

    private static String value(ArgSpec argument) {
        return (argument.arity().max() == 0 ? "" : " VALUE") + (argument.required() ? " required" : "");
    }

    /** Fields of scenarios with their types and words, those of options of protocols, and the names that fields can have. */
    static SortedSet<String> scenarioFields() {
        UserNames names = new UserNames();
        JsonNode schema = LockstepMapper.json().toTree(ScenarioSchema.create());
        names.addSchema("scenario", schema);
        schema.path("$defs").properties().forEach(type -> names.addSchema(type.getKey(), type.getValue()));
        names.lines.removeIf(line -> line.startsWith("scenario.protocol = ") || line.startsWith("EchoProtocol."));
        for (Protocol<?> protocol : ServiceLoader.load(Protocol.class)) {
            if (isOurs(protocol)) {
                names.lines.add("scenario.protocol = " + protocol.name());
                names.addFields(
                        protocol.name() + " options", LockstepMapper.json().toTree(protocol.defaultOptions()));
                protocol.behaviours()
                        .forEach(behaviour -> names.lines.add(protocol.name() + " behaviour = " + behaviour.name()));
            }
        }
        for (CatalogEntry entry : ServiceLoader.load(CatalogEntry.class)) {
            if (isOurs(entry)) {
                names.lines.add("experiment = " + entry.name());
                Record parameters = entry.parameters();
                if (parameters != null) {
                    names.addFields(
                            entry.name() + " experiment", LockstepMapper.json().toTree(parameters));
                }
            }
        }
        return names.lines;
    }

    /** Tests have protocols and experiments of their own on the class path. */
    private static boolean isOurs(Object service) {
        return OURS.matcher(service.getClass().getName()).matches();
    }

    private void addSchema(String path, JsonNode schema) {
        if (schema.has("type") && !schema.path("type").asString("").equals("null")) {
            lines.add(path + ": " + schema.path("type").asString(""));
        }
        if (schema.has("$ref")) {
            lines.add(path + ": " + schema.path("$ref").asString("").replace("#/$defs/", ""));
        }
        schema.path("enum").forEach(word -> lines.add(path + " = " + word.asString("")));
        schema.path("properties")
                .properties()
                .forEach(field -> addSchema(path + "." + field.getKey(), field.getValue()));
        for (String choice : List.of("anyOf", "oneOf")) {
            schema.path(choice).forEach(chosen -> addSchema(path, chosen));
        }
        if (schema.has("items")) {
            addSchema(path + "[]", schema.path("items"));
        }
    }

    /** The fields of a JSON object that a command prints. */
    static SortedSet<String> printed(String name, String... command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Lockstep.execute(command, new PrintStream(printed, true, StandardCharsets.UTF_8), NOWHERE);
        UserNames names = new UserNames();
        names.addFields(name, LockstepMapper.json().readTree(printed.toString(StandardCharsets.UTF_8)));
        SortedSet<String> fields = new TreeSet<>();
        names.lines.forEach(line -> fields.add(OF_THE_RUN.matcher(line).replaceFirst(".$1.*")));
        return fields;
    }

    private void addFields(String path, JsonNode value) {
        value.properties().forEach(field -> {
            lines.add(path + "." + field.getKey());
            addFields(path + "." + field.getKey(), field.getValue());
        });
        if (value.isArray()) {
            value.forEach(item -> addFields(path + "[]", item));
        }
    }
}
