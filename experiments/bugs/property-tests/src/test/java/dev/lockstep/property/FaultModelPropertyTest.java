package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.statistics.Statistics;

@Domain(LockstepDomain.class)
final class FaultModelPropertyTest {

    @Tag("ci")
    @Property(tries = 30, seed = "1")
    void generatedScenariosObeyTheirFaultModel(
            @ForAll
                    @Simulated(
                            protocol = "raft",
                            set = "faultModel={faults: [pause], nodes: [0, 1], maxDown: {replicas: 1}}")
                    Scenario scenario) {
        assertThat(new AllowedFaults(scenario).exceeding()).isEmpty();
        Statistics.collect(scenario.faults().size() > 0);
        Statistics.coverage(runs -> runs.check(true).percentage(p -> p > 40));
    }
}
