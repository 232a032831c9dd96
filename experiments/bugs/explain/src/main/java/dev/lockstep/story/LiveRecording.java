package dev.lockstep.story;

import dev.lockstep.check.ViolationFacts;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import org.jspecify.annotations.Nullable;

/** Records a run while a caller drives it. Such a run cannot be repeated from its scenario and seed alone. */
@Internal
public final class LiveRecording {

    private final EventRecorder recorder =
            new EventRecorder(Recording.USUAL_EVENTS, new NotableEvents(ViolationScope.of(null)));

    /** Returns the observer with which the run must be created. */
    public Observer observer() {
        return recorder;
    }

    /** Starts recording. Must be called before the first event. */
    public void attach(Run run) {
        recorder.focusOn(run.scenario(), ViolationFacts.NONE);
        recorder.follow(run);
        run.simulation().listen(recorder);
    }

    /**
     * Returns the recording of the finished run.
     *
     * @param failure the violation that the causal trace explains, or null
     */
    public Recording finish(Run run, RunResult result, @Nullable Violation failure) {
        return new Recording(run, result, recorder, failure, null);
    }
}
