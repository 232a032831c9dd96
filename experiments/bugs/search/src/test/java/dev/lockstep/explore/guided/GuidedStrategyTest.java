package dev.lockstep.explore.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Observer;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class GuidedStrategyTest {

    private static final Scenario BASE = StartingPoint.of("raft");
    private static final List<Tried> LEARNED = LongStream.rangeClosed(1, 4)
            .mapToObj(seed -> execute(plan(guided(CorpusStore.NONE), seed), List.of()))
            .toList();
    private static final List<PlannedRun> PLANS = plans(Pins.NONE);

    @Test
    void aBranchRepeatsItsParentUpToTheMoment() {
        Tried parent = LEARNED.get(1);
        FaultPhase phase = FaultPhase.of(parent.scenario(), FaultCatalog.Factory.WITHOUT_SOCKETS)
                .orElseThrow();
        BranchPoint moment = Collections.max(
                parent.steps().branchPoints().stream()
                        .filter(some -> some.timeNanos() < phase.end().toNanos() / 2)
                        .toList(),
                Comparator.comparingLong(BranchPoint::timeNanos));
        List<String> original = events(new PlannedRun(parent.scenario(), parent.seed()), moment.timeNanos());

        for (int i = 0; i < 4; i++) {
            Scenario child = new PlanMutator(parent.scenario(), phase, new KeyedDraw(i, "test", "branch", 0))
                    .branch(moment, parent.steps().counts())
                    .build()
                    .orElseThrow();

            assertThat(child.faults()).isNotEqualTo(parent.scenario().faults());
            assertThat(events(new PlannedRun(child, parent.seed()), moment.timeNanos()))
                    .isNotEmpty()
                    .isEqualTo(original);
        }
    }

    @Test
    void aMutantThatHealsLaterStillAllowsTheLivenessBoundOfTheProtocol() {
        Scenario quiet = ScenarioTree.of(BASE)
                .with(List.of("duration=60s", "randomFaults=null", "faults=[heal: {at: 10s}]", "checks.watchdog=null"))
                .bind();
        Function<Duration, Duration> bound =
                from -> quiet.deployment().livenessBound(new Synchrony(from, Duration.ofMillis(10)));
        Duration healed = Duration.ofSeconds(10);
        Scenario parent = quiet.toBuilder()
                .checks(quiet.checks().withLiveness(new Liveness(healed, bound.apply(healed), true)))
                .build();
        Scenario donor = ScenarioTree.of(parent)
                .with(List.of("faults=[degrade: {from: [1], at: 8s, lasts: 9s, delay: 3s}, heal: {at: 10s}]"))
                .bind();
        FaultPhase phase =
                FaultPhase.of(parent, FaultCatalog.Factory.WITHOUT_SOCKETS).orElseThrow();

        List<Liveness> postponed = LongStream.range(0, 20)
                .mapToObj(i -> new PlanMutator(parent, phase, new KeyedDraw(i, "test", "splice", 0))
                        .splice(donor, phase)
                        .build())
                .flatMap(Optional::stream)
                .map(child -> child.checks().liveness())
                .filter(liveness -> liveness.from().compareTo(healed) > 0)
                .toList();

        assertThat(postponed)
                .isNotEmpty()
                .allSatisfy(liveness -> assertThat(liveness.within()).isEqualTo(bound.apply(liveness.from())));
    }

    @Test
    void theFirstRunsThatSatisfyAnAssertionAreRepeatedWithACrashAtThatStep() {
        Tried parent = LEARNED.get(1);
        StepRecorder steps = new StepRecorder(parent.scenario());
        steps.reached(TriggerPoint.WRITE, "put", "put", 2, -1, 5_000_000);
        steps.satisfied("a rare transition");
        CrashPoints points = new CrashPoints();
        for (int i = 0; i < 10; i++) {
            points.offer(
                    new Tried(parent.scenario(), parent.seed(), 1, 0, Set.of(), steps.steps(), Set.of(), null, null));
        }

        List<Fault> added = new ArrayList<>();
        for (int i = 0; points.hasNext(); i++) {
            added.addAll(new PlanMutator(
                            parent.scenario(),
                            FaultPhase.of(parent.scenario(), FaultCatalog.Factory.WITHOUT_SOCKETS)
                                    .orElseThrow(),
                            new KeyedDraw(i, "test", "crash", 0))
                    .crashAfter(points.next().point())
                    .build()
                    .orElseThrow()
                    .faults()
                    .faults());
        }
        added.removeAll(parent.scenario().faults().faults());

        assertThat(added).hasSize(18).map(NodeFault.Crash.class::cast).allSatisfy(crash -> {
            assertThat(crash.node().id()).isEqualTo(2);
            assertThat(crash.disk()).isEqualTo(DiskFate.TORN_TAIL);
            assertThat(crash.at().toNanos()).isBetween(5_000_001L, 5_001_000L);
        });
    }

    @Test
    void itGeneratesTriggersAtEveryPointAndFaultsOfOneMessageType() {
        List<Fault> faults = PLANS.stream()
                .flatMap(run -> run.scenario().faults().flattened())
                .toList();

        assertThat(faults).map(FaultType::of).contains(FaultType.DROP_MESSAGES, FaultType.DELAY_MESSAGES);
        assertThat(faults.stream().filter(Trigger.class::isInstance).map(fault -> ((Trigger) fault).when()))
                .contains(TriggerPoint.values());
    }

    @Test
    void inOrderLinksLoseNoSingleMessage() {
        assertThat(PLANS.stream()
                        .map(PlannedRun::scenario)
                        .filter(scenario -> scenario.network().ordering() == LinkOrdering.IN_ORDER)
                        .flatMap(scenario -> scenario.faults().flattened())
                        .map(FaultType::of))
                .contains(FaultType.DELAY_MESSAGES)
                .doesNotContain(FaultType.DROP_MESSAGES);
    }

    @Test
    void serversAreNotRemovedIfNothingStopsThemFromDisruptingTheCluster() {
        List<String> pinned = List.of("options.elections.preVote=false", "options.elections.stickiness=false");
        Strategy strategy =
                StrategyName.GUIDED.on(ScenarioTree.of(BASE).with(pinned).bind(), new Pins(pinned));

        assertThat(PLANS).anyMatch(run -> !run.scenario().administration().isEmpty());
        assertThat(LongStream.rangeClosed(1, 10).mapToObj(strategy::scenario))
                .allMatch(scenario -> scenario.administration().isEmpty());
    }

    @Test
    void clientsGetNoTimeoutsOnANetworkThatKeepsLosingMessages() {
        List<String> pinned = List.of("network.loss=0.05");
        Strategy lossy =
                StrategyName.SWARM.on(ScenarioTree.of(BASE).with(pinned).bind(), new Pins(pinned));
        Strategy usual = StrategyName.SWARM.on(BASE, Pins.NONE);

        assertThat(LongStream.rangeClosed(1, 60)
                        .filter(seed -> usual.scenario(seed).deployment().clientsGiveUp())
                        .mapToObj(lossy::scenario)
                        .filter(scenario -> scenario.checks().recovery() != null))
                .isNotEmpty()
                .noneMatch(scenario -> scenario.deployment().clientsGiveUp());
    }

    @Test
    void pinnedFaultsAreNotMutated() {
        assertThat(plans(new Pins(List.of("faults=[]"))))
                .allSatisfy(run -> assertThat(run.scenario().faults().faults()).isEmpty());
    }

    @Test
    void aStoredCorpusIsRunAgainAsFarAsItApplies(@TempDir Path out) throws IOException {
        HuntPlan plan = plan(Pins.NONE);
        LEARNED.forEach(new Corpus(open(out, plan))::offer);
        List<Path> files = CorpusStore.list(CorpusStore.in(out, BASE.name()));
        Files.writeString(
                files.get(0), Files.readString(files.get(0)).replace("\"heartbeatInterval\"", "\"renamedSince\""));
        Files.writeString(files.get(1), "{\"format\": \"lockstep-cor");

        CorpusStore store = open(out, plan);

        assertThat(store.skipped()).hasSize(2).anyMatch(reason -> reason.contains("renamedSince"));
        assertThat(store.stored())
                .hasSize(2)
                .isSubsetOf(LEARNED.stream()
                        .map(tried -> new PlannedRun(tried.scenario(), tried.seed()))
                        .toList());
        assertThat(plan(guided(store), 100)).isEqualTo(store.stored().get(0));
        assertThat(open(out, plan(new Pins(List.of("nodes=9")))).stored()).isEmpty();
        assertThat(files).allMatch(Files::exists);
    }

    @Test
    void aStoredRunTakesTheFailuresThatAreKnownNow(@TempDir Path out) {
        new Corpus(open(out, plan(Pins.NONE))).offer(LEARNED.get(0));
        Checks known = BASE.checks().withKnown(new KnownFailure("ticket", "lacks entry", null));
        HuntPlan plan = new HuntPlan(
                BASE.toBuilder().checks(known).build(),
                Pins.NONE,
                StrategyName.GUIDED,
                Seeds.range(1, 1),
                null,
                1,
                0,
                1);

        assertThat(open(out, plan).stored())
                .map(run -> run.scenario().checks().known())
                .containsExactly(known.known());
    }

    @Test
    void aRunThatReachesNothingNewIsNotStored(@TempDir Path out) {
        Corpus corpus = new Corpus(open(out, plan(Pins.NONE)));
        Tried first = LEARNED.get(0);

        corpus.offer(first);
        corpus.offer(new Tried(
                first.scenario(), 99, first.events(), 0, first.states(), first.steps(), Set.of(), null, null));

        assertThat(open(out, plan(Pins.NONE)).stored()).map(PlannedRun::seed).containsExactly(first.seed());
    }

    private static PlannedRun plan(Strategy strategy, long seed) {
        return strategy.draft(seed).builder().get();
    }

    private static CorpusStore open(Path out, HuntPlan plan) {
        return CorpusStore.open(out, plan.scenario(), plan.pins());
    }

    private static HuntPlan plan(Pins pins) {
        Scenario pinned = ScenarioTree.of(BASE).with(pins.assignments()).bind();
        return new HuntPlan(pinned, pins, StrategyName.GUIDED, Seeds.range(1, 1), null, 1, 0, 1);
    }

    private static List<PlannedRun> plans(Pins pins) {
        Strategy strategy = StrategyName.GUIDED.on(BASE, pins);
        LEARNED.forEach(tried -> strategy.draft(tried.seed()).feedback().accept(tried));
        return LongStream.rangeClosed(5, pins.equals(Pins.NONE) ? 200 : 20)
                .mapToObj(seed -> plan(strategy, seed))
                .toList();
    }

    private static List<String> events(PlannedRun run, long untilNanos) {
        List<String> events = new ArrayList<>();
        execute(run, List.of((timeNanos, node, event) -> {
            if (timeNanos <= untilNanos) {
                events.add(timeNanos + " " + node + " " + event.getClass().getSimpleName());
            }
        }));
        return events;
    }

    @Test
    void longRunsOfPlainNodesRankAboveShortOnes() {
        assertThat(priorities(BASE)).containsEntry(RunFamily.SHORT, 1.0).containsEntry(RunFamily.LONG, 4.0);
    }

    private static Map<RunFamily, Double> priorities(Scenario base) {
        return ((GuidedStrategy) StrategyName.GUIDED.on(base, Pins.NONE)).priorities();
    }

    private static Tried execute(PlannedRun planned, List<Observer> observers) {
        Run run = Runner.prepare(planned.scenario(), planned.seed(), observers);
        StepRecorder steps = new StepRecorder(planned.scenario());
        run.listen(steps);
        assertThat(run.findViolation(ProgressListener.NONE)).isEmpty();
        Set<Long> features = Set.of(planned.seed());
        return new Tried(
                planned.scenario(),
                planned.seed(),
                run.simulation().events(),
                0,
                features,
                steps.steps(),
                Set.of(),
                null,
                null);
    }

    private static Strategy guided(CorpusStore store) {
        return new GuidedStrategy(new ClusterGenerator(BASE, Pins.NONE), EnumSet.of(RunFamily.LONG), store, null);
    }

    @Test
    void aPinnedFieldOfTheWorkloadLeavesEveryRunGenerated() {
        Pins pins = new Pins(List.of("workload.openLoop.rate=7"));
        Scenario base = ScenarioTree.of(StartingPoint.of("raft"))
                .with(pins.assignments())
                .bind();
        var strategy = StrategyName.GUIDED.on(base, pins);
        assertThat(LongStream.rangeClosed(1, 30).mapToObj(strategy::scenario))
                .allMatch(run -> run.workload().isOpen())
                .doesNotHaveDuplicates()
                .doesNotContain(base);
    }
}
