package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.BaselineRerun;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.FileOrigin;
import dev.lockstep.bench.GridBaseline;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.bench.ScenarioOrigin;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.bench.SuiteOrigin;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.store.ShellWords;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepParameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects what {@code baseline compare} runs: a suite, the cells of a scenario, or the baseline's stored copy. */
final class ComparedCases {

    private static final String STORED =
            "the baseline names no suite file, so the baseline's stored copy runs; for another, add SCENARIO or --suite";

    /**
     * The runs to compare.
     *
     * @param baseline the baseline, reduced to the cases that run
     * @param isGrid whether the cases are the cells of a scenario, of which the added ones run too
     * @param source the suite or scenario; null if the stored copy runs
     * @param choice says what was chosen; null if the user named it
     * @param isSubset whether the user selected the cases, and all are in the baseline
     */
    record Selected(
            Baseline baseline,
            SuiteChanges changes,
            SweepExecution execution,
            boolean isGrid,
            @Nullable String source,
            @Nullable String choice,
            boolean isSubset) {

        /** Returns the comparison with {@link #baseline}, whose gates may have been replaced. */
        BaselineComparison comparison(Baseline gated, double tolerance) {
            return isGrid
                    ? new GridBaseline(gated, execution.plan()).comparison(tolerance)
                    : new BaselineComparison(gated, tolerance);
        }

        /** Returns whether exactly the baseline's scenarios run, so that their CPU cost is comparable. */
        boolean hasSameCases() {
            return changes.hasSameCases() && (!isGrid || changes.added().isEmpty());
        }
    }

    private final SavedBaseline saved;
    private final BaselineLocation place;
    private final ExperimentOptions inputs;
    private final Seeds seeds;

    ComparedCases(BaselineLocation place, ExperimentOptions inputs) {
        this.saved = place.read();
        this.place = place;
        this.inputs = inputs;
        this.seeds = Seeds.ofListing(saved.baseline().seeds());
        inputs.seeds().ifPresent(given -> {
            if (!Seeds.parse(given).text().equals(seeds.text())) {
                throw new InvalidInputException(
                        "--seeds " + given + " must be left out, or be those of the baseline: " + seeds.text());
            }
        });
    }

    /** Selects the file of {@code --suite}, with only the command's overrides. */
    Selected ofSuite(String file) {
        BenchSuite suite = BenchSuite.read(file);
        BaselineRerun rerun =
                rerun(values -> BaselineRerun.of(saved, "--suite", suite.with(values)), inputs.assignments());
        // the added cases omit those that the baseline's filters reject, and a renamed case can be one of them
        return selected(
                rerun,
                file,
                null,
                rerun.baseline().cases().size() == suite.cases().size());
    }

    /** Selects the command's scenario, with only the command's overrides. */
    Selected ofScenario() {
        return cells(inputs.entry(), inputs.assignments(), inputs.arms(), null);
    }

    /**
     * Selects the suite or scenario from which the baseline was saved, or the stored copy if it names none.
     *
     * @throws InvalidInputException if the file is missing or unusable, because the stored copy would hide that edit
     */
    Selected original() {
        SuiteOrigin suite = saved.suite();
        ScenarioOrigin scenario = saved.scenario();
        if (suite != null) {
            return fromFile("suite", suite.location(), (file, others) -> originalSuite(suite, file, others));
        } else if (scenario == null) {
            return stored();
        }
        FileOrigin location = scenario.location();
        return location == null
                ? originalScenario(scenario, Objects.requireNonNull(scenario.name()), "")
                : fromFile("scenario", location, (file, others) -> {
                    String shown = FileOrigin.shown(file);
                    return originalScenario(
                            scenario, Catalog.named(shown).isPresent() ? file.toString() : shown, others);
                });
    }

    /** Passes the likeliest place of a file to {@code reader}, with the text that names its other places. */
    private Selected fromFile(String kind, FileOrigin origin, BiFunction<Path, String, Selected> reader) {
        List<Path> places = origin.places(place.file());
        // a file whose existence is unknown, as in a directory without permission, must not count as gone
        List<Path> found =
                places.stream().filter(file -> !Files.notExists(file)).toList();
        if (found.isEmpty()) {
            String names = places.stream().map(FileOrigin::shown).collect(Collectors.joining(" or "));
            throw new InvalidInputException(
                    kind + " " + names + " of baseline " + place.text() + " was not found. If it was moved or renamed, "
                            + (saved.suite() == null ? "name it after the baseline" : "pass it with --suite"));
        }
        String others = found.stream()
                .filter(other -> !InputFiles.isSame(other, found.get(0)))
                .map(other ->
                        "; for " + FileOrigin.shown(other) + (saved.suite() == null ? ", name it" : ", pass --suite"))
                .collect(Collectors.joining());
        return reader.apply(found.get(0), others);
    }

