package dev.lockstep.laws;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The changes of a benchmark that leave the system as it is. {@code metric-invariance.txt} says which metrics must not notice them. */
enum Change {
    LONGER_RUN(false, "duration=90s"),
    EARLIER_STOP(false, "workload.openLoop.stop=25s"),
    LATER_START(false, "workload.openLoop.start=21s", "duration=60s"),
    MORE_CLIENTS(false, "clients=24"),
    HARMLESS_FAULT(false, "faults=[clock: {node: 1, at: 1010ms, step: 1us}]"),
    LATER_FAULT(true, "faults.0.crash.at=20s"),
    LONGER_AFTER_FAULT(true, "duration=90s");

    private static final Map<Pattern, List<Change>> DECLARED = readDeclarations();

    /** Whether the benchmark that is changed has a failover. */
    final boolean hasFault;

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    final List<String> assignments;

    Change(boolean hasFault, String... assignments) {
        this.hasFault = hasFault;
        this.assignments = List.of(assignments);
    }

    /** Returns the changes under which a metric is invariant, or empty if it has no declaration. */
    static Optional<List<Change>> declaredBy(String metric) {
        return DECLARED.entrySet().stream()
                .filter(entry -> entry.getKey().matcher(metric).matches())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static Map<Pattern, List<Change>> readDeclarations() {
        Map<Pattern, List<Change>> declared = new LinkedHashMap<>();
        List<Change> changes = List.of();
        try {
            for (String line : Resources.readLines(
                    Resources.getResource(Change.class, "metric-invariance.txt"), StandardCharsets.UTF_8)) {
                if (line.startsWith("[")) {
                    changes = Stream.of(line.substring(1, line.indexOf(']')).split(" ", -1))
                            .filter(name -> !name.isEmpty())
                            .map(Change::valueOf)
                            .toList();
                } else if (!line.isEmpty() && !line.startsWith("//")) {
                    declared.put(Pattern.compile(line.replace("*", ".*").replace(' ', '|')), changes);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return declared;
    }
}
