package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.store.Capsule;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.StrategyName;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.NodeOverride;
import java.util.List;
import java.util.ArrayList;
import java.util.stream.Stream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.OutputStream;
import java.time.Duration;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import dev.lockstep.scenario.ProgressListener;

/** The result of a run, and what its servers logged. */
record LoggedRun(RunResult result, List<String> lines) {
    static LoggedRun of(Scenario scenario) {
        List<String> lines = new ArrayList<>();
        RunResult result = Runner.prepare(scenario, 1, List.of((nanos, node, event) -> {
            if (node < scenario.nodes() && event instanceof LogLine line) {
                lines.add(line.text());
            }
        })).execute(ProgressListener.NONE);
        return new LoggedRun(result, lines);
    }
}
