package dev.lockstep.threads.scheduler;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a process can find out about the way in which it was started. The heap sizes are reported, but not enforced.
 *
 * @param inputArguments the JVM options
 * @param environment the environment variables, in the order of their names
 */
public record ProcessLaunch(
        List<String> inputArguments,
        Map<String, String> environment,
        long initialHeapBytes,
        long maxHeapBytes,
        int processors) {
    public static final ProcessLaunch DEFAULT = new ProcessLaunch(List.of(), Map.of(), 4L << 30, 4L << 30, 2);

    public ProcessLaunch {
        inputArguments = List.copyOf(inputArguments);
        environment = environment.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableMap(new LinkedHashMap<>(new TreeMap<>(environment)));
    }

    /** Returns the launch of the calling guest thread's process. */
    public static ProcessLaunch current() {
        return Incarnation.current().service(ProcessLaunch.class, () -> DEFAULT);
    }
}
