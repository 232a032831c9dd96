package dev.lockstep.scenario.settings;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a record that Java code has passed as a file would: only the parts in which it differs from the value that it replaces. */
public final class ChangedParts {

    private ChangedParts() {}

    /** Returns the written fields of a record, with the parts that have changed from one value to the next. */
    public static ObjectNode write(JsonNode written, Record before, Record after) {
        JsonNode changed = LockstepMapper.json().toTree(after);
        if (before.getClass() != after.getClass()) {
            return (ObjectNode) changed;
        }
        ObjectNode parts = written instanceof ObjectNode own ? own.deepCopy() : JsonTrees.emptyObject();
        write(parts, after.getClass(), LockstepMapper.json().toTree(before), changed);
        return parts;
    }

    private static void write(ObjectNode parts, Class<?> type, JsonNode before, JsonNode after) {
        partsOf(type).forEach((name, part) -> {
            JsonNode old = before.path(name);
            JsonNode value = after.path(name);
            if (old.equals(value)) {
                return;
            }
            boolean isAbbreviated = parts.has(name) && !parts.path(name).isObject();
            if (!isAbbreviated && isSection(part, old) && isSection(part, value)) {
                write(parts.withObjectProperty(name), part, old, value);
            } else {
                parts.set(name, value.isMissingNode() ? parts.nullNode() : value);
            }
        });
    }

    /** Returns whether a value is a record whose parts a file sets one by one, unlike a list or a distribution. */
    static boolean isSection(Class<?> type, JsonNode value) {
        return type.isRecord()
                && value.isObject()
                && value.properties().stream().map(Map.Entry::getKey).allMatch(partsOf(type)::containsKey);
    }

    /** Returns the type of each field of a record, by name. */
    static Map<String, Class<?>> partsOf(Class<?> type) {
        Map<String, Class<?>> parts = new LinkedHashMap<>();
        for (RecordComponent component : RecordClass.of(type).components()) {
            if (!UnsetFields.isTracker(component)) {
                parts.put(LockstepMapper.fieldName(component), component.getType());
            }
        }
        return parts;
    }
}
