package dev.lockstep.scenario.syntax;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.OperationMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Short spellings of the most common fields. They are replaced by their full paths when they are read, so a scenario never contains
 * one. The set is closed: a general rule for abbreviations would become ambiguous when a field is added.
 */
@Internal
public final class ShortFields {
    static final String NETWORK = "network";
    static final String WORKLOAD = "workload";
    static final String OPEN_LOOP = "openLoop";
    static final String CLOSED_LOOP = "closedLoop";

    /**
     * A short field.
     *
     * @param rest its path below the mesh or the loop
     */
    private record Field(String owner, String name, String rest) {
        String label() {
            return owner + "." + name;
        }
    }

    private record Trip(Duration roundTrip) {}

    private static final Field ROUND_TRIP = new Field(NETWORK, "roundTrip", "delay");
    private static final Field RATE = new Field(WORKLOAD, "rate", "rate");
    private static final List<Field> ALL = List.of(
            new Field(NETWORK, "latency", "delay"),
            ROUND_TRIP,
            RATE,
            new Field(WORKLOAD, "valueSize", "operations.valueSize"),
            new Field(WORKLOAD, "readShare", "operations.readShare"));

    private ShortFields() {}

    static List<String> namesIn(String owner) {
        return ALL.stream()
                .filter(field -> field.owner.equals(owner))
                .map(Field::name)
                .toList();
    }

    /**
     * Moves the short fields of a file to their full paths, and returns its fields.
     *
     * @throws InvalidInputException if a field is spelled twice, or does not exist in this topology or workload
     */
    public static ObjectNode expand(ObjectNode root) {
        ObjectNode written = JsonTrees.emptyObject();
        for (Field field : ALL) {
            if (root.get(field.owner) instanceof ObjectNode owner && owner.has(field.name)) {
                written.set(field.label(), owner.remove(field.name));
            }
        }
        List<FieldAssignment> moves = new ArrayList<>();
        for (Field field : ALL) {
            if (written.hasNonNull(field.label())) {
                JsonNode value = written.get(field.label());
                FieldAssignment move = inFull(
                        field,
                        new FieldAssignment(List.of(field.owner, field.name), value, field.label() + "=" + text(value)),
                        root);
                boolean isMoved = moves.stream().anyMatch(other -> other.path().equals(move.path()));
                if (isMoved || !JsonTrees.at(root, move.path()).isMissingNode()) {
                    throw new InvalidInputException(move.text() + " must not be set together with "
                            + (isMoved ? moves.get(0).text() : String.join(".", move.path()))
                            + ", which sets the same value; remove one of them");
                }
                moves.add(move);
            }
        }
        for (FieldAssignment move : moves) {
            // a name such as YCSB_A supplies the other fields
            if (JsonTrees.at(root, move.path().subList(0, 2)) instanceof ObjectNode loop
                    && move.path().get(2).equals("operations")
                    && OperationMix.presets().get(JsonNodes.text(loop.path("operations"))) != null) {
                loop.set("operations", tree(LockstepMapper.json().bind(loop.get("operations"), OperationMix.class)));
            }
            move.applyTo(root);
        }
        if (!written.isEmpty()
                && root.path(WORKLOAD).isObject()
                && root.path(WORKLOAD).isEmpty()) {
            root.remove(WORKLOAD);
        }
        return root;
    }

    /** Returns the assignment with full paths that has the same effect on these fields. Its text is unchanged. */
    public static FieldAssignment expand(FieldAssignment assignment, JsonNode root) {
        List<String> path = assignment.path();
        if (path.size() == 1 && namesIn(path.get(0)).stream().anyMatch(assignment.value()::has)) {
            ObjectNode alone =
                    JsonTrees.emptyObject().set(path.get(0), assignment.value().deepCopy());
            JsonNode value = expand(alone).get(path.get(0));
            return new FieldAssignment(path, value == null ? alone.nullNode() : value, assignment.text());
        }
        return ALL.stream()
                .filter(field -> path.size() > 1 && path.subList(0, 2).equals(List.of(field.owner, field.name)))
                .findFirst()
                .map(field -> inFull(field, assignment, root))
                .orElse(assignment);
    }

