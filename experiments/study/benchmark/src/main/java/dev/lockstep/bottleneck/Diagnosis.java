package dev.lockstep.bottleneck;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Goal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a bottleneck analysis.
 *
 * @param scenario the original scenario
 * @param goal the metric to improve
 * @param seeds the seeds of all runs
 * @param value the mean of the goal in the original scenario; null if it has no value
 * @param findings the findings, with those supported by evidence first
 * @param tried the evaluated proposals, in descending order of gain
 */
public record Diagnosis(
        Scenario scenario, Goal goal, Seeds seeds, @Nullable Double value, List<Finding> findings, List<Tried> tried) {

    /** The minimum relative gain at which a proposal indicates a bottleneck. */
    public static final double LIMITING = 0.05;

    @Internal
    public Diagnosis {
        findings = List.copyOf(findings);
        tried = List.copyOf(tried);
    }

    /**
     * Returns the proposal that identifies the bottleneck: the one with the largest gain of at least {@link #LIMITING}.
     * Proposals supported by evidence take precedence, because others, such as more clients or a lower network delay,
     * speed up almost any system.
     */
    public Optional<Tried> limit() {
        return limiting()
                .filter(one -> one.finding().isSuspect())
                .findFirst()
                .or(() -> limiting().findFirst());
    }

    /**
     * Returns the configuration change with the largest gain, if that gain is at least {@link #LIMITING}. What-if
     * proposals are excluded.
     */
    public Optional<Tried> advice() {
        return limiting().filter(one -> !one.proposal().isWhatIf()).findFirst();
    }

    /** Returns the what-if proposal with the largest gain, if that gain is at least {@link #LIMITING}. */
    public Optional<Tried> whatIf() {
        return limiting().filter(one -> one.proposal().isWhatIf()).findFirst();
    }

    /** Returns whether a limit was found, or every proposal was ruled out. */
    public boolean isConclusive() {
        return limit().isPresent()
                || (!tried.isEmpty()
                        && tried.stream().noneMatch(one -> one.effect() == Effect.NOT_COMPARED || one.isUncertain()));
    }

    private Stream<Tried> limiting() {
        return tried.stream().filter(one -> one.effect() == Effect.HELPED && one.meanGain() >= LIMITING);
    }
}
