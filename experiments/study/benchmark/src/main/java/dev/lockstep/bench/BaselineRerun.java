package dev.lockstep.bench;

import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.ChangedDefaults;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.sweep.Arms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The runs to compare with a baseline.
 *
 * @param baseline the baseline, reduced to the cases that run
 * @param arms their current scenarios
 * @param changes how those differ from the stored ones
 */
@Internal
public record BaselineRerun(Baseline baseline, Arms arms, SuiteChanges changes) {

    /** Reports name the runtime revision separately, and the others do not affect a run. */
    private static final List<String> IGNORED =
            List.of("name", "presetNotes", "ignoredSettings", ScenarioTree.REVISION);

    /** Reruns the cases as the baseline has stored them, with assignments applied to each. */
    public static BaselineRerun of(Baseline baseline, List<String> assignments) {
        Arms arms = baseline.arms(assignments);
        Map<String, List<FieldDifference>> edited = new LinkedHashMap<>();
        if (!assignments.isEmpty()) {
            for (BaselineCase one : baseline.cases()) {
                edited.put(
                        one.name(), edits(withCurrentDefaults(baseline, one), baseline.scenarioOf(one, assignments)));
            }
            edited.values().removeIf(List::isEmpty);
        }
        List<String> resolvedOnly = baseline.cases().stream()
                .filter(one -> one.written() == null)
                .map(BaselineCase::name)
                .toList();
        return new BaselineRerun(
                baseline,
                arms,
                new SuiteChanges(changedDefaults(baseline), edited, List.of(), List.of(), resolvedOnly));
    }

    /**
     * Runs the cases of a suite that the baseline has too, with the same name and clock. A case that the options of the
     * baseline left out does not count as added.
     *
     * @param source the option or file of the suite, for error messages
     * @throws InvalidInputException if there are none
     */
    public static BaselineRerun of(SavedBaseline saved, String source, BenchSuite whole) {
        Baseline baseline = saved.baseline();
        SuiteOrigin origin = saved.suite();
        BenchSuite suite = whole.withoutAlone();
        Arms arms = new Arms();
        List<BaselineCase> kept = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        Map<String, List<FieldDifference>> edited = new LinkedHashMap<>();
        for (BaselineCase before : baseline.cases()) {
            Optional<BenchCase> now = suite.cases().stream()
                    .filter(one -> one.name().equals(before.name()) && one.runsInRealTime() == before.ranInRealTime())
                    .findFirst();
            if (now.isEmpty()) {
                removed.add(before.name());
            } else {
                kept.add(before);
                Scenario scenario = now.get().bind();
                before.addRerun(arms, scenario);
                edited.put(before.name(), edits(withCurrentDefaults(baseline, before), scenario));
            }
        }
        if (kept.isEmpty()) {
            throw new InvalidInputException(
                    source + " must have a case of the baseline: " + String.join(", ", removed));
        }
        edited.values().removeIf(List::isEmpty);
        List<String> names = kept.stream().map(BaselineCase::name).toList();
        List<String> added = suite.cases().stream()
                .filter(one -> origin == null || origin.selects(one))
                .map(BenchCase::name)
                .filter(name -> !names.contains(name))
                .toList();
        Baseline compared = baseline.withCases(kept);
        return new BaselineRerun(
                compared, arms, new SuiteChanges(changedDefaults(compared), edited, added, removed, List.of()));
    }

    static List<FieldDifference> edits(JsonNode before, Scenario now) {
        return differences(ScenarioIdentity.acrossVersions(before), identity(now));
    }

    static List<FieldDifference> editsApartFromDefaults(JsonNode before, Scenario now) {
        JsonNode present = identity(now);
        return differences(ChangedDefaults.applyTo(ScenarioIdentity.acrossVersions(before), present), present);
    }

    private static JsonNode identity(Scenario scenario) {
        return ScenarioIdentity.acrossVersions(ScenarioTree.of(scenario).toJson());
    }

    private static Map<String, List<FieldDifference>> changedDefaults(Baseline baseline) {
        Map<String, List<FieldDifference>> byCase = new LinkedHashMap<>();
        for (BaselineCase one : baseline.cases()) {
            byCase.put(one.name(), differences(one.scenario(), withCurrentDefaults(baseline, one)));
        }
        byCase.values().removeIf(List::isEmpty);
        return byCase;
    }

    private static JsonNode withCurrentDefaults(Baseline baseline, BaselineCase one) {
        try {
            return one.written() == null
                    ? one.scenario()
                    : ScenarioTree.of(baseline.scenarioOf(one, List.of())).toJson();
        } catch (InvalidInputException e) {
            // the suite may have been edited because an option no longer exists
            return one.scenario();
        }
    }

    private static List<FieldDifference> differences(JsonNode before, JsonNode now) {
        return FieldDifference.between(normalized(before), normalized(now));
    }

    /** Makes class paths absolute, and parses the text, because nodes of different integer types are not equal. */
    private static JsonNode normalized(JsonNode scenario) {
        JsonNode located = ScenarioTree.of(scenario).readFrom(Path.of("")).toSelfContainedJson();
        return ((ObjectNode)
                        LockstepMapper.json().readTree(LockstepMapper.json().write(located)))
                .remove(IGNORED);
    }
}
