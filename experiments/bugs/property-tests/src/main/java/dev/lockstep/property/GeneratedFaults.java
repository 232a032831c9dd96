package dev.lockstep.property;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.util.List;

/**
 * Records that Lockstep has generated the faults of a run. Its scenario lists them like those of a user, which must all happen, but a
 * generator cannot know which roles will be held or which triggers will fire.
 */
final class GeneratedFaults {

    private GeneratedFaults() {}

    static RunResult declaredIn(RunResult result) {
        List<FaultWindow> faults =
                result.faults().stream().map(GeneratedFaults::declaredIn).toList();
        return RecordCopy.with(result, "faults", faults);
    }

    private static FaultWindow declaredIn(FaultWindow fault) {
        FaultWindow.NoEffect why = fault.noEffect();
        if (why == null) {
            return fault;
        }
        return new FaultWindow(
                fault.fault(),
                fault.fromSeconds(),
                fault.untilSeconds(),
                new FaultWindow.NoEffect(why.reason(), why.planned(), true, why.kind()));
    }
}
