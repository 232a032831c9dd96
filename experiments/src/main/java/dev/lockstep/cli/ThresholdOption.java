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
            description = "A threshold that every run must meet, such as 'latency.p95<500ms', 'failed<1%%' or"
                    + " 'throughput>=1000' (see 'lockstep list metrics'). Exit code 1 if it is crossed. Repeatable.")
    private List<String> thresholds = new ArrayList<>();

    /** What was given, one after the other. */
    public List<String> texts() {
        return thresholds;
    }
}
