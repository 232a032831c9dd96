package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Regression;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ViolatedCheck;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Replay;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replay that can reproduce a failure after the code has changed. It looks first for the identical run, then for the
 * same failure under the same fault plan, then with each fault moved to its anchor, and finally with other seeds.
 *
 * @param replay the replay of the unchanged plan
 * @param outcome how the failure was reproduced, if at all
 * @param anchored the capsule with the moved faults; null unless the outcome is {@link Outcome#ANCHORS}
 * @param otherSeeds the search with other seeds, which only follows a run in which no check failed
 * @param whyUndecided why the replay is no pass, if the outcome is {@link Outcome#HELD}; otherwise null
 */
@Internal
public record LastingReplay(
        Replay replay,
        Outcome outcome,
        @Nullable Capsule anchored,
        OtherSeeds otherSeeds,
        @Nullable String whyUndecided) {

    /** The outcome of a replay. */
    public enum Outcome {
        /** The run was identical, event for event. */
        EXACT("the same run"),
        /** The run differed, but the same faults at the same times failed the same check. */
        PLAN("the same plan, in another run"),
        /** The same faults failed the same check after being moved to the same protocol events. */
        ANCHORS("the same faults, at their anchors in another run"),
        /** The same faults at the same times failed the same check with another seed. */
        SEED("the same plan, with another seed"),
        /** A different check failed. */
        ANOTHER("another check"),
        /** No check failed. */
        HELD("no check failed");

        private final String words;

        Outcome(String words) {
            this.words = words;
        }

        /** Returns a description for reports. */
        public String words() {
            return words;
        }

        /** Returns whether any check failed. */
        public boolean isFailure() {
            return this != HELD;
        }
    }

    /** Replays a capsule. */
    public static LastingReplay of(Capsule capsule, ProgressListener progress) {
        return of(capsule, progress, status -> {});
    }

    /** Replays a capsule, and describes each step of the search for its failure to {@code status}. */
    public static LastingReplay of(Capsule capsule, ProgressListener progress, Consumer<String> status) {
        Replay replay = capsule.replay(progress);
        if (replay.reproduced()) {
            return new LastingReplay(replay, Outcome.EXACT, null, OtherSeeds.NOT_NEEDED, null);
        } else if (failsSameCheck(capsule, replay.result())) {
            return new LastingReplay(replay, Outcome.PLAN, null, OtherSeeds.NOT_NEEDED, null);
        }
        Capsule anchored = Anchors.placed(capsule, progress, status)
                .flatMap(scenario -> failing(capsule, scenario, progress))
                .orElse(null);
        if (anchored != null) {
            return new LastingReplay(replay, Outcome.ANCHORS, anchored, OtherSeeds.NOT_NEEDED, null);
        }
        RunResult result = replay.result();
        if (!result.held()) {
            return new LastingReplay(replay, Outcome.ANOTHER, null, OtherSeeds.NOT_NEEDED, null);
        }
        ViolatedCheck check = capsule.violatedCheck(capsule.resolvedScenario(), result.checks());
        OtherSeeds seeds = OtherSeeds.search(capsule, check, result.events(), progress, status);
        if (seeds.failure() != null) {
            return new LastingReplay(replay, Outcome.SEED, null, seeds, null);
        }
        String whyUndecided = capsule.showsAssertion()
                ? "only the test can evaluate its assertion"
                : new Regression(capsule::violatedCheck, progress)
                        .whyNotShown(capsule.resolvedScenario(), result)
                        .or(capsule::whyNotFixed)
                        .orElse(null);
        return new LastingReplay(replay, Outcome.HELD, null, seeds, whyUndecided);
    }

    /** Returns the failed run if it has moved faults or another seed, and is therefore not that of {@link #replay}. */
    public Optional<Capsule> otherRun() {
        return Optional.ofNullable(anchored != null ? anchored : otherSeeds.failure());
    }

    /** Returns the verdict of the replay, which is a pass only if it shows that the bug is fixed. */
    public Verdict verdict() {
        if (!outcome.isFailure()) {
            return Judge.ofFix(whyUndecided);
        }
        // no check fails in the run of a test's own assertion
        return violations().isEmpty()
                ? Judge.weigh(List.of(new Cause.CheckFailed(Capsule.ASSERTION)), false)
                : Judge.ofViolations(violations());
    }

    /** Returns the violations of the run that determined the outcome. */
    public List<Violation> violations() {
        return otherRun()
                .map(run -> List.of(run.violation()))
                .orElse(replay.result().violations());
    }

    private static boolean failsSameCheck(Capsule capsule, RunResult result) {
        return !result.held() && result.violations().get(0).isOfSameCheckAs(capsule.violation());
    }

    private static Optional<Capsule> failing(Capsule capsule, Scenario scenario, ProgressListener progress) {
        Run run = Runner.prepare(scenario, capsule.seed());
        return run.findViolation(progress)
                .filter(violation -> violation.isOfSameCheckAs(capsule.violation()))
                .map(violation -> Capsule.of(run, violation));
    }
}
