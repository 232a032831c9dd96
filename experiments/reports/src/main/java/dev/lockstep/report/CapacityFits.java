package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.saturation.CapacitySweep;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FitCells;
import dev.lockstep.sweep.FitRange;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Repeats saturation searches under the alternatives of their fitted costs, and reports the range of each capacity. */
@Internal
public final class CapacityFits {

    private final List<Cell> cells;
    private final List<Axis> varying;
    private final FitCells fits;
    private List<CellCapacity> best = List.of();
    private List<CellCapacity> others = List.of();

    public CapacityFits(List<Cell> cells, List<Axis> varying, boolean isWanted) {
        this.cells = List.copyOf(cells);
        this.varying = List.copyOf(varying);
        this.fits = new FitCells(isWanted ? cells : List.of());
    }

    /** Returns the line that announces the additional searches, if there are any. */
    public Optional<String> announcement(boolean isCommandLine) {
        int count = fits.alternatives().size();
        return count == 0
                ? Optional.empty()
                : Optional.of(FitRangeReport.announcement(
                        count + (count == 1 ? " more search" : " more searches"), isCommandLine));
    }

    /** Searches under each alternative, given the outcomes under the best fit, and adds the checks to {@code runs}. */
    public void searchAfter(
            List<CellCapacity> found, Function<Scenario, SaturationPlan> planner, int workers, UndecidedRuns runs) {
        best = List.copyOf(found);
        if (!fits.alternatives().isEmpty()) {
            others = new CapacitySweep(fits.alternatives(), planner)
                    .withoutCurves()
                    .run(
                            workers,
                            new ConsoleProgress("range over fits")::update,
                            cell -> runs.within(fits.reported(cell)));
        }
    }

    /** Returns the outcomes under the alternatives. */
    public List<CellCapacity> outcomes() {
        return others;
    }

    /** Returns whether, under every alternative, no check failed and some load meets the bounds. */
    public boolean sustainLoad() {
        return others.stream().allMatch(CellCapacity::sustainsLoad);
    }

    public FitRange range(CellCapacity cell) {
        return fits.range(cell.cell(), FitRangeReport.CAPACITY, value(cell), other -> value(others.get(other.index())));
    }

    private static FitRange.Value value(CellCapacity cell) {
        Saturation search = cell.saturation();
        if (search == null) {
            return FitRange.Value.FAILED;
        } else if (!cell.sustainsLoad()) {
            return FitRange.Value.absent("no load meets the bounds");
        }
        Estimate atLeast = new Estimate(
                        search.seeds().size(), search.sustainedRate().orElseThrow(), null, null)
                .marked(Estimate.Bound.LOWER, null);
        return new FitRange.Value(Objects.requireNonNullElse(search.rate(), atLeast), null);
    }

    /** Returns the ranges, and what failed under an alternative. */
    public Summary summary() {
        Summary summary = report().summary().findings(failures());
        verdict().ifPresent(summary::verdict);
        return summary;
    }

    /** Prints the verdict if an alternative failed, because scripts read the last line. */
    public void printVerdict(PrintStream out) {
        verdict().ifPresent(verdict -> out.println(verdict.text()));
    }

    public Map<String, Object> fields() {
        return report().fields();
    }

    public Page on(Page page) {
        return report().on(
                        page,
                        Stream.<Block>concat(
                                        verdict().stream(), failures().stream().map(Prose::new))
                                .toList());
    }

    private Optional<Verdict> verdict() {
        String where = "with an equally good fit";
        if (sustainLoad()) {
            return Optional.empty();
        }
        return Optional.of(
                failures().isEmpty()
                        ? new Verdict(Tone.BAD, SaturationReport.NO_LOAD + " " + where)
                        : Verdicts.failed(where));
    }

    /** Describes the failed checks. */
    public List<String> failures() {
        List<String> lines = new ArrayList<>();
        for (CellCapacity other : others) {
            SaturationFailedException failure = other.failure();
            if (failure != null) {
                lines.add(fits.reported(other.cell()).text() + ": " + failure.getMessage());
                lines.add(failure.capsule().violation().text());
            }
        }
        return lines;
    }

    private FitRangeReport report() {
        return new FitRangeReport(cells, varying, best.stream().map(this::range).toList());
    }
}
