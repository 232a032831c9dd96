package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a run in which each server and client of the protocol {@code server} is a JVM process.
 *
 * @param jvmOptions the options of each JVM, such as {@code -Xmx512m}
 * @param directory a new or empty directory in which the files and logs of the nodes are saved; null for a temporary one
 */
public record Processes(List<String> jvmOptions, @Nullable Path directory) {

    /** What a result has instead of the description of its threads. */
    @Internal
    public static final String DESCRIPTION = "a JVM per server and client, connected through a proxy on loopback";

    /** The scenario fields that real processes accept but cannot apply. */
    @Internal
    public static final List<String> SIMULATION_ONLY = List.of(
            "costs",
            "disk",
            "eventLimit",
            "shuffleTies",
            "logicalProcesses",
            "runtimeRevision",
            "network.ordering",
            "network.congestionControl",
            "network.maxWindow",
            "network.slowStartAfterIdle",
            "network.retransmission");

    /** Copies the list. */
    public Processes {
        jvmOptions = List.copyOf(jvmOptions);
    }

    /** Returns the settings without JVM options, and with a temporary directory. */
    public static Processes defaults() {
        return new Processes(List.of(), null);
    }
}
