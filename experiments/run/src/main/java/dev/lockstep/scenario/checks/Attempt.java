package dev.lockstep.scenario.checks;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A run that has ended, as {@link ProlongedRuns} reads it.
 *
 * @param violation what ended it; null if it fails only for being undecided
 */
@Internal
public record Attempt(
        Duration duration,
        long endNanos,
        RunChecks checks,
        CheckLedger ledger,
        @Nullable InvariantViolation violation) {

    /** Executes a scenario with the check of a question alone. */
    public interface Repeater {
        Attempt run(Scenario scenario, long seed, Suspicions.Question question);
    }

    boolean has(String check, CheckStatus status) {
        return ledger.checks().stream().anyMatch(result -> result.name().equals(check) && result.status() == status);
    }
}
