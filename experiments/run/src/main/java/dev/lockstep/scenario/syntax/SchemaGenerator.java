package dev.lockstep.scenario.syntax;

import static dev.lockstep.scenario.syntax.TypeSchemas.DESCRIPTION;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.preset.Presets;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives the JSON Schema (2020-12) of scenario files from the records that they are bound to. */
public final class SchemaGenerator {

    private static final String DIALECT = "https://json-schema.org/draft/2020-12/schema";

    private static final String PROTOCOL = "protocol";
    private static final String OPTIONS = "options";
    private static final String ADMINISTRATION = "administration";

    private SchemaGenerator() {}

    /** Derives the schema, with the options of each protocol on the class path. */
    public static JsonNode create() {
        JsonNode javadoc = JsonNodes.ofResource(SchemaGenerator.class, "javadoc.json");
        return create(name -> javadoc.path(name).stringValue(null));
    }

    /**
     * Derives the schema with other descriptions than those of the resource, which a test generates from the sources.
     *
     * @param javadoc returns the text for a binary class name, with {@code #} and a component or constant, if it has any
     */
    public static JsonNode create(Function<String, @Nullable String> javadoc) {
        TypeSchemas types = new TypeSchemas(javadoc);
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        schema.put("$schema", DIALECT);
        schema.put("title", "Lockstep scenario");
        List<Protocol<?>> protocols = Protocols.all();
        schema.setAll(types.ofRecord(Scenario.class, defaults(protocols.get(0))));
        ArrayNode required = schema.putArray("anyOf");
        required.addObject().putArray("required").add(PROTOCOL);
        required.addObject().putArray("required").add(Presets.PRESET);
        ObjectNode properties = (ObjectNode) schema.get("properties");
        ArrayNode names = cleared(properties, PROTOCOL).put("type", "string").putArray("enum");
        cleared(properties, OPTIONS).put("type", "object");
        cleared(properties, ADMINISTRATION).put("type", "array");
        properties.set(
                ScenarioTree.SEED,
                types.of(long.class).put(DESCRIPTION, "The default of `--seed` for this file. Default: 1."));
        Presets.names()
                .forEach(properties
                        .putObject(Presets.PRESET)
                        .put(DESCRIPTION, "The real system to model, instead of a `protocol`.")
                        .put("type", "string")
                        .putArray("enum")::add);
        ObjectNode settings = properties
                .putObject(Presets.SETTINGS)
                .put(DESCRIPTION, "The settings of the system that `preset` models, or a file with them.");
        ArrayNode forms = settings.putArray("anyOf");
        List.of("object", "array", "string").forEach(type -> forms.addObject().put("type", type));
        properties.set(
                Presets.RTT,
                types.of(Duration.class).put(DESCRIPTION, "With a `preset`, the round-trip time between members."));
        MeasuredParts.FIELDS.forEach(field -> properties.set(field, orName(properties.get(field))));
        ArrayNode choices = schema.putArray("allOf");
        for (Protocol<?> protocol : protocols) {
            names.add(protocol.name());
            choices.add(optionsOf(protocol, types));
        }
        FaultSchemas.widen(types);
        widenOverride(types.definitions().withObjectProperty(NodeOverride.class.getSimpleName()));
        types.definitions()
                .withObjectProperty(NodeOverride.class.getSimpleName())
                .withObjectProperty("properties")
                .set(Presets.SETTINGS, settings);
        allowKinds(types.definitions());
        allowShortFields(properties, types);
        schema.set("$defs", types.definitions());
        return schema;
    }

    /** Adds what {@link ShortFields} removes. */
    private static void allowShortFields(ObjectNode properties, TypeSchemas types) {
        ObjectNode network = properties.withObject("/network/properties");
        network.set(
                "latency", types.of(DurationDistribution.class).put(DESCRIPTION, "Short for `topology.mesh.delay`."));
        network.set("roundTrip", types.of(Duration.class).put(DESCRIPTION, "Twice `latency`, as `ping` reports it."));
        ObjectNode workload = properties.withObjectProperty(ShortFields.WORKLOAD);
        ArrayNode forms = workload.putArray("anyOf");
        forms.addObject().set("$ref", workload.remove("$ref"));
        ObjectNode form = forms.addObject().put("type", "object").put("additionalProperties", false);
        ArrayNode conflicts = form.putObject("not").putArray("anyOf");
        for (String other : List.of(ShortFields.OPEN_LOOP, "rate")) {
            conflicts
                    .addObject()
                    .putArray("required")
                    .add(ShortFields.CLOSED_LOOP)
                    .add(other);
        }
        ObjectNode fields = form.put("minProperties", 1).putObject("properties");
        for (String name : ShortFields.namesIn(ShortFields.WORKLOAD)) {
            JsonNode loop = types.definitions().at("/OpenLoop/properties");
            fields.set(name, loop.has(name) ? loop.get(name) : loop.at("/operations/anyOf/0/properties/" + name));
        }
        fields.set(ShortFields.OPEN_LOOP, types.of(OpenLoop.class));
        fields.set(ShortFields.CLOSED_LOOP, types.of(ClosedLoop.class));
    }

