package dev.lockstep.calibration.fit;

import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.progress.WorkMeter;

/** Reports the runs and steps of a fit. Work is measured in events, and a step counts as at most the events planned for it. */
final class FitProgress {

    private final ConsoleProgress line;
    private WorkMeter.Part part;
    private String step = "";
    private long runs;

    FitProgress(ConsoleProgress line) {
        this.line = line;
        part = line.work().begin(0);
    }

    void plan(long events) {
        line.work().plan(events);
    }

    /** Ends the current step, and begins one that has been planned. */
    void begin(String description, long events) {
        part.finish();
        part = line.work().begin(events);
        step = description;
        line.reached(runs, 0, step);
    }

    void ran(long events) {
        part.advance(events);
        line.reached(++runs, 0, step);
    }
}
