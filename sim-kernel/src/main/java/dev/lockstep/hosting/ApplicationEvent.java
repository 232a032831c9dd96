package dev.lockstep.hosting;

import dev.lockstep.node.ProtocolEvent;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An event that an application has named itself, such as {@code acquired}.
 *
 * @param name what has happened
 * @param fields its details as text, sorted by name
 */
public record ApplicationEvent(String name, Map<String, String> fields) implements ProtocolEvent {
    /** Copies the fields. */
    public ApplicationEvent {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /** Returns the name and the fields, as in {@code acquired lock=job token=7}. */
    @Override
    public String toString() {
        return fields.entrySet().stream().map(field -> " " + field).collect(Collectors.joining("", name, ""));
    }
}
