package dev.lockstep.server;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** The result of a run, and what its servers logged. */
record LoggedRun(RunResult result, List<String> lines) {
    static LoggedRun of(Scenario scenario) {
        List<String> lines = new ArrayList<>();
        RunResult result = Runner.prepare(scenario, 1, List.of((nanos, node, event) -> {
                    if (node < scenario.nodes() && event instanceof LogLine line) {
                        lines.add(line.text());
                    }
                }))
                .execute(ProgressListener.NONE);
        return new LoggedRun(result, lines);
    }
}
