package dev.lockstep.server.real;

import dev.lockstep.server.child.Frame;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How one process is started, with all placeholders replaced.
 *
 * @param jvmOptions the options of the scenario, including its system properties
 * @param className the main class of a server, or the class of a client
 * @param program what the child runs
 */
public record Launch(
        List<Path> jars, List<String> jvmOptions, Map<String, String> environment, String className, Frame program) {}
