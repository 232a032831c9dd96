package dev.lockstep.cli.study;

import picocli.CommandLine.Option;

/** The option that skips the range over equally good fits. */
final class FitOption {

    @Option(
            names = "--best-fit-only",
            description = "With fitted costs, skip the runs that give the range over equally good fits.")
    private boolean isBestFitOnly;

    boolean wantsRange() {
        return !isBestFitOnly;
    }
}
