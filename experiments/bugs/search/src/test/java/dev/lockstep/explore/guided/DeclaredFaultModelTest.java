package dev.lockstep.explore.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.FaultVariant;
import dev.lockstep.explore.generate.ShortRunGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.FaultAssumptions;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class DeclaredFaultModelTest {

    private static final Pins THREE = new Pins(List.of("nodes=3"));
    private static final List<String> KINDS = List.of("pause", "kill", "crash", "partition", "degrade", "clock");
    private static final List<String> SCHEDULING = List.of("heal", "restart", "trigger");

    private static Scenario raft(FaultAssumptions model) {
        return StartingPoint.of("raft").toBuilder().nodes(3).faultModel(model).build();
    }

    private static Scenario listing(String model, String faults) {
        return ScenarioTree.parse(
                        "{protocol: raft, nodes: 3, duration: 60s, faultModel: " + model + ", faults: " + faults + "}")
                .bind();
    }

    private static FaultAssumptions randomModel(KeyedDraw draw) {
        FaultAssumptions model = FaultAssumptions.defaults()
                .withFaults("pause", draw.oneOf("one", KINDS), draw.oneOf("another", KINDS))
                .withMaxDown("replicas", 1 + (int) draw.below("down", 2));
        return draw.happens("nodes", 0.5) ? model.withNodes("1", "2") : model;
    }

    /** Returns a run of each generator, and a mutant with triggers. */
    private static Stream<Scenario> generated(Scenario base, long seed) {
        ClusterGenerator clusters = new ClusterGenerator(base, THREE);
        KeyedDraw draw = new KeyedDraw(seed, "test", "run", 0);
        SortedMap<StepType, Integer> steps = new TreeMap<>(StepType.ORDER);
        steps.put(new StepType(TriggerPoint.TIMEOUT, "ELECTION"), 5);
        ShortRunGenerator shortRuns = new ShortRunGenerator(clusters, draw);
        Scenario shortRun = shortRuns.scenario(shortRuns.sample(seed), seed, steps);
        Stream<Scenario> mutant = FaultPhase.of(shortRun, clusters.catalogs()).stream()
                .flatMap(phase ->
                        new PlanMutator(shortRun, phase, draw).addTriggers(steps, Duration.ZERO).build().stream());
        return Stream.concat(Stream.of(base, shortRun, new SwarmStrategy(clusters, false).scenario(seed)), mutant);
    }

    @Tag("ci")
    @Test
    void theInjectedFaultsObeyRandomModels() {
        for (long seed = 1; seed <= Long.getLong("models", 8); seed++) {
            FaultAssumptions model = randomModel(new KeyedDraw(seed, "test", "model", 0));
            for (Scenario scenario : generated(raft(model), seed).toList()) {
                assertThat(new AllowedFaults(scenario).exceeding()).isEmpty();
                assertInjectedFaultsObey(model, scenario, seed);
            }
        }
    }

    private static void assertInjectedFaultsObey(FaultAssumptions model, Scenario scenario, long seed) {
        Duration end = scenario.resolve(seed).faults().faults().stream()
                .map(Fault::at)
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) < 0 ? other : one);
        Run run = Runner.prepare(
                scenario.edit()
                        .workload(OperationKinds.IDLE)
                        .checks(scenario.checks().withoutAny())
                        .administration(List.of())
                        .randomAdministration(null)
                        .duration(end.plusSeconds(1))
                        .toScenario(),
                seed);
        BitSet down = new BitSet();
        int[] mostDown = {0};
        run.listen((point, type, subject, node, peer, timeNanos) -> {
            if (subject instanceof NodeLifecycle && node < scenario.nodes()) {
                down.set(node, subject instanceof NodeLifecycle.Crashed || subject instanceof NodeLifecycle.Paused);
                mostDown[0] = Math.max(mostDown[0], down.cardinality());
            }
        });
        run.findViolation(ProgressListener.NONE);

        assertThat(mostDown[0])
                .as("%s", scenario.faults())
                .isLessThanOrEqualTo(model.maxDown().get("replicas"));
        for (Fault fault : run.unwrappedFaults().faults()) {
            String kind = FaultType.of(fault).key();
            assertThat(model.faults().contains(kind) || SCHEDULING.contains(kind))
                    .as(fault.text())
                    .isTrue();
            if (fault instanceof NodeFault onNode && !model.nodes().isEmpty()) {
                assertThat(model.nodes()).contains(onNode.node().toString());
            }
        }
    }

    @Tag("ci")
    @Test
    void aNarrowModelStillYieldsRunsFullOfFaults() {
        Scenario base = raft(FaultAssumptions.defaults().withFaults("pause").withNodes("2"));
        Strategy swarm = StrategyName.SWARM.on(base, THREE);

        assertThat(LongStream.range(0, 10)
                        .filter(seed ->
                                swarm.scenario(seed).resolve(seed).faults().size() > 3))
                .hasSizeGreaterThan(7);
        assertThat(new ShortRunGenerator(new ClusterGenerator(base, THREE), new KeyedDraw(0, "test", "run", 0))
                        .variants())
                .extracting(FaultVariant::name)
                .containsExactly("pause", "trigger");
    }

    @Tag("ci")
    @Test
    void aModelWithoutAnyFaultCannotBeExplored() {
        assertThatThrownBy(() ->
                        StrategyName.GUIDED.on(raft(FaultAssumptions.defaults().withFaults("byzantine")), THREE))
                .hasMessageContaining("faultModel must allow a fault");
    }

    @Test
    void anUnknownKindOfFaultGetsASuggestion() {
        assertThatThrownBy(() -> listing("{except: [clocks]}", "[]")).hasMessageContaining("did you mean clock?");
    }

    @Test
    void aLimitWithoutNodesSaysWhatToWrite() {
        assertThatThrownBy(() -> listing("{maxDown: 1}", "[]")).hasMessageContaining("maxDown: {replicas: 1}");
        assertThatThrownBy(() -> listing("{inMemory: true}", "[]")).hasMessageContaining("inMemory: [replicas]");
    }

    @Test
    void theExclusionsNameTheFaultsThatResembleAListedOne() {
        assertThat(new AllowedFaults(listing("{faults: [partition]}", "[]")).exclusions())
                .contains("all faults other than partition (so also isolate, oneWay)");
    }

    @Test
    void aListedFaultOutsideTheModelIsKeptWithANote() {
        Scenario scenario = listing("{faults: [pause]}", "[{kill: {node: 0, at: 1s}}]");

        assertThat(scenario.resolve(1).faults()).isEqualTo(scenario.faults());
        assertThat(scenario.notes()).anyMatch(note -> note.contains("lists 1 outside it: kill node 0"));
    }

    @Test
    void stateInMemoryIsLostAgainOnlyAfterAnUndisturbedTime() {
        String first = "{kill: {node: 0, at: 1s, restartAfter: 1s}}, ";
        String late = "{kill: {node: 1, at: 30s, restartAfter: 1s}}";

        assertThat(exceeding("{inMemory: [replicas]}", first + late)).isEmpty();
        assertThat(exceeding("{inMemory: [replicas]}", first + "{kill: {node: 1, at: 2100ms}}"))
                .hasSize(1);
        assertThat(exceeding("{inMemory: [replicas]}", first + "{isolate: {node: 0, at: 2s, lasts: 28s}}, " + late))
                .hasSize(1);
        assertThat(exceeding("{inMemory: [1]}", first + late + ", {diskHang: {node: 1, at: 40s}}"))
                .hasSize(2);
    }

    @Test
    void aLinkFaultNeedsAnAllowedNodeAtOneEnd() {
        assertThat(exceeding(
                        "{nodes: [2]}", "{partition: {at: 1s, groups: [[0, 1], [2]]}}, {oneWay: {at: 1s, to: [2]}}"))
                .isEmpty();
        assertThat(exceeding(
                        "{nodes: [2]}",
                        "{partition: {at: 1s, groups: [[0], [1, 2]]}}, {isolate: {node: leader, at: 1s}}"))
                .hasSize(2);
    }

    @Test
    void generatedClocksNeitherStepNorExceedTheDrift() {
        Scenario scenario = listing("{clockDrift: 0.0001}", "[]");
        FaultPlan plan = listing("{}", "[{clock: {node: 0, at: 1s, lasts: 1s, step: 1s, driftPartsPerMillion: 900}}]")
                .faults();

        assertThat(new AllowedFaults(scenario).fit(List.of(), plan.faults()))
                .isEqualTo(listing("{}", "[{clock: {node: 0, at: 1s, lasts: 1s, driftPartsPerMillion: 49}}]")
                        .faults()
                        .faults());
    }

    @Test
    void aStatedDriftAboveTheBoundOfTheLeasesIsGenerated() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                options: {reads: {mode: LEASE}}
                faultModel: {clockDrift: 0.5}
                faults: [{clock: {node: 0, at: 1s, lasts: 1s, driftPartsPerMillion: 200000}}]
                """);
        List<Fault> faults = scenario.faults().faults();

        assertThat(new AllowedFaults(scenario.toBuilder()
                                .faults(new FaultPlan(List.of()))
                                .build())
                        .fit(List.of(), faults))
                .isEqualTo(faults);
    }

    @Test
    void theShrinkerMayNotLeaveTheModel() {
        String model = "{faults: [kill], maxDown: {replicas: 1}}";
        String second = ", {kill: {node: 1, at: 5s, restartAfter: 1s}}]";
        FaultModel parent = new FaultModel(listing(model, "[{kill: {node: 0, at: 1s, restartAfter: 1s}}" + second));

        assertThat(parent.admits(listing(model, "[{kill: {node: 0, at: 1s, restartAfter: 2s}}" + second)))
                .isTrue();
        assertThat(parent.admits(listing(model, "[{kill: {node: 0, at: 1s, restartAfter: 5s}}" + second)))
                .isFalse();
        assertThat(parent.admits(listing(model, "[{crash: {node: 0, at: 1s, restartAfter: 1s}}" + second)))
                .isFalse();
    }

    private static List<Fault> exceeding(String model, String faults) {
        return new AllowedFaults(listing(model, "[" + faults + "]")).exceeding();
    }
}
