package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.Metrics;
import dev.lockstep.network.LinkModel;
import dev.lockstep.property.LockstepDomain;
import dev.lockstep.property.Simulated;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkModelEverywhereTest {

    private static final String MODEL =
            "{type: dev.lockstep.experiment.LinkModelEverywhereTest$Handover, settings: {maxDelay: 80ms}}";

    /** Loses half of the messages for 20 ms of every two seconds. */
    record Handover(Duration maxDelay) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return maxDelay.toNanos();
        }

        @Override
        public double loss(Link link) {
            return link.timeNanos() % 2_000_000_000 < 20_000_000 ? maxLoss() : 0;
        }

        @Override
        public double maxLoss() {
            return 0.5;
        }
    }

    @Test
    void aSweepOfItsSettingsIsStoredAndResumed(@TempDir Path directory) {
        Scenario raft = Scenario.fromYaml(
                "{protocol: raft, duration: 8s, workload: {openLoop: {rate: 20}}, network: {model: " + MODEL + "}}");
        String delay = "network.model.settings.maxDelay";
        Experiment sweep =
                Experiment.of(raft).vary(delay, "5ms", "20ms").seeds(1, 2).saveTo(directory);
        sweep.run().assertPassed();
        ExperimentResult result = sweep.resume().run();
        // a request takes four hops
        assertThat(result.where(delay, "5ms").estimate(Metrics.LATENCY_P50).mean())
                .isBetween(20.0, 23.0);
        assertThat(result.where(delay, "20ms").estimate(Metrics.LATENCY_P50).mean())
                .isBetween(80.0, 83.0);
    }

    @net.jqwik.api.Tag("ci")
    @Property(tries = 20, seed = "1")
    @Domain(LockstepDomain.class)
    void generatedRunsKeepItAndRaiseNoFalseAlarm(
            @ForAll @Simulated(protocol = "raft", set = "network.model=" + MODEL) Scenario scenario,
            @ForAll long seed) {
        assertThat(scenario.network().model()).isNotNull();
        Simulations.check(scenario, seed);
    }
}
