package dev.lockstep.cli.study;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that {@code run}, {@code sweep} and {@code compare} have in addition to those of every measuring command. */
@Internal
public final class GridOptions {

    @Option(
            names = "--variant",
            paramLabel = "NAME:PATH=V,PATH=V",
            description = "Run every arm under a named set of overrides, such as WAN:network.loss=0.01. NAME:"
                    + " alone overrides nothing. Repeatable.")
    List<String> variants = new ArrayList<>();

    @Option(
            names = "--constraint",
            paramLabel = "CONDITION",
            description = "Run only combinations that satisfy this condition, such as 'options.heartbeatInterval *"
                    + " 2 < options.electionTimeoutMin'. Repeatable.")
    List<String> constraints = new ArrayList<>();

    @Option(
            names = "--resume",
            description = "Resume the sweep in the --out directory without repeating completed runs, or start it"
                    + " if there is none.")
    boolean isResumed;

    public boolean hasVariants() {
        return !variants.isEmpty();
    }

    /** Returns whether any of them is given. */
    public boolean areGiven() {
        return !variants.isEmpty() || !constraints.isEmpty() || isResumed;
    }
}
