package dev.lockstep.scenario.syntax;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses the {@code administration} list of a scenario. The protocol defines the syntax of each action. */
public final class AdministrationParser {

    private static final String FIELD = "administration";
    private static final String AT = "at";
    private static final String ACTION = "action";
    private static final String GROUP = "group";

    /** The field of an action in which a range stands for one action per id. */
    static final String NODE = "node";

    private AdministrationParser() {}

    /**
     * Parses the list. A missing or null value yields an empty list.
     *
     * @throws InvalidInputException if an entry is invalid
     */
    public static List<ScheduledAction> read(JsonNode list, Protocol<?> protocol) {
        if (list.isMissingNode() || list.isNull()) {
            return List.of();
        }
        if (!list.isArray()) {
            throw new InvalidInputException(
                    FIELD + "=" + list + " must be a list of objects such as {at: 10s, action: ...}");
        }
        List<ScheduledAction> actions = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            actions.addAll(read(list.get(i), FIELD + "[" + i + "]", protocol));
        }
        return actions;
    }

    private static List<ScheduledAction> read(JsonNode item, String path, Protocol<?> protocol) {
        Class<? extends AdministrativeAction> family = protocol.actions();
        if (family == null) {
            throw new InvalidInputException(
                    path + "=" + item + " must be omitted: protocol " + protocol.name() + " has no actions");
        }
        if (!item.isObject() || !item.has(AT) || !item.has(ACTION)) {
            throw new InvalidInputException(path + "=" + item + " must be an object with at and action");
        }
        for (Iterator<String> fields = item.propertyNames().iterator(); fields.hasNext(); ) {
            String field = fields.next();
            if (!field.equals(AT) && !field.equals(ACTION) && !field.equals(GROUP)) {
                throw new InvalidInputException(path + "." + field + " is unknown (known: at, action, group)");
            }
        }
        Duration at = bind(item.get(AT), path + "." + AT, Duration.class);
        List<AdministrativeAction> actions = actions(item.get(ACTION), path + "." + ACTION, family);
        int group = item.hasNonNull(GROUP) ? bind(item.get(GROUP), path + "." + GROUP, Integer.class) : 0;
        try {
            return actions.stream()
                    .map(action -> new ScheduledAction(at, action, group))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(path + "." + e.getMessage(), e);
        }
    }

    private static List<AdministrativeAction> actions(
            JsonNode written, String path, Class<? extends AdministrativeAction> family) {
        try {
            // first as written, because a protocol's own field may accept a string such as 1-2
            return List.of(bind(written, path, family));
        } catch (InvalidInputException e) {
            JsonNode single = written.deepCopy();
            if (!(single.findParent(NODE) instanceof ObjectNode fields)
                    || !IdRange.matches(JsonNodes.text(fields.path(NODE)))) {
                throw e;
            }
            IdRange range = range(path, JsonNodes.text(fields.path(NODE)));
            List<AdministrativeAction> actions = new ArrayList<>();
            for (int id = range.first(); id <= range.last(); id++) {
                fields.put(NODE, id);
                actions.add(bind(single, path, family));
            }
            return actions;
        }
    }

    private static IdRange range(String path, String text) {
        try {
            return IdRange.parse(NODE, text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(path + ": " + e.getMessage(), e);
        }
    }

    private static <T> T bind(JsonNode node, String path, Class<T> type) {
        try {
            return LockstepMapper.json().bind(node, type);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(path + ": " + e.getMessage(), e);
        }
    }
}
