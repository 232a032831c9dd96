package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.EchoProtocol;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.statistics.Statistics;

@Domain(LockstepDomain.class)
class SimulatedFileTest {

    private static final String FILE = "src/test/resources/echo.yaml";

    @Property(tries = 15, seed = "1")
    void generatedScenariosKeepWhatTheFileSetsAndHaveFaults(@ForAll @Simulated(scenario = FILE) Scenario scenario) {
        assertThat(scenario.name()).isEqualTo("from-a-file");
        assertThat(scenario.nodes()).isEqualTo(4);
        assertThat(scenario.clients()).isZero();
        assertThat(scenario.duration()).isEqualTo(Duration.ofSeconds(6));
        assertThat(((EchoProtocol.Options) scenario.options()).breakAfter()).isEqualTo(7);
        Statistics.collect(scenario.faults().size() > 0);
        Statistics.coverage(runs -> runs.check(true).count(count -> count > 5));
    }

    @Property(tries = 5, seed = "1")
    void generatedScenariosHaveNoWindow(
            @ForAll
                    @Simulated(
                            scenario = FILE,
                            set = {"clients=1", "window.from=5900ms"})
                    Scenario scenario) {
        assertThat(scenario.window()).isNull();
    }

    @Example
    void anAttributeThatTheFileDeterminesIsRejected() {
        @Simulated(scenario = FILE, nodes = 3)
        class Conflicting {}

        assertThatThrownBy(() -> ScenarioSpace.of(Conflicting.class.getAnnotation(Simulated.class)))
                .hasMessageStartingWith("nodes must not be combined with scenario=" + FILE);
    }
}
