package dev.lockstep.scenario;

import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.MetricRecipe;
import java.util.List;

/** A recorder whose values become metrics of the run's result. */
@Internal
public interface ResultRecorder extends RunRecorder {

    /** A recipe that supplies its recorder, so that the engine need not depend on the code of signals. */
    interface Source extends MetricRecipe {

        /** Returns a recorder of whole-run values, for metrics that have such recipes. */
        ResultRecorder recorderOf(List<Metric> metrics);
    }

    RunResult addTo(RunResult result);

    RealResult addTo(RealResult result);
}
