package dev.lockstep.study;

import com.google.common.collect.Lists;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the {@link Frame} of the paired differences from the first arm or the control cell. */
@Internal
public final class DifferenceFrames {

    private DifferenceFrames() {}

    /**
     * Returns a row for each of the other cells.
     *
     * @param means has a row for each cell with runs
     * @param areNamed whether the user named its metrics, so that one that was not compared is an error
     */
    public static Frame of(SweepResult sweep, ArmComparison comparison, Frame means, boolean areNamed) {
        Set<String> compared = new LinkedHashSet<>(Lists.transform(comparison.differences(), Difference::measure));
        for (Metric metric : means.metrics()) {
            if (areNamed && !compared.isEmpty() && !compared.contains(metric.name())) {
                throw new InvalidInputException(
                        "metric=" + metric + " must be passed to measure to be compared, or be one of " + compared);
            }
        }
        Map<Key, Frame.Row> byCell = new LinkedHashMap<>();
        List<CellResult> cells =
                sweep.cells().stream().filter(cell -> cell.runs() > 0).toList();
        for (int i = 0; i < cells.size(); i++) {
            byCell.put(Key.of(sweep.plan(), cells.get(i).cell()), means.rows().get(i));
        }
        Map<List<Object>, Difference> differences = new HashMap<>();
        comparison
                .differences()
                .forEach(one -> differences.put(List.of(new Key(one.arm(), one.cell()), one.measure()), one));
        Set<Key> comparable =
                new HashSet<>(Lists.transform(comparison.comparable(), one -> new Key(one.arm(), one.cell())));
        Set<String> notes =
                new LinkedHashSet<>(List.of("each value minus that of " + comparison.first() + ", paired by seed"));
        List<Frame.Row> rows = new ArrayList<>();
        byCell.forEach((key, row) -> {
            Frame.Row first = byCell.get(new Key(comparison.first(), key.cell()));
            if (first == null || key.arm().equals(comparison.first())) {
                return;
            }
            List<@Nullable Record> values = new ArrayList<>();
            for (int column = 0; column < means.metrics().size(); column++) {
                Difference one =
                        differences.get(List.of(key, means.metrics().get(column).name()));
                boolean isComplete =
                        first.values().get(column) != null && row.values().get(column) != null;
                Estimate value = one != null && isComplete ? one.difference() : null;
                if (value != null && value.bound() != null && !value.isLowerBound()) {
                    notes.add("a difference from a lower bound is absent");
                    value = null;
                }
                values.add(value);
            }
            String caveat = Frame.marks(
                    row.caveat(),
                    first.caveat().isEmpty() ? "" : first.caveat() + " in " + comparison.first(),
                    comparable.contains(key) ? "" : "not comparable");
            boolean isFirstWorse = row.verdict().isEmpty() || first.verdict().equals(RunValues.FAILED);
            rows.add(new Frame.Row(row.labels(), values, (isFirstWorse ? first : row).verdict()).withCaveat(caveat));
        });
        notes.addAll(means.notes());
        return new Frame(
                means.title(),
                means.labels(),
                means.metrics(),
                rows,
                means.problems(),
                List.copyOf(notes),
                List.of(),
                means.shared());
    }

    /** Identifies a cell as a {@link Difference} does. */
    private record Key(String arm, Map<String, String> cell) {

        static Key of(SweepPlan plan, Cell cell) {
            Map<String, String> shared = new LinkedHashMap<>(cell.parameters());
            String arm = shared.remove(ArmGrid.ARM);
            return arm == null ? new Key(ControlComparison.name(plan, cell), Map.of()) : new Key(arm, shared);
        }
    }
}
