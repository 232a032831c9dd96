package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;

/** The records that a document may give as {@code true} or {@code false}, which sets their {@linkplain dev.lockstep.node.Switch switches}. */
@Internal
public final class Features {

    private Features() {}

    /** Returns the switches of the value at a path of a record. There are none unless it is a feature. */
    public static List<String> switchesAt(Class<?> record, List<String> path) {
        if (!record.isRecord()) {
            return List.of();
        }
        RecordType type = RecordType.of(record);
        if (path.isEmpty()) {
            return type.switches();
        }
        int index = type.names().indexOf(path.get(0));
        return index < 0 ? List.of() : switchesAt(type.components().get(index).getType(), path.subList(1, path.size()));
    }
}