    private Selected originalSuite(SuiteOrigin origin, Path path, String others) {
        String file = FileOrigin.shown(path);
        BenchSuite suite = origin.read(path);
        List<String> assignments = overriding(origin.assignments());
        try {
            BaselineRerun rerun =
                    rerun(values -> BaselineRerun.of(saved, "the suite", suite.with(values)), assignments);
            String choice =
                    "suite " + file + " runs in its current version" + described(assignments, List.of()) + others;
            return selected(rerun, file, choice, false);
        } catch (InvalidInputException e) {
            // the command line does not name the file
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    private Selected originalScenario(ScenarioOrigin origin, String source, String others) {
        List<String> assignments = overriding(origin.assignments());
        List<String> arms = inputs.arms().isEmpty() ? origin.arms() : inputs.arms();
        String options = described(assignments, arms);
        String context = "scenario " + source + options + ": ";
        CatalogEntry entry = ScenarioSource.find(source);
        try {
            return cells(
                    entry, assignments, arms, "scenario " + source + " runs in its current version" + options + others);
        } catch (InvalidSweepException e) {
            throw new InvalidSweepException(
                    e.problems().stream().map(context::concat).toList());
        } catch (InvalidInputException e) {
            throw new InvalidInputException(context + e.getMessage(), e);
        }
    }

    /** Returns the saved assignments whose field the command does not set, and then the command's own. */
    private List<String> overriding(List<String> before) {
        List<String> paths =
                inputs.assignments().stream().map(ComparedCases::path).toList();
        return Stream.concat(before.stream().filter(one -> !paths.contains(path(one))), inputs.assignments().stream())
                .toList();
    }

    private static String path(String assignment) {
        return FieldAssignment.dotted(assignment.split("=", 2)[0].strip());
    }

    private static String described(List<String> assignments, List<String> arms) {
        List<String> words = new ArrayList<>();
        assignments.forEach(assignment -> words.addAll(List.of("--set", assignment)));
        arms.forEach(arm -> words.addAll(List.of("--arm", arm)));
        return words.isEmpty() ? "" : ", with " + ShellWords.join(Redaction.ofArguments(words));
    }

    private Selected cells(CatalogEntry entry, List<String> assignments, List<String> arms, @Nullable String choice) {
        SweepExecution execution =
                inputs.cellsOfBaseline(entry, assignments, arms).prepare(seeds);
        GridBaseline grid = new GridBaseline(saved.baseline(), execution.plan());
        grid.unmetRequirement().ifPresent(requirement -> {
            throw new InvalidInputException("baseline " + place.text() + " must have " + requirement);
        });
        // only options select cells, so an edit of the file can rename one, but cannot just remove one
        return new Selected(
                grid.shared(),
                grid.edits(),
                execution,
                true,
                entry.name(),
                choice,
                grid.added().isEmpty());
    }

    private Selected stored() {
        BaselineRerun rerun = rerun(values -> BaselineRerun.of(saved.baseline(), values), inputs.assignments());
        return selected(rerun, null, STORED, false);
    }

    /** Applies assignments to cases that are one scenario each. A text with commas is a list only if they reject it. */
    private BaselineRerun rerun(Function<List<String>, BaselineRerun> application, List<String> assignments) {
        String remedy =
                " needs a scenario, because each case of a suite or a stored copy is one scenario: name it after "
                        + place.text();
        if (!inputs.arms().isEmpty()) {
            throw new InvalidInputException("--arm" + remedy);
        }
        try {
            return application.apply(assignments);
        } catch (InvalidInputException e) {
            String list = inputs.assignments().stream()
                    .filter(SweepParameter::isList)
                    .findFirst()
                    .orElseThrow(() -> e);
            // reports an error that has another cause
            var _ = application.apply(assignments.stream()
                    .filter(one -> !SweepParameter.isList(one))
                    .toList());
            throw new InvalidInputException("the list " + list + remedy, e);
        }
    }

    private Selected selected(BaselineRerun rerun, @Nullable String file, @Nullable String choice, boolean isSubset) {
        SweepExecution execution = rerun.arms().prepare(seeds, inputs.workers());
        return new Selected(rerun.baseline(), rerun.changes(), execution, false, file, choice, isSubset);
    }
}
