package dev.lockstep.study.baseline;

import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.page.Fact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes how the scenarios of a comparison differ from those of its baseline. */
final class SuiteChangeFacts {
    private SuiteChangeFacts() {}

    static List<Fact> of(SuiteChanges changes) {
        List<Fact> facts = new ArrayList<>();
        addFields(facts, "default", changes.defaults());
        addFields(facts, "edited", changes.edited());
        addCases(facts, "added", "not in the baseline, so not compared", changes.added());
        addCases(facts, "removed", "only in the baseline, so not compared", changes.removed());
        if (!changes.withStoredDefaults().isEmpty()) {
            facts.add(new Fact(
                    "defaults",
                    "as stored in the baseline, so a changed default has no effect; pass --suite, or save it again"));
        }
        return facts;
    }

    private static void addFields(List<Fact> facts, String label, Map<String, List<FieldDifference>> byCase) {
        Map<FieldDifference, List<String>> byField = new LinkedHashMap<>();
        byCase.forEach((name, fields) -> fields.forEach(field ->
                byField.computeIfAbsent(field, first -> new ArrayList<>()).add(name)));
        byField.forEach((field, cases) -> addCases(facts, label, describe(field), cases));
    }

    /** The value of a field that names a table is the whole table. */
    private static String describe(FieldDifference field) {
        String values = " was " + field.first() + " and is now " + field.other();
        return field.path() + (values.contains("\n") ? " has changed" : values);
    }

    private static void addCases(List<Fact> facts, String label, String text, List<String> cases) {
        if (!cases.isEmpty()) {
            facts.add(new Fact(label, text + ": " + String.join(", ", cases)));
        }
    }
}
