package dev.lockstep.property;

import dev.lockstep.explore.guided.RunFamily;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a passing property has not tested, compared with exploration. Thread-safe. */
final class Omissions {

    private final Set<String> excluded = new LinkedHashSet<>();
    private final Set<String> ofTries = new TreeSet<>();
    private final Set<RunFamily> offered = EnumSet.noneOf(RunFamily.class);
    private final Set<RunFamily> sampled = EnumSet.noneOf(RunFamily.class);
    private final Map<String, List<String>> discarded = new TreeMap<>();

    synchronized void add(String omission) {
        excluded.add(omission);
    }

    /** Records an omission that the property has caused by how it runs its scenario. */
    synchronized void addOfTry(String omission) {
        ofTries.add(omission);
    }

    synchronized List<String> ofTries() {
        return leftOut(List.copyOf(ofTries));
    }

    /** Forgets what the tries of a failed execution have omitted. */
    synchronized void forgetTries() {
        ofTries.clear();
        discarded.clear();
    }

    /** Records the families that exploration would run. */
    synchronized void offer(Set<RunFamily> families) {
        offered.addAll(families);
    }

    synchronized void sampled(RunFamily family) {
        sampled.add(family);
    }

    synchronized void discard(String reason, Throwable failure) {
        discarded.computeIfAbsent(reason, first -> new ArrayList<>()).add(Abridge.oneLine(failure.toString()));
    }

    synchronized List<String> lines() {
        List<String> all = new ArrayList<>(ofTries);
        all.addAll(excluded);
        missing(false).ifPresent(names -> all.add(names + " (too few tries, or excluded by an attribute)"));
        missing(true).ifPresent(names -> all.add(names + " (only in explore)"));
        return Stream.concat(discards().stream(), leftOut(all).stream()).toList();
    }

    private static List<String> leftOut(List<String> omissions) {
        return omissions.isEmpty() ? List.of() : List.of("left out: " + String.join("; ", omissions));
    }

    /** Returns one line for each reason for which tries were discarded. */
    synchronized List<String> discards() {
        List<String> lines = new ArrayList<>();
        discarded.forEach((reason, failures) -> lines.add("discarded " + failures.size()
                + (failures.size() == 1 ? " try" : " tries") + " because " + reason + ": " + failures.get(0)));
        return lines;
    }

    private Optional<String> missing(boolean needsFeedback) {
        return offered.stream()
                .filter(family -> !sampled.contains(family) && ExploredSpace.needsFeedback(family) == needsFeedback)
                .map(family -> family.name().toLowerCase(Locale.ROOT))
                .reduce((one, other) -> one + ", " + other)
                .map(names -> names + " runs");
    }
}
