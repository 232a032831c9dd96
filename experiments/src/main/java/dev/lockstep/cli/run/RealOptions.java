package dev.lockstep.cli.run;

import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.ExportOption;
import dev.lockstep.cli.MeasureOption;
import dev.lockstep.cli.SeedOption;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.ThresholdOption;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that {@code real} and {@code predict} have in common, for a {@link RealSession}. */
final class RealOptions {

    @Parameters(paramLabel = "SCENARIO", description = "A YAML file or a name from 'lockstep list experiments'.")
    private String scenario = "";

    @Mixin
    final RealTimes times = new RealTimes();

    @Mixin
    final MachineryOptions machinery = new MachineryOptions();

    @Mixin
    final MonitoringOptions watch = new MonitoringOptions();

    @Mixin
    final ThresholdOption thresholds = new ThresholdOption();

    @Mixin
    private final MeasureOption measures = new MeasureOption();

    @Mixin
    final ExportOption export = new ExportOption();

    @Mixin
    final SeedOption seed = new SeedOption();

    @Mixin
    final SetOption changes = new SetOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Save the result (run.json), resource usage per second (resources.csv) and GC pauses"
                    + " (pauses.yaml) in DIR.")
    @Nullable
    Path out;

    /** Returns the scenario with all overrides applied. */
    Scenario scenario(CommandSession session) {
        return measures.applyTo(times.shortened(changes.changed(scenario, seed), session), MetricRegistry::ofReal);
    }
}
