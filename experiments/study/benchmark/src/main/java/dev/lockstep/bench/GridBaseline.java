package dev.lockstep.bench;

import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Matches the cells of a grid with the cases of a baseline by name, so that their order does not matter. */
@Internal
public final class GridBaseline {

    private final Baseline stored;
    private final SweepPlan plan;
    private final Map<String, Cell> cells = new LinkedHashMap<>();

    public GridBaseline(Baseline stored, SweepPlan plan) {
        this.stored = stored;
        this.plan = plan;
        plan.cells().forEach(cell -> cells.put(caseName(plan, cell), cell));
    }

    /** A parameter with one value is not part of the name, so a change of that value is compared like any other edit. */
    static String caseName(SweepPlan plan, Cell cell) {
        return plan.varying().isEmpty()
                ? cell.scenario().name()
                : plan.varying().stream()
                        .map(axis -> axis.path() + "=" + cell.parameters().get(axis.path()))
                        .sorted()
                        .collect(Collectors.joining(" "));
    }

    /** Returns the baseline, reduced to the cases that have a cell. */
    public Baseline shared() {
        return stored.withCases(stored.cases().stream()
                .filter(one -> cells.containsKey(one.name()))
                .toList());
    }

    /** Returns the names of the cells that have no case. */
    public List<String> added() {
        List<String> cases = names(stored);
        return cells.keySet().stream().filter(name -> !cases.contains(name)).toList();
    }

    /** Returns the names of the cases that have no cell. */
    public List<String> removed() {
        return names(stored).stream().filter(name -> !cells.containsKey(name)).toList();
    }

    /** Returns the cells and cases that only one side has, and the fields in which the others differ. The edits include the changed defaults of the user's protocol. */
    public SuiteChanges edits() {
        Map<String, List<FieldDifference>> defaults = new LinkedHashMap<>();
        Map<String, List<FieldDifference>> edited = new LinkedHashMap<>();
        for (BaselineCase before : stored.cases()) {
            Cell now = cells.get(before.name());
            if (now != null) {
                List<FieldDifference> all = BaselineRerun.edits(before.scenario(), now.scenario());
                List<FieldDifference> own = stored.isOfOtherRevision(before)
                        ? BaselineRerun.editsApartFromDefaults(before.scenario(), now.scenario())
                        : all;
                edited.put(before.name(), own);
                defaults.put(
                        before.name(),
                        all.stream().filter(field -> !own.contains(field)).toList());
            }
        }
        defaults.values().removeIf(List::isEmpty);
        edited.values().removeIf(List::isEmpty);
        return new SuiteChanges(defaults, edited, added(), removed(), List.of());
    }

    /** Returns what the baseline must have for a comparison, and what it has instead, if it is unusable. */
    public Optional<String> unmetRequirement() {
        Baseline shared = shared();
        if (shared.cases().isEmpty()) {
            return Optional.of("the experiment's cases " + added() + ", but has " + removed());
        }
        if (!shared.realCases().isEmpty()) {
            return Optional.of("simulated runs, but has real runs of " + shared.realCases());
        }
        return shared.cases().stream()
                .filter(one -> !one.runs().stream().allMatch(BaselineRun::held))
                .map(one -> "runs that passed, but a check failed in " + one.name())
                .findFirst();
    }

    /** Returns a comparison of the shared cases. */
    public BaselineComparison comparison(double tolerance) {
        Baseline shared = shared();
        List<String> cases = names(shared);
        return new BaselineComparison(shared, tolerance, cell -> cases.indexOf(caseName(plan, cell)));
    }

    private static List<String> names(Baseline baseline) {
        return baseline.cases().stream().map(BaselineCase::name).toList();
    }
}
