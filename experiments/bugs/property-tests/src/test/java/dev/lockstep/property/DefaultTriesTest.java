package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ValueCensus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what jqwik's engine passes to a default property. */
@Tag("ci")
class DefaultTriesTest {

    private static final List<String> ALL = List.of("raft", "pbft", "gossip");
    private static final List<String> TRUSTING = List.of("raft", "gossip");
    private static final List<String> RAFT = List.of("raft");
    private static final List<String> PBFT = List.of("pbft");
    private static final List<String> GOSSIP = List.of("gossip");

    /** Everything that never occurs. A test fails if an entry is missing or stale. */
    private static final List<Absent> ABSENT = List.of(
            new Absent(ALL, "is only written in scenarios; stops and crashes are generated", "fault=ROLLING_RESTART"),
            new Absent(ALL, "only the variant that reads a parameter knows its range", "options.extra"),
            new Absent(ALL, "needs nodes that have threads", "fault=SLOW_THREADS"),
            new Absent(
                    ALL,
                    "needs sockets to differ much from the stops, crashes and lost messages that are generated",
                    "fault=KILL",
                    "fault=RESET_CONNECTION"),
            new Absent(TRUSTING, "the protocol trusts its replicas", "fault=BYZANTINE"),
            new Absent(TRUSTING, "serves to hide equivocation", "fault=ROUND_PARTITIONS"),
            new Absent(
                    TRUSTING, "the protocol does not claim to survive the loss of synced data", "fault=RESTORE_BACKUP"),
            new Absent(RAFT, "reads may be stale by design", "options.reads.mode=LOCAL_STALE"),
            new Absent(RAFT, "loses committed entries by design", "options.membership.ownTermFirst=false"),
            new Absent(PBFT, "every crash would count against f", "options.persistence=MEMORY"),
            new Absent(GOSSIP, "requires a topology with regions", "options.peers.selection=SPATIAL"),
            new Absent(
                    GOSSIP,
                    "names the user's own graph; the other shapes are generated",
                    "options.peers.graph.shape=EDGE_LIST",
                    "options.peers.graph.edgeList",
                    "options.peers.graph.format"));

    private static final int MAX_NODES = 10;
    private static final List<Scenario> TRIED = new ArrayList<>();

    @TempDir
    private Path directory;

    private record Absent(List<String> protocols, String reason, List<String> items) {
        Absent(List<String> protocols, String reason, String... items) {
            this(protocols, reason, List.of(items));
        }
    }

    @Domain(LockstepDomain.class)
    static class Raft {

        @Property(seed = "1", tries = 1_000)
        void collects(@ForAll @Simulated(protocol = "raft") Scenario scenario, @ForAll long seed) {
            TRIED.add(scenario);
        }
    }

    @Domain(LockstepDomain.class)
    static class Pbft {

        @Property(seed = "1", tries = 1_000)
        void collects(@ForAll @Simulated(protocol = "pbft") Scenario scenario, @ForAll long seed) {
            TRIED.add(scenario);
        }
    }

    @Domain(LockstepDomain.class)
    static class Gossip {

        @Property(seed = "1", tries = 1_000)
        void collects(@ForAll @Simulated(protocol = "gossip") Scenario scenario, @ForAll long seed) {
            TRIED.add(scenario);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Raft.class, Pbft.class, Gossip.class})
    void everyEdgeCaseFaultOptionAndSizeOccursOrHasAReason(Class<?> property) throws NoSuchMethodException {
        List<Scenario> tries = tries(property);
        Simulated simulated = property.getDeclaredMethod("collects", Scenario.class, long.class)
                .getParameters()[0]
                .getAnnotation(Simulated.class);
        List<Scenario> edges = ScenarioSpace.of(simulated).scenarios().edges();

        assertThat(tries).hasSize(1_000).filteredOn(edges::contains).isEqualTo(edges);
        assertThat(edges).containsExactly(tries.get(4), tries.get(9), tries.get(14), tries.get(19));
        assertThat(census(Protocols.named(simulated.protocol()), tries).missing())
                .containsExactlyInAnyOrderElementsOf(ABSENT.stream()
                        .filter(absent -> absent.protocols().contains(simulated.protocol()))
                        .flatMap(absent -> absent.items().stream())
                        .toList());
        assertThat(tries.stream()
                        .filter(scenario -> scenario.network().duplication().probability() > 0)
                        .count())
                .as("tries that duplicate messages")
                .isBetween(150L, 250L);
    }

    private static ValueCensus census(Protocol<?> protocol, List<Scenario> tries) {
        ValueCensus census = new ValueCensus(false);
        List<Integer> sizes = IntStream.rangeClosed(protocol.fewestReplicas(), MAX_NODES)
                .boxed()
                .toList();
        Behaviours behaviours = new Behaviours(protocol.behaviours());
        for (Scenario scenario : tries) {
            census.addOneOf("nodes", sizes, scenario.nodes());
            census.add("options", scenario.options().getClass(), scenario.options());
            for (Fault fault : scenario.faults().flattened().toList()) {
                census.add("fault", FaultType.class, FaultType.of(fault));
                if (fault instanceof NodeFault.Byzantine byzantine) {
                    census.addOneOf("behaviour", behaviours.names(), byzantine.behaviour());
                }
            }
        }
        return census;
    }

    private List<Scenario> tries(Class<?> property) {
        TRIED.clear();
        assertThat(PropertyRun.of(property, directory).failure()).isEmpty();
        return List.copyOf(TRIED);
    }
}
