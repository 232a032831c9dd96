package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.stream.Stream;

/**
 * A run on real threads beside its prediction.
 *
 * @param real what was measured
 * @param virtual what virtual time says
 */
public record Comparison(RealResult real, Prediction virtual) {

    /** The checks that decide the verdict: those of the real run, and those that failed or are undecided in virtual time. */
    @Internal
    public List<CheckResult> checks() {
        Stream<CheckResult> objections = virtual.result().checks().stream()
                .filter(check -> check.status().compareTo(CheckStatus.PASSED) < 0);
        return Stream.concat(real.checks().stream(), objections).toList();
    }
}
