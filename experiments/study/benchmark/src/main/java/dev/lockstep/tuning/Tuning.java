package dev.lockstep.tuning;

import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Estimate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a tuning search.
 *
 * @param plan the plan of the search
 * @param start the estimate of the goal in the original scenario; null if a run had no value
 * @param startCrossed the bounds that the original scenario violated
 * @param steps every step that was tried, in order
 * @param setting the best setting; it has no changes if nothing better was found
 * @param found the estimate of the goal with that setting, on the search seeds; null if a run had no value
 * @param gain the relative gain over the original scenario, on the search seeds; null if nothing was found or the
 *     original value was 0
 * @param crossed the bounds that the best setting violates
 * @param verification the comparison repeated on fresh seeds; null if nothing was found or the search was interrupted
 * @param ending the reason why the search ended
 * @param failures the capsules of the runs in which a check failed
 * @param held whether no check failed in the original scenario or with the best setting; other failures only make their setting
 *     infeasible
 */
public record Tuning(
        TuningPlan plan,
        @Nullable Estimate start,
        List<String> startCrossed,
        List<Step> steps,
        Setting setting,
        @Nullable Estimate found,
        @Nullable Estimate gain,
        List<String> crossed,
        @Nullable Verification verification,
        Ending ending,
        List<Capsule> failures,
        boolean held) {

    @Internal
    public Tuning {
        startCrossed = List.copyOf(startCrossed);
        steps = List.copyOf(steps);
        crossed = List.copyOf(crossed);
        failures = List.copyOf(failures);
    }

    /** The reason why a search ended. */
    public enum Ending {
        /** The search converged: no parameter yields a further gain. */
        NOTHING_GAINS,
        /** The time budget was exhausted. */
        BUDGET,
        /** The caller stopped the search. */
        INTERRUPTED,
        /** A check failed in a run of the original scenario. */
        FAILED
    }

    /** Returns whether the best setting met all bounds with every seed, including the validation seeds. */
    public boolean keepsBounds() {
        return crossed.isEmpty()
                && (verification == null || verification.crossed().isEmpty());
    }

    /** Returns whether the search found a better setting. */
    public boolean hasFound() {
        return !setting.changes().isEmpty();
    }

    /** Returns the best setting together with the shared load under which it ran. It is empty if nothing was found. */
    @Internal
    public Setting standaloneSetting() {
        Map<String, String> changes = new LinkedHashMap<>();
        for (String assignment : plan.loadAssignments()) {
            String[] pathAndValue = assignment.split("=", 2);
            changes.put(pathAndValue[0], pathAndValue[1]);
        }
        changes.putAll(setting.changes());
        return hasFound() ? new Setting(changes) : setting;
    }
}