    /** Adds what {@link KindExpansion} removes. */
    private static void allowKinds(ObjectNode definitions) {
        ObjectNode override = definitions.withObject("/NodeOverride/properties");
        ObjectNode nodes = JsonTrees.emptyObject().put("type", "array");
        nodes.set("items", orName(JsonTrees.emptyObject().put("type", "integer")));
        cleared(override, "nodes").setAll(orName(nodes));
        if (definitions.at("/KindOptions/properties") instanceof ObjectNode kind) {
            kind.putObject(KindExpansion.INCLUDE)
                    .put("type", "string")
                    .put(DESCRIPTION, "`zookeeper`, `kafka`, or a YAML file with defaults for these fields.");
        }
    }

    private static void widenOverride(ObjectNode override) {
        ObjectNode properties = override.withObjectProperty("properties");
        ArrayNode targets = override.putArray("oneOf");
        targets.addObject().set("required", override.remove("required"));
        for (String selector : Layout.SELECTORS) {
            ArrayNode types = properties
                    .putObject(selector)
                    .put(DESCRIPTION, "Selects the replicas by their location, instead of `nodes`.")
                    .putArray("type")
                    .add("string")
                    .add("array");
            if (selector.startsWith(Layout.MACHINE)) {
                types.add("integer");
            }
            targets.addObject().putArray("required").add(selector);
        }
    }

    private static void allowLocations(Record options, ObjectNode properties) {
        if (LocationExpansion.acceptsLocations(options, LocationExpansion.WITNESSES)) {
            ObjectNode witnesses = properties.withObjectProperty(LocationExpansion.WITNESSES);
            witnesses.remove("anyOf");
            witnesses.putArray("type").add("array").add("string").add("object");
            witnesses
                    .putObject("items")
                    .putArray("type")
                    .add("integer")
                    .add("string")
                    .add("object");
        }
        if (LocationExpansion.acceptsLocations(options, LocationExpansion.PRIORITIES)) {
            ObjectNode priorities = properties.withObjectProperty(LocationExpansion.PRIORITIES);
            priorities.remove("anyOf");
            priorities.putObject("items").put("type", "integer");
            priorities.putArray("type").add("array").add("object");
            priorities.putObject("additionalProperties").put("type", "integer");
        }
    }

    /** Removes all but the description from the schema of a field, and returns it. */
    private static ObjectNode cleared(ObjectNode properties, String field) {
        return properties.withObjectProperty(field).retain(DESCRIPTION);
    }

    private static ObjectNode orName(JsonNode part) {
        ObjectNode either = JsonTrees.emptyObject();
        either.putArray("anyOf").add(part).addObject().put("type", "string");
        return either;
    }

    private static JsonNode defaults(Protocol<?> protocol) {
        return LockstepMapper.json().toTree(Scenario.builder(protocol.name()).build());
    }

    /** Returns a conditional schema that applies this protocol's options and actions if a scenario names it. */
    private static ObjectNode optionsOf(Protocol<?> protocol, TypeSchemas types) {
        ObjectNode choice = JsonNodeFactory.instance.objectNode();
        ObjectNode condition = choice.putObject("if");
        condition.putArray("required").add(PROTOCOL);
        condition.putObject("properties").putObject(PROTOCOL).put("const", protocol.name());
        Record options = protocol.defaultOptions();
        ObjectNode properties = choice.putObject("then").putObject("properties");
        properties.set(
                OPTIONS,
                types.ofRecord(options.getClass(), LockstepMapper.json().toTree(options)));
        allowLocations(options, properties.withObjectProperty(OPTIONS).withObjectProperty("properties"));
        properties.set(ADMINISTRATION, administrationOf(protocol, types));
        return choice;
    }

    /** Returns the schema of the {@code administration} list, which must be empty if the protocol has no actions. */
    private static ObjectNode administrationOf(Protocol<?> protocol, TypeSchemas types) {
        ObjectNode list = JsonNodeFactory.instance.objectNode().put("type", "array");
        Class<?> actions = protocol.actions();
        if (actions == null) {
            return list.put("maxItems", 0);
        }
        ObjectNode item = list.putObject("items").put("type", "object").put("additionalProperties", false);
        item.putArray("required").add("at").add("action");
        item.putObject("properties")
                .set("at", types.of(Duration.class))
                .set("group", types.of(int.class))
                .set("action", types.of(actions));
        return list;
    }
}
