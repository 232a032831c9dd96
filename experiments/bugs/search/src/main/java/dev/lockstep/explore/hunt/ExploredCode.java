package dev.lockstep.explore.hunt;

import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.store.ClassHashes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the user's code in an exploration. Runs of other code say nothing about it.
 *
 * @param classes the hashes of the classes under test
 * @param fingerprint that of the first events of the unmodified scenario, which also depends on resources that the classes read
 */
public record ExploredCode(Map<String, String> classes, String fingerprint) {

    private static final long SAMPLED_EVENTS = 20_000;

    /** Returns the code that a plan would explore now, or null if all of it is built in. */
    public static @Nullable ExploredCode of(HuntPlan plan) {
        Map<String, String> classes = ClassHashes.of(List.of(plan.scenario()));
        if (classes == null) {
            return null;
        }
        Run run = Runner.prepare(plan.scenario(), 1).threads(1);
        // unlike polls, the reports of a run on one thread come at the same points on every machine
        var _ = run.check(run.stoppingWhen(() -> run.dispatchedEvents() >= SAMPLED_EVENTS)::reached);
        return new ExploredCode(classes, run.fingerprint());
    }
}
