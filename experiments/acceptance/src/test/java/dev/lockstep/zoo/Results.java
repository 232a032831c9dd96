package dev.lockstep.zoo;

import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What came of all hunts: how soon each way of searching found each mutant. */
final class Results {

    private final List<String> strategies;
    /** Why each mutant does no harm, or an empty text; in the order in which they stand in the zoo. */
    private final Map<String, String> mutants = new LinkedHashMap<>();

    private final Map<String, Map<String, Hunt.Outcome>> outcomes = new HashMap<>();

    Results(List<String> strategies) {
        this.strategies = strategies;
        strategies.forEach(strategy -> outcomes.put(strategy, new HashMap<>()));
    }

    /** Registers a mutant. If {@code harmless} gives a reason why it is no bug, it is not searched for. */
    synchronized void add(String mutant, @Nullable String harmless) {
        mutants.put(mutant, harmless == null ? "" : harmless);
    }

    /** Records the outcome of one strategy's search for a mutant. */
    synchronized void found(String mutant, String strategy, Hunt.Outcome outcome) {
        of(strategy).put(mutant, outcome);
    }

    /** A row for each mutant. */
    synchronized TextTable byMutant() {
        TextTable table = new TextTable().text("mutant");
        for (String strategy : strategies) {
            table.figures(strategy + ": seeds").figures("CPU, s").text("check").figures("steps");
        }
        mutants.forEach((mutant, harmless) -> {
            List<String> row = new ArrayList<>(List.of(mutant));
            for (String strategy : strategies) {
                row.addAll(cells(of(strategy).get(mutant)));
            }
            table.row(row.toArray(new String[0]));
        });
        return table;
    }

    /** A row for each way of searching. */
    synchronized TextTable byStrategy() {
        TextTable table = new TextTable()
                .text("strategy")
                .figures("found")
                .figures("missed")
                .figures("harmless")
                .figures("median seeds")
                .figures("median CPU, s")
                .figures("median steps");
        for (String strategy : strategies) {
            List<Hunt.Outcome> all = List.copyOf(of(strategy).values());
            List<Hunt.Outcome> found =
                    all.stream().filter(outcome -> outcome.violation() != null).toList();
            List<Hunt.Outcome> shrunk =
                    found.stream().filter(outcome -> outcome.steps() >= 0).toList();
            table.row(
                    strategy,
                    String.valueOf(found.size()),
                    String.valueOf(all.size() - found.size()),
                    String.valueOf(mutants.size() - all.size()),
                    median(found, all.size(), Hunt.Outcome::seeds, "%.0f"),
                    median(found, all.size(), Hunt.Outcome::cpuSeconds, "%.1f"),
                    median(shrunk, shrunk.size(), Hunt.Outcome::steps, "%.0f"));
        }
        return table;
    }

    /** How many searches did not find their mutant. */
    synchronized long survivors() {
        return all().filter(outcome -> outcome.violation() == null).count();
    }

    /** How many failures were shrunk. */
    synchronized long shrunk() {
        return all().filter(outcome -> outcome.steps() >= 0).count();
    }

    /** How many shrunk capsules also fail on unmutated code. */
    synchronized long falseAlarms() {
        return all().filter(outcome -> outcome.falseAlarm() != null).count();
    }

    private Stream<Hunt.Outcome> all() {
        return outcomes.values().stream().flatMap(byMutant -> byMutant.values().stream());
    }

    /** The same for a file. */
    synchronized Page toPage() {
        return new Page(
                "The bug zoo",
                "",
                List.of(
                        Section.of("Mutants", byMutant().toTable()),
                        Section.of("Strategies", byStrategy().toTable())));
    }

    private Map<String, Hunt.Outcome> of(String strategy) {
        return outcomes.getOrDefault(strategy, Map.of());
    }

    private static List<String> cells(Hunt.@Nullable Outcome outcome) {
        if (outcome == null) {
            return List.of("", "", "harmless", "");
        }
        Violation violation = outcome.violation();
        return List.of(
                String.valueOf(outcome.seeds()),
                String.format(Locale.ROOT, "%.1f", outcome.cpuSeconds()),
                violation == null ? "missed" : violation.invariant(),
                outcome.steps() < 0 ? "" : String.valueOf(outcome.steps()));
    }

    /** The median of so many; those that were not found took longer than any that was. */
    private static String median(
            List<Hunt.Outcome> found, int of, ToDoubleFunction<Hunt.Outcome> figure, String format) {
        double[] sorted = found.stream().mapToDouble(figure).sorted().toArray();
        int middle = (of - 1) / 2;
        return of == 0 || middle >= sorted.length ? "" : String.format(Locale.ROOT, format, sorted[middle]);
    }
}
