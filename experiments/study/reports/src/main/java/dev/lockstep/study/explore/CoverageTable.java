package dev.lockstep.study.explore;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.coverage.CoverageSummary.Branches;
import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.coverage.CoverageSummary.LeaderChanges;
import dev.lockstep.results.Frame;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The coverage of an exploration: briefly as a table, and in full as JSON. */
final class CoverageTable {

    /** The maximum total length of the names on one line. The first name is always shown. */
    private static final int NAMES_WIDTH = 60;

    /** There may be a million untried triples, so JSON names only the first combinations of each strength. */
    private static final int LISTED_COMBINATIONS = 200;

    private CoverageTable() {}

    /** A kind of goal, with the names of some that were not reached. */
    private record Kind(String name, long reached, long total, List<String> missed) {

        static Kind of(String name, Items items) {
            return new Kind(name, items.reached().size(), items.total(), items.unreached());
        }

        static Kind of(String name, CombinationCoverage combinations, int strength) {
            CombinationCoverage.Tuples tuples = combinations.tuples(strength);
            return new Kind(
                    name,
                    tuples.tried(),
                    tuples.total(),
                    combinations.untriedNames(strength, tuples.tried() == 0 ? 0 : 1));
        }

        String examples() {
            int shown = 0;
            int width = 0;
            while (shown < missed.size()
                    && (shown == 0 || width + missed.get(shown).length() <= NAMES_WIDTH)) {
                width += missed.get(shown++).length() + 2;
            }
            return String.join(", ", missed.subList(0, shown));
        }
    }

    /** Returns a row for each kind of goal. */
    static Frame of(CoverageSummary coverage, long allRuns) {
        List<Kind> kinds = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        Branches branches = coverage.branches();
        if (branches != null) {
            List<String> places = branches.unreached().stream()
                    .map(name -> name.substring(0, name.indexOf(' ')).replaceFirst(".*/", ""))
                    .distinct()
                    .toList();
            kinds.add(new Kind(
                    "branches" + measuredIn(branches.runs(), coverage.runs()),
                    branches.reached(),
                    branches.total(),
                    places));
        }
        kinds.add(Kind.of("assertions", coverage.assertions()));
        kinds.add(Kind.of("message types", coverage.messages()));
        kinds.add(Kind.of("option values", coverage.options()));
        int numbers = coverage.numbers().size();
        kinds.add(new Kind(
                "other options varied", numbers - coverage.neverVaried().size(), numbers, coverage.neverVaried()));
        kinds.add(Kind.of("fault kinds", coverage.faults()));
        Items sites = coverage.sites();
        if (sites != null) {
            kinds.add(new Kind("I/O sites with a fault", sites.reached().size(), sites.total(), List.of()));
        }
        CombinationCoverage combinations = coverage.combinations();
        if (combinations != null) {
            kinds.add(Kind.of("single faults", combinations.singles()));
            kinds.add(Kind.of("pairs", combinations, 2));
            kinds.add(Kind.of("triples", combinations, 3));
        }
        LeaderChanges changes = coverage.leaderChanges();
        if (changes != null) {
            notes.add(String.format(
                            Locale.ROOT,
                            "leader changes: %,d (%.1f per run)",
                            changes.count(),
                            (double) changes.count() / changes.runs())
                    + measuredIn(changes.runs(), coverage.runs()));
        }
        return Frame.rowsOf(kinds.stream().filter(kind -> kind.total > 0).toList())
                .label("kind", Kind::name)
                .number("reached", "reached", Kind::reached)
                .number("total", "of", Kind::total)
                .number("percent", "%", kind -> percent(kind.reached, kind.total))
                .text("never", "never, for example", Kind::examples)
                .notes(notes)
                .note("--json lists what was not reached" + measuredIn(coverage.runs(), allRuns))
                .build();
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
                measured.put("percent", percent(branches.reached(), branches.total()));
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
    private static double percent(long reached, long total) {
        return Math.floor(1000.0 * reached / total) / 10;
    }

    private static String measuredIn(long runs, long allRuns) {
        return runs >= allRuns
                ? ""
                : String.format(Locale.ROOT, " in the %,d of %,d runs with coverage", runs, allRuns);
    }
}
