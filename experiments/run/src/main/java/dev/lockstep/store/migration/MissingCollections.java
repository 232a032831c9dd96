package dev.lockstep.store.migration;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Completes a result in a sweep's row or the run database, which has no format version of its own. */
@Internal
public final class MissingCollections {

    private MissingCollections() {}

    /** Adds each list and map that the record requires and the stored result lacks, as an empty one. */
    public static void addTo(ObjectNode result, Class<? extends Record> type) {
        for (RecordComponent component : RecordClass.of(type).components()) {
            String name = LockstepMapper.fieldName(component);
            if (result.has(name) || component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                continue;
            }
            if (component.getType() == List.class) {
                result.putArray(name);
            } else if (Map.class.isAssignableFrom(component.getType())) {
                result.putObject(name);
            }
        }
    }
}
