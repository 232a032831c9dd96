package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --threshold} mixin, which fails the command if a run crosses a threshold. */
@Internal
public final class ThresholdOption {

    static final String HELP =
            "A threshold that every run must meet, such as \"latency.p95 < 500ms\", \"failed < 1%%\" or"
                    + " \"throughput >= 1000\" (see 'lockstep list metrics'). With 'over 5s' after it, every window of"
                    + " that length must meet it. Exit code 1 if it is crossed. Repeatable.";

    @Option(
            names = {"--threshold", "--subject-to"},
            paramLabel = "BOUND",
            description = HELP)
    private List<String> thresholds = new ArrayList<>();

    /** Returns the thresholds in command-line order, as a mutable list. */
    public List<String> texts() {
        return thresholds;
    }
}