    /** Lets a path turn an open loop without a rate into a closed one, so that {@code workload.valueSize} may come first. */
    public static void selectLoop(ObjectNode root, List<String> path) {
        if (path.size() > 1
                && path.subList(0, 2).equals(List.of(WORKLOAD, CLOSED_LOOP))
                && root.get(WORKLOAD) instanceof ObjectNode workload
                && workload.size() == 1
                && workload.get(OPEN_LOOP) instanceof ObjectNode loop
                && !loop.has(RATE.rest)) {
            workload.set(CLOSED_LOOP, workload.remove(OPEN_LOOP));
        }
    }

    /** Returns a copy for reading, in which each short field has the value at its full path. */
    public static JsonNode readable(JsonNode root) {
        JsonNode copy = root.deepCopy();
        for (Field field : ALL) {
            JsonNode value = JsonTrees.at(root, pathOf(field, kindOf(field, root)));
            if (!value.isMissingNode() && (!field.equals(ROUND_TRIP) || value.isString())) {
                ((ObjectNode) copy.get(field.owner))
                        .set(
                                field.name,
                                field.equals(ROUND_TRIP) ? tree(duration(value).multipliedBy(2)) : value);
            }
        }
        return copy;
    }

    /** Returns an error message that begins with the short spelling of its field, if that has the same value. */
    public static String shortened(String message) {
        return message.replaceFirst("^network\\.topology\\.mesh\\.delay\\b", "network.latency")
                .replaceFirst("^workload\\.\\w+Loop\\.(?:operations\\.)?(rate|valueSize|readShare)\\b", "workload.$1");
    }

    private static FieldAssignment inFull(Field field, FieldAssignment assignment, JsonNode root) {
        String kind = kindOf(field, root);
        String instead = switch (kind) {
            case "mesh", OPEN_LOOP -> "";
            case "regions" -> "they have their own delays, and network.topology={mesh: {delay: 10ms}} replaces them";
            case CLOSED_LOOP -> field.equals(RATE) ? "set clients or workload.closedLoop.outstanding instead" : "";
            case "trace" ->
                field.equals(RATE)
                        ? "set workload.trace.speed instead"
                        : "workload.trace." + field.rest + " applies where the trace has no such column";
            default -> "use the full path, such as workload.phases.0.openLoop." + field.rest;
        };
        if (!instead.isEmpty()) {
            throw new InvalidInputException(assignment.text() + " must not be set with " + kind + "; " + instead);
        }
        List<String> path = new ArrayList<>(pathOf(field, kind));
        path.addAll(assignment.path().subList(2, assignment.path().size()));
        JsonNode value = assignment.value();
        return new FieldAssignment(
                path,
                field.equals(ROUND_TRIP) && !value.isNull()
                        ? tree(duration(value).dividedBy(2))
                        : value,
                assignment.text());
    }

    /** Returns the kind of topology or workload. An unknown name is left for the binding to report. */
    private static String kindOf(Field field, JsonNode root) {
        return field.owner.equals(NETWORK)
                ? (root.at("/network/topology").has("regions") ? "regions" : "mesh")
                : List.of(CLOSED_LOOP, "trace", "phases", "script", "renewals").stream()
                        .filter(root.path(WORKLOAD)::has)
                        .findFirst()
                        .orElse(OPEN_LOOP);
    }

    private static List<String> pathOf(Field field, String kind) {
        String owner = field.owner.equals(NETWORK) ? "network.topology" : WORKLOAD;
        return List.of((owner + "." + kind + "." + field.rest).split("\\."));
    }

    private static Duration duration(JsonNode value) {
        ObjectNode fields = JsonTrees.emptyObject().set(ROUND_TRIP.name, value);
        return JsonTrees.bindUnder(NETWORK, new Trip(Duration.ZERO), fields).roundTrip();
    }

    private static String text(JsonNode value) {
        return value.isValueNode() ? JsonNodes.text(value) : value.toString();
    }

    private static JsonNode tree(Object value) {
        return LockstepMapper.json().toTree(value);
    }
}
