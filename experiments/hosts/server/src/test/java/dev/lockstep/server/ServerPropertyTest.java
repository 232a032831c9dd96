package dev.lockstep.server;

import dev.lockstep.fault.NodeFault;
import dev.lockstep.property.FaultKind;
import dev.lockstep.property.LockstepDomain;
import dev.lockstep.property.Simulated;
import dev.lockstep.scenario.Scenario;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.statistics.Statistics;

@Tag("ci")
@Domain(LockstepDomain.class)
final class ServerPropertyTest {
    @Property(tries = 40, seed = "1")
    void theGeneratedCrashesOfAServerIncludeKills(
            @ForAll
                    @Simulated(
                            protocol = "server",
                            kinds = FaultKind.CRASH,
                            set = {
                                "options.mainClass=org.example.toyserver.ToyServer",
                                "options.arguments=[/toy.cfg, '1']",
                                "options.files={/toy.cfg: server=node-0}",
                                "options.client.className=org.example.toyserver.ToyClient",
                                "options.client.settings={port: '7000'}"
                            })
                    Scenario scenario) {
        Statistics.collect(scenario.faults().faults().stream().anyMatch(NodeFault.Kill.class::isInstance));
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }
}
