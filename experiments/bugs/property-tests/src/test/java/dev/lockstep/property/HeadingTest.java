package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sampling.FullSample;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdict of a property in which no run fails. */
@Tag("ci")
class HeadingTest {

    @TempDir
    Path capsules;

    @Test
    void correctGossipPasses() {
        PropertyRun run = PropertyRun.of(Correct.class, capsules);

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed()).containsPattern("isSafe: (all checks held|no check failed)");
    }

    @Test
    void aDefectThatRejectsSomeRequestsFailsTheProperty() {
        PropertyRun run = PropertyRun.of(Rejecting.class, capsules);

        assertThat(run.failure().orElseThrow()).hasMessageContainingAll("violation of progress", "rejected");
    }

    @Domain(LockstepDomain.class)
    static final class Correct {
        @Property(tries = 100, seed = "1")
        @FullSample(tries = 500)
        void isSafe(@ForAll @Simulated(protocol = "gossip") Scenario scenario, @ForAll long seed) {
            Simulations.check(scenario, seed);
        }
    }

    @Domain(LockstepDomain.class)
    static final class Rejecting {
        @Property(tries = 50, seed = "1")
        void isSafe(@ForAll @Simulated(protocol = "gossip-rejecting") Scenario scenario, @ForAll long seed) {
            Simulations.check(scenario, seed);
        }
    }
}
