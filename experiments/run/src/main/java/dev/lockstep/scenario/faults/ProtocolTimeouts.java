package dev.lockstep.scenario.faults;

import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Deployment;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the timeouts of a protocol, which are the time scale of its faults and deadlines. */
public final class ProtocolTimeouts {

    private ProtocolTimeouts() {}

    /** Returns the declared timeouts, or else all positive durations in the options, or else one second. */
    public static List<Duration> of(Deployment<?> deployment) {
        List<Duration> timeouts = new ArrayList<>(deployment.timeouts());
        if (timeouts.isEmpty()) {
            timeouts.addAll(durations(deployment.options()).values());
        }
        timeouts.removeIf(timeout -> timeout.isNegative() || timeout.isZero());
        return timeouts.isEmpty() ? List.of(Duration.ofSeconds(1)) : timeouts;
    }

    /** Returns the durations in an options record, by dotted path. */
    public static SortedMap<String, Duration> durations(Record options) {
        SortedMap<String, Duration> found = new TreeMap<>();
        for (RecordComponent component : RecordClass.of(options.getClass()).components()) {
            Object value = RecordClass.value(options, component);
            if (value instanceof Duration duration) {
                found.put(component.getName(), duration);
            } else if (value instanceof Record nested) {
                durations(nested).forEach((path, duration) -> found.put(component.getName() + "." + path, duration));
            }
        }
        return found;
    }
}
