package dev.lockstep.stranger;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.property.Exploration;
import dev.lockstep.property.LockstepDomain;
import dev.lockstep.property.Simulated;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** A protocol that implements neither {@code client} nor {@code operations} gets a verdict everywhere. */
class NoClientsTest {

    private static final ClassLoader ORIGINAL = Thread.currentThread().getContextClassLoader();
    private static final URLClassLoader WITH_PUSH_SUM =
            new URLClassLoader(new URL[] {PushSum.class.getResource("push-sum/")}, ORIGINAL);

    @BeforeContainer
    static void register() {
        Thread.currentThread().setContextClassLoader(WITH_PUSH_SUM);
    }

    @AfterContainer
    static void unregister() throws IOException {
        Thread.currentThread().setContextClassLoader(ORIGINAL);
        WITH_PUSH_SUM.close();
    }

    @Example
    void anEnabledCheckWithNothingToExamineStaysAmongTheVerdicts() {
        assertThat(Runner.run(scenario("checks: {recovery: 1s}"), 1).verdicts())
                .containsEntry("recovery", CheckVerdict.UNDECIDED);
        assertThat(Runner.run(scenario(""), 1).verdicts()).doesNotContainKey("recovery");
    }

    @Example
    void aRunIsDecided() {
        assertPassed(Runner.run(scenario(""), 1));
        assertPassed(Runner.run(scenario("clients: 0"), 1));
        assertPassed(Runner.run(scenario("groups: 2, nodes: 6, clients: 2, checks: {recovery: 1s}"), 1));
        assertThat(Runner.run(broken(), 1).status()).isEqualTo(CheckStatus.FAILED);
    }

    @Tag("ci")
    @Example
    void anExperimentIsDecided() {
        Experiment.of(scenario("")).vary("nodes", 3, 8).seeds(1, 2).run().assertPassed();
        assertThatThrownBy(() -> Experiment.of(broken()).seeds(1, 2).run().assertPassed())
                .hasMessageContaining("within-inputs");
    }

    @Tag("ci")
    @Property(tries = 30, seed = "1")
    @Domain(LockstepDomain.class)
    void generatedScenariosPass(@ForAll @Simulated(protocol = "push-sum") Scenario scenario, @ForAll long seed) {
        assertPassed(Simulations.check(scenario, seed));
    }

    @Tag("ci")
    @Example
    void anExplorationIsDecided() {
        assertThat(Exploration.of(scenario("")).runs(30).jobs(1).check().runs().passed())
                .isEqualTo(30);
        assertThatThrownBy(() -> Exploration.of(broken()).runs(5).jobs(1).check())
                .hasMessageContaining("within-inputs");
    }

    private static Scenario broken() {
        return scenario("options: {keepsSum: true}");
    }

    private static Scenario scenario(String fields) {
        return Scenario.fromYaml("{protocol: push-sum, " + fields + "}");
    }
}
