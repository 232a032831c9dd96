package org.example.guests;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.host.NodeFailures;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.SimulationBuilder;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A simulation of scripts that collects what they say and log. */
final class Stage {
    final List<String> said = new ArrayList<>();
    final List<String> timed = new ArrayList<>();
    final List<LogLine> logged = new ArrayList<>();
    final Simulation simulation;

    Stage(long seed, GuestProgram program, int nodes) {
        this(Simulation.builder().seed(seed), program, nodes);
    }

    Stage(SimulationBuilder builder, GuestProgram program, int nodes) {
        assumeTrue(JdkInternals.isSupported(Runtime.version().feature()), "this JDK is not supported");
        simulation = builder.nodeFailures(NodeFailures.VIOLATION)
                .timeLimit(Duration.ofHours(2))
                .observer((timeNanos, node, event) -> {
                    if (event instanceof Script.Said line) {
                        said.add(line.text());
                        timed.add(timeNanos / 1_000_000 + "ms " + line.text());
                    } else if (event instanceof LogLine line) {
                        logged.add(line);
                    }
                })
                .build();
        for (int i = 0; i < nodes; i++) {
            simulation.addNode(context -> program.node());
        }
    }

    static Stage run(long seed, GuestProgram program) {
        return new Stage(seed, program, 1).run();
    }

    static Stage run(Class<? extends Script> script, Object... arguments) {
        return run(1, GuestProgram.of(script, arguments));
    }

    Stage run() {
        var unused = simulation.run();
        return this;
    }
}
