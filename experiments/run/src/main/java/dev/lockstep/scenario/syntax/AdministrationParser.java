package dev.lockstep.scenario.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Parses the {@code administration} list of a scenario. The protocol defines the syntax of each action. */
public final class AdministrationParser {

    private static final String FIELD = "administration";
    private static final String AT = "at";
    private static final String ACTION = "action";
    private static final String GROUP = "group";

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
        for (JsonNode item : list) {
            actions.add(read(item, FIELD + "[" + actions.size() + "]", protocol));
        }
        return actions;
    }

    private static ScheduledAction read(JsonNode item, String path, Protocol<?> protocol) {
        Class<? extends AdministrativeAction> family = protocol.actions();
        if (family == null) {
            throw new InvalidInputException(
                    path + "=" + item + " must be omitted: protocol " + protocol.name() + " has no actions");
        }
        if (!item.isObject() || !item.has(AT) || !item.has(ACTION)) {
            throw new InvalidInputException(path + "=" + item + " must be an object with at and action");
        }
        for (Iterator<String> fields = item.fieldNames(); fields.hasNext(); ) {
            String field = fields.next();
            if (!field.equals(AT) && !field.equals(ACTION) && !field.equals(GROUP)) {
                throw new InvalidInputException(path + "." + field + " is unknown (known: at, action, group)");
            }
        }
        Duration at = bind(item.get(AT), path + "." + AT, Duration.class);
        AdministrativeAction action = bind(item.get(ACTION), path + "." + ACTION, family);
        int group = item.hasNonNull(GROUP) ? bind(item.get(GROUP), path + "." + GROUP, Integer.class) : 0;
        try {
            return new ScheduledAction(at, action, group);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(path + "." + e.getMessage(), e);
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
