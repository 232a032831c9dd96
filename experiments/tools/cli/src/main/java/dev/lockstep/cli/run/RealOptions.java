package dev.lockstep.cli.run;

import dev.lockstep.runner.RealSettings;
import java.io.PrintStream;
import picocli.CommandLine.Mixin;

/** The options of {@code real} and {@code predict} that say how a run executes. */
final class RealOptions {

    @Mixin
    final RealTimes times = new RealTimes();

    @Mixin
    final MachineryOptions machinery = new MachineryOptions();

    @Mixin
    final MonitoringOptions watch = new MonitoringOptions();

    /** Returns these options for each run of a grid. */
    RealSettings settings(PrintStream warnings) {
        // so that an invalid option is not reported as the problem of a cell
        var _ = machinery.withoutFiles(warnings);
        return new RealSettings(
                (scenario, seed, directory) -> machinery.create(scenario, seed, directory, warnings),
                watch.instruments(),
                times.warmUp(),
                machinery.hasSockets(),
                machinery.storage(),
                (option, method) -> option);
    }
}
