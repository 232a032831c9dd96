package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option of commands that fail if a run breaks a bound. */
@Internal
public final class ThresholdOption {

    @Option(
            names = "--threshold",
            paramLabel = "BOUND",
            description = "What every run must keep, such as 'latency.p95<500ms', 'failed<1%%', 'throughput>=1000' or a"
                    + " measure of the protocol; if one does not, the exit code is 1. May be repeated.")
    private List<String> thresholds = new ArrayList<>();

    /** What was given, one after the other. */
    public List<String> texts() {
        return thresholds;
    }
}
