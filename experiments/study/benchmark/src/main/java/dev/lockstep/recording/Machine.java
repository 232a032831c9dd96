package dev.lockstep.recording;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The properties of a machine that affect the wall-clock time of runs.
 *
 * @param host the host name, or {@code unknown}
 * @param system the operating system and its version
 * @param architecture the processor architecture, as reported by Java
 * @param processors the number of processors available to the JVM
 * @param jvm the JVM vendor and version
 * @param heapBytes the maximum heap size
 */
public record Machine(String host, String system, String architecture, int processors, String jvm, long heapBytes) {

    /** The source of the host name on Linux. A network lookup could take seconds. */
    private static final Path LINUX_NAME = Path.of("/proc/sys/kernel/hostname");

    /** Returns the machine that this JVM runs on. */
    @Internal
    public static Machine current() {
        return new Machine(
                hostName(),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.vendor") + " " + System.getProperty("java.vm.version"),
                Runtime.getRuntime().maxMemory());
    }

    private static String hostName() {
        try {
            if (Files.isReadable(LINUX_NAME)) {
                return Files.readString(LINUX_NAME).strip();
            }
        } catch (IOException notLinuxAfterAll) {
            return "unknown";
        }
        String windows = System.getenv("COMPUTERNAME");
        return Objects.requireNonNullElse(windows == null ? System.getenv("HOSTNAME") : windows, "unknown");
    }
}
