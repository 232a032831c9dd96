package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.MessageSchema;
import dev.lockstep.byzantine.StructuralMutation;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.replication.Command;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.scenario.results.UnavailableAttacks;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.sweep.Seeds;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sizes and the notes that Byzantine fault-tolerant plug-ins get. None of them is run. */
class ByzantinePlugInTest {

    private static final ClassLoader ORIGINAL = Thread.currentThread().getContextClassLoader();
    private static final List<Integer> USUAL = List.of(3, 5);

    @BeforeAll
    static void register(@TempDir Path directory) throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve("META-INF/services")).resolve(Protocol.class.getName()),
                Stream.of(Bare.class, Partial.class, Fast.class, Trusting.class)
                        .map(Class::getName)
                        .toList());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, ORIGINAL));
    }

    @AfterAll
    static void unregister() {
        Thread.currentThread().setContextClassLoader(ORIGINAL);
    }

    @Test
    void nothingIsMissingForTheBuiltInProtocols() {
        assertThat(notes("pbft", StrategyName.GUIDED)).isEmpty();
        assertThat(notes("raft", StrategyName.PRIORITIES, "nodes=3")).isEmpty();
    }

    @Test
    void aMissingSchemaAndAMissingRoundAreReported() {
        assertThat(notes("bare", StrategyName.GUIDED))
                .satisfiesExactly(
                        note -> assertThat(note).contains("without a MessageSchema", "extend BftProtocol", "docs/"),
                        note -> assertThat(note).contains("no message has a round"));
    }

    @Test
    void messagesThatCanOnlyBeCopiedAreNamedIfTheyOccurred() {
        assertThat(notes("partial", StrategyName.GUIDED))
                .satisfiesExactly(
                        note -> assertThat(note).contains("type Proposal can only be copied", "omits"),
                        note -> assertThat(note).contains("type Packed can only be copied", "converted"));
        assertThat(new UnavailableAttacks(StartingPoint.of("partial")).ofMessages(List.of("Vote")))
                .isEmpty();
    }

    @Tag("ci")
    @Test
    void eachReasonForRunsWithoutByzantineFaultsIsReported() {
        assertThat(note("trusting", StrategyName.GUIDED)).contains("survivedByzantine is 0 at every size");
        assertThat(note("bare", StrategyName.GUIDED, "nodes=3")).contains("with nodes=3; use nodes=4");
        assertThat(note("pbft", StrategyName.GUIDED, "faultModel.except=[byzantine]"))
                .contains("faultModel excludes");
        assertThat(note("pbft", StrategyName.GUIDED, "faults=[]")).contains("the faults are pinned");
        assertThat(note("pbft", StrategyName.EXHAUSTIVE)).contains("strategy exhaustive adds none");
    }

    @Test
    void groupsAreReportedToIgnoreTheSchema() {
        assertThat(note("pbft", StrategyName.GUIDED, "groups=2", "nodes=8", "clients=2"))
                .contains("do not apply with groups");
    }

    @Tag("ci")
    @Test
    void runsWithGroupsUseOnlyTheGenericBehaviours() {
        Scenario grouped = ScenarioTree.of(StartingPoint.of("pbft"))
                .with(List.of("groups=2", "nodes=8", "clients=2"))
                .bind();
        Strategy strategy = StrategyName.SHORT.on(grouped, Pins.NONE);

        assertThat(LongStream.rangeClosed(1, 20)
                        .mapToObj(seed -> strategy.draft(seed).builder().get().scenario()))
                .anyMatch(UnavailableAttacks::listsByzantineFault);
    }

    @Test
    void defaultSizesRespectTheMinimum() {
        assertThat(Scenario.fromYaml("protocol: fast").nodes()).isEqualTo(6);
        assertThat(StartingPoint.of("trusting").nodes()).isEqualTo(8);
        assertThat(StartingPoint.small("bare").nodes()).isEqualTo(4);
    }

    @Test
    void generatedSizesStartAtTheSmallestThatToleratesAFault() {
        assertThat(sizes("bare")).containsExactly(4, 4, 4, 4, 4, 5, 5, 5, 6, 7);
        assertThat(sizes("fast")).containsExactly(6, 6, 6, 6, 6, 7, 7, 7, 8, 11);
        assertThat(sizes("trusting")).containsExactly(8, 10);
        assertThat(sizes("raft")).isEqualTo(USUAL);
    }

    @Test
    void theScorecardChoosesSizesThatTolerateAFault() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "fast")).build();

        assertThat(nodes(plan)).containsExactly(6, 6);
        assertThat(plan.sizes()).containsExactly(6, 7, 16);
        assertThat(nodes(new ScorecardBuilder(List.of("bare", "fast"))
                        .tolerating(1)
                        .build()))
                .containsExactly(4, 6);
    }

    @Test
    void theScorecardNotesASizeThatToleratesNoFaultAndAMissingSchema() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "bare"))
                .environment(Scenario.builder("raft").nodes(3).build())
                .build();

        assertThat(plan.notes())
                .contains("bare tolerates no Byzantine replica with 3 nodes; it needs 4")
                .anyMatch(note -> note.startsWith("bare has no MessageSchema"))
                .noneMatch(note -> note.startsWith("raft"));
    }

    private static Stream<Integer> nodes(ScorecardPlan plan) {
        return plan.contenders().stream().map(contender -> contender.scenario().nodes());
    }

    private static List<Integer> sizes(String protocol) {
        return ClusterSizes.of(StartingPoint.of(protocol)).generated(USUAL);
    }

    private static String note(String protocol, StrategyName strategy, String... pins) {
        List<String> notes = notes(protocol, strategy, pins);
        assertThat(notes).hasSize(1);
        return notes.get(0);
    }

    private static List<String> notes(String protocol, StrategyName strategy, String... pins) {
        Scenario scenario =
                ScenarioTree.of(StartingPoint.of(protocol)).with(List.of(pins)).bind();
        return new HuntPlan(scenario, new Pins(List.of(pins)), strategy, Seeds.range(1, 1), null, 1, 0, 1)
                .unavailableAttacks(Trail.NONE.hunt());
    }

    /** Tolerates f of 3f + 1 replicas, but declares no minimum and no schema. */
    public static class Bare implements Protocol<Bare.Options> {

        public record Options() {}

        record Proposal(Command command) implements RecordMessage {}

        @Override
        public String name() {
            return getClass().getSimpleName().toLowerCase(Locale.ROOT);
        }

        @Override
        public Options defaultOptions() {
            return new Options();
        }

        @Override
        public int survivedByzantine(Options options, Cluster cluster) {
            return (cluster.replicas() - 1) / 3;
        }

        @Override
        public int quorum(Options options, Cluster cluster) {
            return 2 * survivedByzantine(options, cluster) + 1;
        }

        @Override
        public Node replica(Options options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Node client(Options options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    /** Has a schema that covers only some messages. */
    public static class Partial extends Bare {

        interface Declared extends Message {}

        record Vote(long view) implements Declared, RecordMessage {}

        static final class Packed implements Declared {

            @Override
            public int sizeBytes() {
                return 1;
            }

            @Override
            public long contentHash() {
                return 1;
            }
        }

        @Override
        public List<ByzantineBehaviour> behaviours() {
            return List.of(StructuralMutation.of(MessageSchema.EMPTY.unsigned(Declared.class)));
        }
    }

    /** Needs 5f + 1 replicas. */
    public static final class Fast extends Bare {

        @Override
        public int fewestReplicas() {
            return 6;
        }

        @Override
        public int survivedByzantine(Options options, Cluster cluster) {
            return (cluster.replicas() - 1) / 5;
        }
    }

    /** Has a schema, but tolerates no Byzantine replica. */
    public static final class Trusting extends Partial {

        @Override
        public int fewestReplicas() {
            return 8;
        }

        @Override
        public int survivedByzantine(Options options, Cluster cluster) {
            return 0;
        }
    }
}
