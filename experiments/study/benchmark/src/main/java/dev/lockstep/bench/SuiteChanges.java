package dev.lockstep.bench;

import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;

/**
 * How the scenarios of a comparison differ from those of its baseline.
 *
 * @param defaults the fields whose default changed, by case
 * @param edited the fields that an edit of the suite changed, by case. If the baseline lacks what the suite wrote, they include
 *     changed defaults
 * @param added the cases that only the suite or experiment has
 * @param removed the cases that only the baseline has
 * @param withStoredDefaults the cases that run with the baseline's defaults, because it lacks what the suite wrote
 */
@Internal
public record SuiteChanges(
        Map<String, List<FieldDifference>> defaults,
        Map<String, List<FieldDifference>> edited,
        List<String> added,
        List<String> removed,
        List<String> withStoredDefaults) {

    /** Returns whether the same cases run, so that their total CPU cost is comparable. */
    public boolean hasSameCases() {
        return edited.isEmpty() && removed.isEmpty();
    }
}
