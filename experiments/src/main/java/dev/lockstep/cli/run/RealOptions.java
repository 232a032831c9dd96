package dev.lockstep.cli.run;

import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.SeedOption;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.ThresholdOption;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that {@code real} and {@code predict} have in common, for a {@link RealSession}. */
final class RealOptions {

    @Parameters(paramLabel = "SCENARIO", description = "A name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @Mixin
    final RealTimes times = new RealTimes();

    @Mixin
    final MachineryOptions machinery = new MachineryOptions();

    @Mixin
    final WatchOptions watch = new WatchOptions();

    @Mixin
    final ThresholdOption thresholds = new ThresholdOption();

    @Mixin
    final ReportOption report = new ReportOption();

    @Mixin
    final SeedOption seed = new SeedOption();

    @Mixin
    final SetOption changes = new SetOption();

    @Mixin
    final JsonOption json = new JsonOption();

    @Mixin
    final HistoryOption history = new HistoryOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Keeps the result in DIR/run.json, what was used in each second in DIR/resources.csv, and the pauses"
                            + " of the collector in DIR/pauses.yaml.")
    @Nullable
    Path out;

    /** The scenario with all changes. */
    Scenario scenario(Terminal terminal) {
        return times.shortened(changes.changed(scenario), terminal);
    }
}
