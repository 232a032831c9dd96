package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.lang.constant.ClassDesc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;

/**
 * The JDK's class histogram of the reachable objects in this JVM.
 *
 * @param bytesByClass by {@link Class#getName}, largest first
 */
@Internal
public record HeapHistogram(long totalBytes, Map<String, Long> bytesByClass) {

    private static final Pattern ROW = Pattern.compile("^ *\\d+: +\\d+ +(\\d+) +(\\S+)", Pattern.MULTILINE);
    private static final Pattern TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)", Pattern.MULTILINE);

    /** G1's full collection does not compact nearly full regions, and lists their dead space under these classes. */
    private static final List<String> FILLERS =
            List.of("jdk.internal.vm.FillerObject", "[Ljdk.internal.vm.FillerElement;");

    /** Forces a full collection and returns the histogram, or empty if this JVM has none. */
    public static Optional<HeapHistogram> take() {
        return text().flatMap(HeapHistogram::parse);
    }

    /** The part of {@link #take} that pauses the JVM. */
    public static Optional<String> text() {
        try {
            return Optional.of(DiagnosticCommands.execute("gcClassHistogram"));
        } catch (JMException notHotSpot) {
            return Optional.empty();
        }
    }

    /** Parses the {@link #text}. Classes of the same name in different class loaders are summed. */
    public static Optional<HeapHistogram> parse(String text) {
        Map<String, Long> byClass = new LinkedHashMap<>();
        ROW.matcher(text)
                .results()
                .forEach(row -> byClass.merge(row.group(2), Long.parseLong(row.group(1)), Long::sum));
        Matcher total = TOTAL.matcher(text);
        long fillerBytes = FILLERS.stream()
                .map(byClass::remove)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
        return total.find(Math.max(0, text.lastIndexOf("Total")))
                ? Optional.of(new HeapHistogram(Long.parseLong(total.group(1)) - fillerBytes, byClass))
                : Optional.empty();
    }

    /** Converts a name such as {@code [B} to {@code byte[]}. */
    public static String sourceName(String name) {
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
}
