package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.DistributionOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that only {@code sweep} has. */
final class SweepOptions {

    @Mixin
    final DesignOptions design = new DesignOptions();

    @Mixin
    private final FitOption fits = new FitOption();

    @Mixin
    final DistributionOptions distribution = new DistributionOptions();

    @Option(names = "--yes", description = "Allow more than a million runs.")
    boolean isConfirmed;

    @Mixin
    final AnalysisOptions analysis = new AnalysisOptions();

    private boolean areOffered = true;

    /** Returns the values for a command that has none of these options, and so does nothing that only they could turn off. */
    static SweepOptions none() {
        SweepOptions none = new SweepOptions();
        none.areOffered = false;
        none.isConfirmed = true;
        return none;
    }

    boolean wantsRangeOverFits() {
        return areOffered && fits.wantsRange();
    }
}
