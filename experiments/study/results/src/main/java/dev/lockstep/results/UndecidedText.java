package dev.lockstep.results;

import dev.lockstep.check.Undecided;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats undecided checks. */
@Internal
public final class UndecidedText {

    /** The most parts of one check that are listed for a run, which may have thousands of groups. */
    private static final int MAX_PARTS = 5;

    private UndecidedText() {}

    /** Describes the undecided checks of one run: a line for each of the first parts of a check, and one for the rest. */
    public static List<String> lines(List<Undecided> checks) {
        List<String> lines = new ArrayList<>();
        bySubject(checks).forEach((subject, parts) -> {
            int shown = parts.size() > MAX_PARTS + 1 ? MAX_PARTS : parts.size();
            parts.subList(0, shown).forEach(part -> lines.add(subject + part.text()));
            if (shown < parts.size()) {
                lines.add(subject + "undecided in " + ReportNumbers.counted(parts.size() - shown, "more case")
                        + ", which the JSON result lists");
            }
        });
        return lines;
    }

    /** Returns the parts of each check by the start of its line, such as {@code "progress is "}. Checks with one reason share a line. */
    private static Map<String, List<Undecided>> bySubject(List<Undecided> checks) {
        Map<List<Undecided>, List<String>> names = new LinkedHashMap<>();
        checks.stream()
                .collect(Collectors.groupingBy(Undecided::check, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, parts) -> {
                    List<Undecided> stated = names.keySet().stream()
                            .filter(earlier -> haveOneReason(earlier, parts))
                            .findFirst()
                            .orElse(parts);
                    names.computeIfAbsent(stated, _ -> new ArrayList<>()).add(name);
                });
        Map<String, List<Undecided>> bySubject = new LinkedHashMap<>();
        names.forEach(
                (parts, all) -> bySubject.put(String.join(", ", all) + (all.size() == 1 ? " is " : " are "), parts));
        return bySubject;
    }

    private static boolean haveOneReason(List<Undecided> earlier, List<Undecided> later) {
        return earlier.size() == 1
                && later.size() == 1
                && earlier.getFirst().text().equals(later.getFirst().text());
    }

    /** Summarizes the undecided checks of many runs: one line per check and reason, naming the first affected run. */
    public static final class Summary {

        private final Map<List<String>, String> first = new LinkedHashMap<>();
        private final Map<List<String>, Integer> runs = new HashMap<>();

        /**
         * Adds a run.
         *
         * @param run the label of the run, such as {@code seed 3}
         */
        public void add(String run, List<Undecided> checks) {
            bySubject(checks).forEach((subject, parts) -> {
                Map<String, Undecided> byReason = new LinkedHashMap<>();
                parts.forEach(part -> byReason.putIfAbsent(part.reason(), part));
                byReason.values().stream().limit(MAX_PARTS).forEach(part -> {
                    List<String> kind = List.of(subject, part.reason());
                    first.putIfAbsent(kind, run + ": " + subject + part.text());
                    runs.merge(kind, 1, Integer::sum);
                });
            });
        }

        /** Returns the lines in order of first occurrence, and one that counts the undecided runs that were not added. */
        public List<String> lines(long omitted, String noun) {
            List<String> lines = new ArrayList<>();
            first.forEach((kind, line) -> {
                int others = runs.getOrDefault(kind, 1) - 1;
                lines.add(others == 0 ? line : line + "; the same in " + ReportNumbers.integer(others) + " more");
            });
            if (omitted > 0) {
                lines.add("and undecided checks in " + ReportNumbers.counted(omitted, "more " + noun));
            }
            return lines;
        }
    }
}
