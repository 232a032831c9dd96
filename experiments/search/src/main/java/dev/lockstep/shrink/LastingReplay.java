package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Replay;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replay that can reproduce a failure after the code has changed. It looks first for the identical run, then for the
 * same failure under the same fault plan, and finally for the same failure with each fault moved to its anchor.
 *
 * @param replay the replay of the unchanged plan
 * @param outcome how the failure was reproduced, if at all
 * @param anchored the capsule with the moved faults; null unless the outcome is {@link Outcome#ANCHORS}
 */
@Internal
public record LastingReplay(
        Replay replay, Outcome outcome, @Nullable Capsule anchored) {

    /** The outcome of a replay. */
    public enum Outcome {
        /** The run was identical, event for event. */
        EXACT("the same run"),
        /** The run differed, but the same faults at the same times failed the same check. */
        PLAN("the same plan, in another run"),
        /** The same faults failed the same check after being moved to the same protocol events. */
        ANCHORS("the same faults, at their anchors in another run"),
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

    /** Replays a capsule, and describes each step of the search for its anchors to {@code status}. */
    public static LastingReplay of(Capsule capsule, ProgressListener progress, Consumer<String> status) {
        Replay replay = capsule.replay(progress);
        if (replay.reproduced()) {
            return new LastingReplay(replay, Outcome.EXACT, null);
        } else if (failsSameCheck(capsule, replay.result())) {
            return new LastingReplay(replay, Outcome.PLAN, null);
        }
        Capsule anchored = Anchors.placed(capsule, progress, status)
                .flatMap(scenario -> failing(capsule, scenario, progress))
                .orElse(null);
        if (anchored != null) {
            return new LastingReplay(replay, Outcome.ANCHORS, anchored);
        }
        return new LastingReplay(replay, replay.result().held() ? Outcome.HELD : Outcome.ANOTHER, null);
    }

    /** Returns the violations of the run that determined the outcome. */
    public List<Violation> violations() {
        return anchored == null ? replay.result().violations() : List.of(anchored.violation());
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
