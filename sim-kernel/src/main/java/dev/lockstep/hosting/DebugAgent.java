package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Detects whether a Java debugger can suspend the threads of this JVM. A thread at a breakpoint, and any thread that waits
 * for it, looks like one that hangs, so watchdogs must not count waiting time then.
 */
@Internal
public final class DebugAgent {

    private static final boolean IS_LOADED =
            isIn(ManagementFactory.getRuntimeMXBean().getInputArguments());

    private DebugAgent() {}

    /** Returns whether this JVM was started with the JDWP agent. */
    public static boolean isLoaded() {
        return IS_LOADED;
    }

    static boolean isIn(List<String> jvmOptions) {
        return jvmOptions.stream().anyMatch(option -> option.matches("(-agentlib:|-Xrun|-agentpath:[^=]*)jdwp\\b.*"));
    }
}
