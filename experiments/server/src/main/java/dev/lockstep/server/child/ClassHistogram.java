package dev.lockstep.server.child;

import dev.lockstep.realtime.DiagnosticCommands;
import java.lang.constant.ClassDesc;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;

/** Measures the live heap of this JVM with the JDK's class histogram, which forces a full collection. */
final class ClassHistogram {
    /** The classes are sorted by size, and the rest is too small to explain a leak. */
    private static final int MAX_CLASSES = 200;

    private static final Pattern ROW = Pattern.compile("^ *\\d+: +\\d+ +(\\d+) +(\\S+)", Pattern.MULTILINE);
    private static final Pattern TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)", Pattern.MULTILINE);

    private ClassHistogram() {}

    /** Returns the histogram, or empty if this JVM has none. */
    static Optional<Frame> take() {
        long startCpuNanos = cpuNanos();
        // the first call takes long, but does not pause the server
        var unused = ManagementFactory.getPlatformMBeanServer();
        long startNanos = System.nanoTime();
        try {
            String text = DiagnosticCommands.execute("gcClassHistogram");
            long tookNanos = System.nanoTime() - startNanos;
            List<String> classes = ROW.matcher(text)
                    .results()
                    .limit(MAX_CLASSES)
                    .flatMap(row -> Stream.of(sourceName(row.group(2)), row.group(1)))
                    .toList();
            Matcher total = TOTAL.matcher(text);
            return total.find(Math.max(0, text.lastIndexOf("Total")))
                    ? Optional.of(Frame.of(
                            Frame.Kind.HISTOGRAM, tookNanos, cpuNanos() - startCpuNanos, total.group(1), classes))
                    : Optional.empty();
        } catch (JMException notHotSpot) {
            return Optional.empty();
        }
    }

    /** Converts a name such as {@code [B} to {@code byte[]}. */
    static String sourceName(String name) {
        if (!name.startsWith("[")) {
            return name;
        }
        String element = switch (name.charAt(1)) {
            case '[' -> sourceName(name.substring(1));
            case 'L' -> name.substring(2, name.length() - 1);
            default -> ClassDesc.ofDescriptor(name.substring(1)).displayName();
        };
        return element + "[]";
    }

    private static long cpuNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
