package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.NodeFault;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions;
import dev.lockstep.raft.GuardOptions;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class BroadTriesTest {

    private static final List<Scenario> TRIED = new ArrayList<>();

    @TempDir
    private Path directory;

    @Domain(LockstepDomain.class)
    static class Raft {

        @Property(seed = "1", tries = 60)
        void collects(@ForAll @Simulated(protocol = "raft") Scenario scenario, @ForAll long seed) {
            TRIED.add(scenario);
        }
    }

    @Domain(LockstepDomain.class)
    static class Pbft {

        @Property(seed = "1", tries = 30)
        void collects(@ForAll @Simulated(protocol = "pbft") Scenario scenario) {
            TRIED.add(scenario);
        }
    }

    @Domain(LockstepDomain.class)
    static class Gossip {

        @Property(seed = "1", tries = 40)
        void collects(@ForAll @Simulated(protocol = "gossip") Scenario scenario) {
            TRIED.add(scenario);
        }
    }

    @Test
    void raftGetsTheOptionsOfPresetsAndNoScenarioTwice() {
        assertThat(tries(Raft.class))
                .doesNotHaveDuplicates()
                .map(scenario -> (RaftOptions) scenario.options())
                .anyMatch(options -> options.requests().atMostOnce())
                .anyMatch(options -> !options.guards().equals(GuardOptions.NONE))
                .anyMatch(options -> options.snapshots().blocking())
                .anyMatch(options -> options.replication().exitOnLostLog())
                .anyMatch(options -> options.replication().separateConnections())
                .anyMatch(options -> options.replication().workerThreads());
    }

    @Test
    void aByzantineReplicaTakesSeveralBehavioursInOneRunOfEpisodes() {
        assertThat(tries(Pbft.class))
                .filteredOn(scenario -> scenario.description().contains("episodes"))
                .anyMatch(scenario -> scenario.faults().faults().stream()
                                .filter(NodeFault.Byzantine.class::isInstance)
                                .count()
                        > 6);
    }

    @Test
    void gossipGetsOverlayGraphs() {
        assertThat(tries(Gossip.class))
                .anyMatch(scenario ->
                        ((AntiEntropyOptions) scenario.options()).peers().graph() != null);
    }

    private List<Scenario> tries(Class<?> property) {
        TRIED.clear();
        assertThat(PropertyRun.of(property, directory, Map.of()).failure()).isEmpty();
        return List.copyOf(TRIED);
    }
}
