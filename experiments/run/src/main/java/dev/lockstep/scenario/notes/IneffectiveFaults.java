package dev.lockstep.scenario.notes;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.lockstep.data.NameOrder;
import dev.lockstep.scenario.FaultWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the runs in which each fault had no effect. Runs with a failed check were cut short, so they are excluded, as
 * they are from metrics. The counts do not depend on the order of the runs. Not thread-safe.
 */
public final class IneffectiveFaults {

    /**
     * The count for one fault and reason in one cell, or for all generated faults of one cell.
     *
     * @param fault the fault as the scenario lists it; null for generated faults, which differ from seed to seed
     * @param reason why it had no effect; null for generated faults
     * @param cell the label under which the runs were added
     * @param runs the number of runs in which it had no effect
     * @param ofRuns the total number of runs of the cell
     * @param occurrences the number of ineffective faults in those runs
     */
    public record Count(
            @Nullable String fault, @Nullable String reason, String cell, long runs, long ofRuns, long occurrences) {}

    private record Key(@Nullable String fault, @Nullable String reason, String cell) {}

    private static final Comparator<String> NAMES = Comparator.nullsLast(NameOrder.INSTANCE);
    private static final Comparator<Key> ORDER = Comparator.comparing(Key::fault, NAMES)
            .thenComparing(Key::reason, NAMES)
            .thenComparing(Key::cell, NAMES);

    private final Multiset<String> runsByCell = TreeMultiset.create();
    private final Multiset<Key> runs = TreeMultiset.create(ORDER);
    private final Multiset<Key> occurrences = TreeMultiset.create(ORDER);

    /** Creates an empty counter. */
    public IneffectiveFaults() {}

    /**
     * Adds the faults of a run in which no check failed.
     *
     * @param cell the label of the run's cell, arm or case; empty if there is only one
     */
    public void add(String cell, List<FaultWindow> faults) {
        List<Key> keys = new ArrayList<>();
        for (FaultWindow fault : faults) {
            FaultWindow.NoEffect why = fault.noEffect();
            if (why != null) {
                keys.add(why.generated() ? new Key(null, null, cell) : new Key(why.planned(), why.reason(), cell));
            }
        }
        runsByCell.add(cell);
        occurrences.addAll(keys);
        keys.stream().distinct().forEach(runs::add);
    }

    /** Returns the counts, sorted by fault, reason and cell; empty if every fault had an effect. */
    public List<Count> counts() {
        return runs.elementSet().stream()
                .map(key -> new Count(
                        key.fault(),
                        key.reason(),
                        key.cell(),
                        runs.count(key),
                        runsByCell.count(key.cell()),
                        occurrences.count(key)))
                .toList();
    }
}
