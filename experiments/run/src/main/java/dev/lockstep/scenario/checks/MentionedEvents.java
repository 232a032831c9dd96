package dev.lockstep.scenario.checks;

import com.google.common.reflect.TypeToken;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.ClassFile;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The events that the code of an invariant refers to. An invariant receives every event and ignores most, so only these
 * suggest that it has examined something. A misspelled name matches none.
 *
 * @param types the binary names of the classes that it refers to
 * @param names its string literals, and the values of its settings
 */
record MentionedEvents(Set<String> types, Set<String> names) {

    static MentionedEvents in(Class<?> invariant, @Nullable ObjectNode settings) {
        Set<String> types = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Class<?> type : TypeToken.of(invariant).getTypes().rawTypes()) {
            if (Invariant.class.isAssignableFrom(type) && type != Invariant.class) {
                ClassFile.of(type).ifPresent(file -> {
                    file.mentioned().forEach(name -> types.add(name.replace('/', '.')));
                    names.addAll(file.strings());
                });
            }
        }
        // a class file lists the enclosing class of each nested one, which is often the interface of many events
        List.copyOf(types).stream()
                .filter(name -> name.contains("$"))
                .forEach(name -> types.remove(name.substring(0, name.lastIndexOf('$'))));
        types.remove(ProtocolEvent.class.getName());
        if (settings != null) {
            settings.forEach(value -> Stream.concat(Stream.of(value), value.valueStream())
                    .forEach(item -> names.add(JsonNodes.text(item))));
        }
        return new MentionedEvents(types, names);
    }

    /**
     * Returns whether the invariant is about events of this type. One that reads the application's events is about
     * those alone. Crashes and faults only update the state of an invariant.
     */
    boolean includes(Class<?> event) {
        return !types.contains(ApplicationEvent.class.getName())
                && !NodeLifecycle.class.isAssignableFrom(event)
                && !FaultEvent.class.isAssignableFrom(event)
                && TypeToken.of(event).getTypes().rawTypes().stream()
                        .anyMatch(type -> ProtocolEvent.class.isAssignableFrom(type) && types.contains(type.getName()));
    }
}
