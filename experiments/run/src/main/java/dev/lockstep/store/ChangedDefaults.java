package dev.lockstep.store;

import com.google.common.collect.ImmutableSet;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioTree;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Separates the edits of a scenario from the defaults that have changed since an earlier runtime revision stored it with all its
 * fields. The former defaults are unknown, so a nested field that has been reset to its default also counts as a changed default.
 */
@Internal
public final class ChangedDefaults {

    private final JsonNode now;

    /** The present scenario with the default in place of one field, by that field. */
    private final Map<JsonPointer, JsonNode> withDefault = new HashMap<>();

    private ChangedDefaults(JsonNode now) {
        this.now = now;
    }

    /**
     * Returns a copy of a stored scenario with the present value of each field that has its default. Only edits then differ. Both
     * scenarios must have all their fields, as from {@link ScenarioIdentity}.
     */
    public static JsonNode applyTo(JsonNode stored, JsonNode now) {
        ChangedDefaults defaults = new ChangedDefaults(now);
        JsonNode updated = stored.deepCopy();
        // the other fields, such as the size and the faults, say what is simulated, so a difference in them is an edit
        now.properties().stream()
                .filter(field -> field.getValue().isObject() && updated.isObject())
                .forEach(field -> defaults.update((ObjectNode) updated, JsonPointer.empty(), field.getKey()));
        return updated;
    }

    private void update(ObjectNode owner, JsonPointer ownerPath, String name) {
        JsonPointer path = ownerPath.appendProperty(name);
        JsonNode value = now.at(path);
        if (owner.path(name).equals(value)) {
            return;
        } else if (owner.path(name) instanceof ObjectNode parts && value.isObject()) {
            Set<String> names = ImmutableSet.<String>builder()
                    .addAll(parts.propertyNames().iterator())
                    .addAll(value.propertyNames().iterator())
                    .build();
            names.forEach(part -> update(parts, path, part));
        } else if (isDefault(path) && value.isMissingNode()) {
            owner.remove(name);
        } else if (isDefault(path)) {
            owner.set(name, value);
        }
    }

    /** A part of a distribution cannot be omitted alone, so the fields that contain it are tried too. */
    private boolean isDefault(JsonPointer path) {
        for (JsonPointer omitted = path; !omitted.matches(); omitted = omitted.head()) {
            JsonNode scenario = withDefault.computeIfAbsent(omitted, this::without);
            if (scenario.isObject() && scenario.at(path).equals(now.at(path))) {
                return true;
            }
        }
        return false;
    }

    private JsonNode without(JsonPointer omitted) {
        JsonNode fields = now.deepCopy();
        if (!(fields.at(omitted.head()) instanceof ObjectNode owner)
                || owner.remove(omitted.last().getMatchingProperty()) == null) {
            return MissingNode.getInstance();
        }
        try {
            // parsed from text, because nodes of different integer types are not equal
            return LockstepMapper.json()
                    .readTree(
                            LockstepMapper.json().write(ScenarioTree.of(fields).bind()));
        } catch (InvalidInputException hasNoDefault) {
            return MissingNode.getInstance();
        }
    }
}
