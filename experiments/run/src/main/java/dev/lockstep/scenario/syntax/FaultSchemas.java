package dev.lockstep.scenario.syntax;

import static dev.lockstep.scenario.syntax.FaultSyntax.GROUPS;
import static dev.lockstep.scenario.syntax.FaultSyntax.LASTS;
import static dev.lockstep.scenario.syntax.FaultSyntax.NODE;
import static dev.lockstep.scenario.syntax.TypeSchemas.DESCRIPTION;

import com.google.common.collect.Iterators;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Extends the schemas of the fault records to the {@linkplain FaultSyntax syntax of scenario files}. */
final class FaultSchemas {

    private static final String PROPERTIES = "properties";
    private static final String REQUIRED = "required";

    private final TypeSchemas types;

    private FaultSchemas(TypeSchemas types) {
        this.types = types;
    }

    static void widen(TypeSchemas types) {
        FaultSchemas schemas = new FaultSchemas(types);
        for (FaultSyntax kind : FaultSyntax.all().values()) {
            schemas.widen(kind, schemas.definition(kind.type()));
            if (!Fault.class.isAssignableFrom(kind.type())) {
                ObjectNode choice = schemas.definition(Fault.class)
                        .withArrayProperty("oneOf")
                        .addObject();
                choice.put("type", "object").put("additionalProperties", false);
                choice.putObject(PROPERTIES).set(kind.name(), types.ofKind(kind.type()));
                choice.putArray(REQUIRED).add(kind.name());
            }
        }
        schemas.definition(Trigger.class)
                .withObjectProperty(PROPERTIES)
                .withObjectProperty(FaultSyntax.INJECT)
                .setAll(listOf(schemas.injectedFault()).put("minItems", 1));
    }

    /** Returns the schema of a fault that a trigger can inject, in which {@code at} is optional. */
    private ObjectNode injectedFault() {
        ObjectNode choice = JsonTrees.emptyObject().put("type", "object").put("additionalProperties", false);
        choice.put("minProperties", 1).put("maxProperties", 1);
        for (FaultSyntax kind : FaultSyntax.all().values()) {
            if (Trigger.canInject(kind.type())) {
                ObjectNode schema = definition(kind.type()).deepCopy();
                Iterators.removeIf(
                        schema.withArrayProperty(REQUIRED).values().iterator(),
                        field -> JsonNodes.text(field).equals(FaultSyntax.AT));
                choice.withObjectProperty(PROPERTIES).set(kind.name(), schema);
            }
        }
        return define("InjectedFault", choice);
    }

    private void widen(FaultSyntax kind, ObjectNode schema) {
        ObjectNode properties = schema.withObjectProperty(PROPERTIES);
        String downtime = kind.downtime();
        if (downtime != null) {
            ObjectNode alias =
                    properties.withObjectProperty(downtime).deepCopy().without("default");
            properties.set(LASTS, alias.put(DESCRIPTION, "Another name for `restartAfter`, `takes` or `downtime`."));
            allowInstead(schema, downtime, List.of(downtime, LASTS));
        }
        for (String field : kind.selectors()) {
            allow(properties, field, FaultTargets.REGION_FIELDS.contains(field) ? regions() : nodes());
            if (!field.equals(FaultSyntax.NODES) || !kind.components().contains(field)) {
                properties.withObjectProperty(field).put(DESCRIPTION, "Selects the target. Set only one such field.");
            }
        }
        if (kind.type() != Trigger.class) {
            properties.withObjectProperty(FaultSyntax.AT).put(DESCRIPTION, "The time since the start of the run.");
        }
        if (kind.acceptsGroup()) {
            properties.set(
                    FaultTargets.GROUP,
                    types.of(int.class).put(DESCRIPTION, "The group of its roles and node ids. Default: 0."));
        }
        allowInstead(schema, NODE, kind.selectors());
        FaultSyntax.NODE_LISTS.stream().filter(properties::has).forEach(field -> allow(properties, field, nodes()));
        if (properties.has(GROUPS)) {
            allow(properties, GROUPS, listOf(nodes()));
        }
        if (!kind.repetition().isEmpty()) {
            properties.setAll(types.ofRecord(FaultSyntax.Repetition.class, null).withObjectProperty(PROPERTIES));
        }
    }

    private static void allow(ObjectNode properties, String field, ObjectNode form) {
        properties.set(field, properties.has(field) ? anyOf(properties.get(field), form) : form);
    }

    /** Replaces a required field by the requirement that at least one of the alternatives is present. */
    private static void allowInstead(ObjectNode schema, String field, List<String> alternatives) {
        ArrayNode required = schema.withArrayProperty(REQUIRED);
        for (int i = required.size() - 1; i >= 0; i--) {
            if (JsonNodes.text(required.get(i)).equals(field)) {
                required.remove(i);
                ArrayNode choices =
                        schema.withArrayProperty("allOf").addObject().putArray("anyOf");
                alternatives.forEach(
                        name -> choices.addObject().putArray(REQUIRED).add(name));
            }
        }
    }

    private ObjectNode definition(Class<?> type) {
        String reference = JsonNodes.text(types.of(type).path("$ref"));
        return (ObjectNode) types.definitions().get(reference.substring(reference.lastIndexOf('/') + 1));
    }

    private ObjectNode nodes() {
        ObjectNode selector = JsonTrees.emptyObject().put("type", "object").put("additionalProperties", false);
        selector.put("minProperties", 1).put("maxProperties", 2);
        ObjectNode target = types.of(NodeTarget.class);
        ObjectNode sample = sample();
        for (String field : FaultSyntax.SELECTORS) {
            selector.withObjectProperty(PROPERTIES)
                    .set(
                            field,
                            FaultTargets.REGION_FIELDS.contains(field)
                                    ? regions()
                                    : anyOf(target, sample, listOf(target)));
        }
        selector.withObjectProperty(PROPERTIES).set(FaultTargets.GROUP, types.of(int.class));
        return define("NodeSelection", anyOf(target, selector, sample, listOf(anyOf(target, selector, sample))));
    }

    private ObjectNode sample() {
        ObjectNode sample = JsonTrees.emptyObject().put("type", "object").put("additionalProperties", false);
        ObjectNode properties = sample.putObject(PROPERTIES);
        properties.set(FaultTargets.COUNT, types.of(int.class));
        properties.set(FaultTargets.SHARE, anyOf(types.of(double.class), types.of(String.class)));
        properties.set(FaultTargets.OF, types.of(String.class));
        properties.set(FaultTargets.GROUP, types.of(int.class));
        ArrayNode amounts = sample.putArray("oneOf");
        amounts.addObject().putArray(REQUIRED).add(FaultTargets.COUNT);
        amounts.addObject().putArray(REQUIRED).add(FaultTargets.SHARE);
        return define("NodeSample", sample);
    }

    private ObjectNode regions() {
        return define("RegionSelection", anyOf(types.of(String.class), listOf(types.of(String.class))));
    }

    private ObjectNode define(String name, ObjectNode schema) {
        types.definitions().set(name, schema);
        return JsonTrees.emptyObject().put("$ref", "#/$defs/" + name);
    }

    private static ObjectNode listOf(JsonNode item) {
        return JsonTrees.emptyObject().put("type", "array").set("items", item);
    }

    private static ObjectNode anyOf(JsonNode... choices) {
        ObjectNode either = JsonTrees.emptyObject();
        either.putArray("anyOf").addAll(List.of(choices));
        return either;
    }
}
