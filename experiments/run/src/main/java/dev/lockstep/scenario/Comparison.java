package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.stream.Stream;

/**
 * A run on real threads and the simulation that predicts it.
 *
 * @param real the measured result
 * @param virtual the simulated result
 */
public record Comparison(RealResult real, Prediction virtual) {

    /**
     * Returns the checks that decide the verdict: those of the real run, and those that failed or are undecided in
     * virtual time.
     */
    @Internal
    public List<CheckResult> checks() {
        Stream<CheckResult> notPassed = virtual.result().checks().stream()
                .filter(check -> check.status().compareTo(CheckStatus.PASSED) < 0);
        return Stream.concat(real.checks().stream(), notPassed).toList();
    }

    /** Returns the verdict of both runs. */
    @Internal
    public Verdict verdict() {
        return Judge.ofReal(real, checks());
    }
}
