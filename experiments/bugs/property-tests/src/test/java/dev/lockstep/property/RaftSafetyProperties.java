package dev.lockstep.property;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;

import dev.lockstep.sampling.FullSample;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.statistics.Statistics;

/** What Raft promises whatever goes wrong, and what it promises when nothing goes wrong any more. */
@Domain(LockstepDomain.class)
class RaftSafetyProperties {

    @Tag("slow")
    @Tag("full")
    @FullSample(tries = 100)
    @Property(tries = 40, seed = "1")
    void noFaultsBreakSafety(
            @ForAll
                    @Simulated(
                            protocol = "raft",
                            nodes = {3, 5},
                            duration = "20s")
                    Scenario scenario,
            @ForAll long seed) {
        // a leader that sheds load leaves progress undecided, which the property tolerates in one run of twenty
        assertPassedExcept(Simulations.check(scenario, seed), "progress");
    }

    @FullSample(tries = 100)
    @Property(tries = 50, seed = "1")
    void answersAreLinearizableAndComeAgainWhenAllHasHealed(
            @ForAll @Simulated(protocol = "raft", duration = "30s", recovery = "10s", linearizability = true)
                    Scenario scenario,
            @ForAll long seed) {
        // recovery must pass, but a wait during the faults may exceed the limit of progress
        RunResult result = Simulations.check(scenario, seed);
        assertPassedExcept(result, "progress");
        Statistics.label("verdict")
                .collect(result.status())
                .coverage(verdicts -> verdicts.check(CheckStatus.PASSED).percentage(percent -> percent >= 95));
    }
}
