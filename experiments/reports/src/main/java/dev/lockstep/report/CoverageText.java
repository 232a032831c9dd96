package dev.lockstep.report;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.coverage.CoverageSummary.Branches;
import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.coverage.CoverageSummary.LeaderChanges;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Formats the coverage of an exploration: briefly for the terminal, and in full as JSON. */
final class CoverageText {

    /** The maximum total length of the names on one line. The first name is always shown. */
    private static final int NAMES_WIDTH = 60;

    /** There may be a million untried triples, so JSON names only the first combinations of each strength. */
    private static final int LISTED_COMBINATIONS = 200;

    private CoverageText() {}

    /** Returns one line for each kind of goal, with the first names that were not reached. */
    static List<String> lines(CoverageSummary coverage, long allRuns) {
        if (coverage.runs() == 0) {
            return List.of();
        }
        List<String> rows = new ArrayList<>();
        Branches branches = coverage.branches();
        if (branches != null && branches.total() > 0) {
            List<String> places = branches.unreached().stream()
                    .map(name -> name.substring(0, name.indexOf(' ')).replaceFirst(".*/", ""))
                    .distinct()
                    .toList();
            String value = String.format(
                    Locale.ROOT, "%.1f%% (%,d of %,d)", percent(branches), branches.reached(), branches.total());
            rows.add(row("branches", value + measuredIn(branches.runs(), coverage.runs()), "never", places));
        }
        add(rows, "assertions", coverage.assertions());
        add(rows, "message types", coverage.messages());
        add(rows, "option values", coverage.options());
        List<String> constant = coverage.neverVaried();
        int numbers = coverage.numbers().size();
        if (numbers > 0) {
            rows.add(row("other options", numbers - constant.size() + " of " + numbers + " varied", "fixed", constant));
        }
        add(rows, "fault kinds", coverage.faults());
        Items sites = coverage.sites();
        if (sites != null && sites.total() > 0) {
            rows.add(
                    row("I/O sites", sites.reached().size() + " of " + sites.total() + " with a fault", "", List.of()));
        }
        LeaderChanges changes = coverage.leaderChanges();
        if (changes != null) {
            String value = String.format(
                    Locale.ROOT, "%,d (%.1f per run)", changes.count(), (double) changes.count() / changes.runs());
            rows.add(row("leader changes", value + measuredIn(changes.runs(), coverage.runs()), "", List.of()));
        }
        CombinationCoverage combinations = coverage.combinations();
        if (combinations != null) {
            add(rows, "single faults", combinations.singles());
            rows.add(row("pairs", combinations, 2));
            rows.add(row("triples", combinations, 3));
        }
        rows.add("--json lists what was not reached" + measuredIn(coverage.runs(), allRuns));
        List<String> lines = new ArrayList<>();
        rows.forEach(row -> lines.add(String.format(Locale.ROOT, "%-13s%s", lines.isEmpty() ? "coverage" : "", row)));
        return lines;
    }

    /** Explains why branch coverage is missing for some or all runs. */
    static List<String> warnings(CoverageSummary coverage) {
        String which = coverage.branches() == null ? "" : " in some runs";
        return coverage.notes().stream()
                .map(reason -> "note: no branch coverage" + which + ": " + reason)
                .toList();
    }

    static Map<String, Object> toJson(CoverageSummary coverage) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("runs", coverage.runs());
        Branches branches = coverage.branches();
        if (branches != null) {
            Map<String, Object> measured = new LinkedHashMap<>();
            measured.put("runs", branches.runs());
            if (branches.total() > 0) {
                measured.put("percent", percent(branches));
            }
            measured.put("total", branches.total());
            measured.put("unreached", branches.unreached());
            json.put("branches", measured);
        }
        json.put("assertions", coverage.assertions());
        json.put("messages", coverage.messages());
        json.put("options", coverage.options());
        json.put("neverVaried", coverage.neverVaried());
        json.put("faults", coverage.faults());
        Optional.ofNullable(coverage.sites()).ifPresent(sites -> json.put("sites", sites));
        Optional.ofNullable(coverage.leaderChanges()).ifPresent(changes -> json.put("leaderChanges", changes));
        CombinationCoverage combinations = coverage.combinations();
        if (combinations != null) {
            json.put("singleFaults", combinations.singles());
            json.put("pairs", toJson(combinations, 2));
            json.put("triples", toJson(combinations, 3));
        }
        json.put("notes", coverage.notes());
        return json;
    }

    private static Map<String, Object> toJson(CombinationCoverage combinations, int strength) {
        CombinationCoverage.Tuples tuples = combinations.tuples(strength);
        return ImmutableMap.of(
                "total",
                tuples.total(),
                "tried",
                tuples.tried(),
                "firstUntried",
                combinations.untriedNames(strength, LISTED_COMBINATIONS));
    }

    /** Rounds down, so that 100% means complete coverage. */
    private static double percent(Branches branches) {
        return Math.floor(1000.0 * branches.reached() / branches.total()) / 10;
    }

    private static String measuredIn(long runs, long allRuns) {
        return runs >= allRuns
                ? ""
                : String.format(Locale.ROOT, " in the %,d of %,d runs with coverage", runs, allRuns);
    }

    private static void add(List<String> rows, String kind, Items items) {
        if (items.total() > 0) {
            rows.add(row(kind, items.reached().size() + " of " + items.total(), "never", items.unreached()));
        }
    }

    private static String row(String kind, CombinationCoverage combinations, int strength) {
        CombinationCoverage.Tuples tuples = combinations.tuples(strength);
        String value = String.format(Locale.ROOT, "%,d of %,d", tuples.tried(), tuples.total());
        return row(kind, value, "never, for example", combinations.untriedNames(strength, tuples.tried() == 0 ? 0 : 1));
    }

    private static String row(String kind, String value, String label, List<String> missed) {
        int shown = 0;
        int width = 0;
        while (shown < missed.size() && (shown == 0 || width + missed.get(shown).length() <= NAMES_WIDTH)) {
            width += missed.get(shown++).length() + 2;
        }
        return String.format(Locale.ROOT, "%-15s%s", kind, value)
                + (shown == 0 ? "" : "; " + label + ": " + String.join(", ", missed.subList(0, shown)))
                + (shown == missed.size() ? "" : " and " + (missed.size() - shown) + " more");
    }
}
