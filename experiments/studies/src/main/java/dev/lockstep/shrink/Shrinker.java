package dev.lockstep.shrink;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;

/**
 * Looks for the simplest run that fails for the same reason as a given one, with the same seed. It can be used for one
 * failure after the other; {@link #stop} is for all.
 */
public final class Shrinker {

    private final ShrinkLimits limits;
    private volatile boolean isStopped;

    /** A shrinker that keeps to these limits with each failure. */
    public Shrinker(ShrinkLimits limits) {
        this.limits = limits;
    }

    /** Ends shrinking soon, from any thread: what it has come to so far is its result. */
    public void stop() {
        isStopped = true;
    }

    /**
     * Shrinks a failure. The given run is made first, whatever the limits say.
     *
     * @param resolved the scenario with all of its faults and actions named, as {@link Capsule#resolvedScenario} gives it
     * @param violation what must be broken again
     * @throws NotReproducedException if the scenario does not break the same check
     */
    public Shrunk shrink(Scenario resolved, long seed, Violation violation, ShrinkListener listener) {
        // what it was to show has nothing to do with what it shows in the end
        Scenario scenario = resolved.toBuilder().description("").build();
        Capsule original = original(scenario, seed, violation);
        long startNanos = System.nanoTime();
        Descent descent = new Descent(scenario, original, listener);
        try (CandidateRunner runner = new CandidateRunner(
                scenario,
                seed,
                FailureShape.of(original.violation()),
                limits,
                () -> isStopped
                        || System.nanoTime() - startNanos > limits.longest().toNanos(),
                descent::tried)) {
            descent.follow(runner);
            Capsule simplest = descent.capsule();
            return new Shrunk(
                    simplest, Steps.count(resolved), Steps.count(descent.scenario()), runner.runs(), runner.isOver());
        }
    }

    private static Capsule original(Scenario scenario, long seed, Violation violation) {
        Run run = Runner.prepare(scenario, seed);
        Violation found = run.findViolation(ProgressListener.NONE)
                .orElseThrow(() -> new NotReproducedException(
                        "the failure no longer reproduces; the capsule has a violation of " + violation.invariant(),
                        false));
        if (!found.invariant().equals(violation.invariant())) {
            throw new NotReproducedException(
                    "the capsule has a violation of " + violation.invariant() + "; the new run has a " + found.text(),
                    true);
        }
        return Capsule.of(run, found);
    }
}
