package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cost.CostProcesses;
import dev.lockstep.cost.Costs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --repeat} mixin, with which a baseline also measures the simulator's CPU cost. */
final class RepeatOption {

    /**
     * With five samples on each side, an exact rank test reaches 99% confidence, enough to correct for six protocols.
     */
    private static final int MIN_COUNT = 5;

    private static final int MAX_COUNT = 1_000;

    @Option(
            names = "--repeat",
            paramLabel = "N",
            description = "Also measure CPU time per event in N fresh JVMs, run sequentially: at least 5, or 0 to"
                    + " disable. Each takes about 30 s of CPU, more for large suites. Default: 0 for save, the"
                    + " baseline's count for compare.")
    private @Nullable Integer count;

    /**
     * Returns the number of measuring JVMs.
     *
     * @param defaultCount the default
     * @throws InvalidInputException if the number is too small for a significant result, or too large
     */
    int count(int defaultCount) {
        int wanted = count == null ? defaultCount : count;
        if (wanted != 0 && (wanted < MIN_COUNT || wanted > MAX_COUNT)) {
            throw new InvalidInputException(
                    "--repeat " + wanted + " must be 0, or from " + MIN_COUNT + " to " + MAX_COUNT);
        }
        return wanted;
    }

    /** Measures the scenarios in {@code count} JVMs. */
    static Costs measure(List<Scenario> scenarios, long seed, int count, CommandSession session) {
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            return CostProcesses.measure(scenarios, seed, count, done -> progress.reached(done, count, done));
        }
    }
}
