package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.checks.FaultModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults that an event of the run triggers. */
class TriggerTest {

    private static final String CRASH = "inject: [crash: {node: self, lasts: 50ms, disk: LOSE_UNSYNCED}]";

    private record Point(TriggerPoint point, String type, int node, int peer, long timeNanos, long event) {}

    /** A finished run with its trigger points, and the numbers of the events in which its triggers fired. */
    private record Traced(Run run, RunResult result, List<Point> points, List<Long> firings) {

        List<Fault> injected() {
            List<Fault> all = run.allFaults().faults();
            return all.subList(run.resolvedFaults().size(), all.size());
        }

        List<Point> matching(TriggerPoint point, String type) {
            return points.stream()
                    .filter(one -> one.point == point && one.type.equals(type))
                    .toList();
        }
    }

    private static Scenario raft(String faults) {
        return Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 1
                options: {initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 200, start: 0s}}
                duration: 400ms
                """ + "faults: [" + faults + "]");
    }

    private static Traced trace(Scenario scenario) {
        List<Point> points = new ArrayList<>();
        List<Long> firings = new ArrayList<>();
        List<Simulation> host = new ArrayList<>();
        Run run = Runner.prepare(scenario, 1, List.of((timeNanos, node, event) -> {
            if (event instanceof FaultEvent.Fired) {
                firings.add(host.get(0).events());
            }
        }));
        host.add(run.simulation());
        run.listen((point, type, subject, node, peer, timeNanos) -> points.add(
                new Point(point, type, node, peer, timeNanos, host.get(0).events())));
        return new Traced(run, run.execute(ProgressListener.NONE), points, firings);
    }

    private static String whyNoEffect(String faults) {
        FaultWindow window = Runner.run(raft(faults), 1).faults().get(0);
        return Objects.requireNonNull(window.noEffect()).reason();
    }

    @Test
    void listeningShowsEveryKindOfPointAndLeavesTheFingerprint() {
        Traced traced = trace(raft(""));
        Set<TriggerPoint> seen = EnumSet.noneOf(TriggerPoint.class);
        traced.points.forEach(one -> seen.add(one.point));

        assertThat(seen).isEqualTo(EnumSet.allOf(TriggerPoint.class));
        assertThat(traced.result.fingerprint())
                .isEqualTo(Runner.run(raft(""), 1).fingerprint());
    }

    @ParameterizedTest
    @EnumSource(TriggerPoint.class)
    void theFaultBeginsInTheNextEventEvenIfTiesAreShuffled(TriggerPoint point) {
        Scenario scenario = raft("trigger: {when: " + point + ", node: 0, at: 50ms, nth: 2, " + CRASH + "}");
        Traced traced = trace(scenario.toBuilder().shuffleTies(true).build());
        Point second = traced.points.stream()
                .filter(one -> one.point == point && one.node == 0 && one.timeNanos > 50_000_000)
                .toList()
                .get(1);

        assertThat(traced.firings).containsExactly(second.event + 1);
        assertThat(traced.injected())
                .containsExactly(new NodeFault.Crash(
                        NodeTarget.node(0),
                        Duration.ofNanos(second.timeNanos),
                        Duration.ofMillis(50),
                        DiskFate.LOSE_UNSYNCED));
    }

    @ParameterizedTest
    @CsvSource({"0s, 0", "10ms, 1"})
    void aCrashWithoutDelayLosesTheWriteWhoseSyncFiredIt(String delay, int survivors) {
        Run run = Runner.prepare(
                raft("trigger: {when: SYNC, node: 1, at: 50ms, delay: " + delay
                        + ", inject: [crash: {node: self, disk: LOSE_UNSYNCED}]}"),
                1);
        List<Long> logEnds = new ArrayList<>();
        run.listen((point, type, subject, node, peer, timeNanos) -> {
            if (point == TriggerPoint.SYNC && node == 1 && timeNanos > 50_000_000) {
                logEnds.add(run.simulation().hooks().storage(1).endPosition());
            }
        });
        run.execute(ProgressListener.NONE);

        assertThat(run.simulation().hooks().storage(1).endPosition() >= logEnds.get(0) ? 1 : 0)
                .isEqualTo(survivors);
    }

    @Test
    void theMessageThatFiresACrashStillArrives() {
        Traced traced = trace(raft("trigger: {when: SEND, type: Appended, node: 1, inject: [crash: {node: self}]}"));

        assertThat(traced.matching(TriggerPoint.RECEIVE, "Appended"))
                .filteredOn(one -> one.peer == 1)
                .hasSize(1);
    }

    @Test
    void itFiresAtEveryNthMatchUpToItsLimitWithRelativeTimesAndTargets() {
        Traced traced = trace(raft("trigger: {when: RECEIVE, type: AppendEntries, node: follower, nth: 5, times: 2,"
                + " delay: 2ms, inject: [oneWay: {from: self, to: peer, at: 1ms, lasts: 1ms}]}"));
        List<Point> matches = traced.matching(TriggerPoint.RECEIVE, "AppendEntries");

        assertThat(traced.injected())
                .containsExactlyElementsOf(List.of(matches.get(4), matches.get(9)).stream()
                        .map(match -> new LinkFault.OneWay(
                                Duration.ofNanos(match.timeNanos).plusMillis(3),
                                Duration.ofMillis(1),
                                List.of(NodeTarget.node(match.node)),
                                List.of(NodeTarget.node(match.peer))))
                        .toList());
    }

    @Test
    void theResolvedPlanGivesTheSameRunAndTheUnwrappedOneHasOnlyPlainFaults() {
        Scenario scenario =
                raft("trigger: {when: WRITE, node: leader, at: 50ms, inject: [stall: {node: follower, lasts: 20ms}]}");
        Traced traced = trace(scenario);
        Scenario resolved =
                scenario.toBuilder().faults(traced.run.resolvedFaults()).build();

        assertThat(traced.result.faults()).hasSize(2).allMatch(FaultWindow::hadEffect);
        assertThat(Runner.run(Scenario.fromYaml(resolved.toYaml()), 1).fingerprint())
                .isEqualTo(traced.result.fingerprint());
        assertThat(traced.run.unwrappedFaults().faults())
                .singleElement()
                .isInstanceOf(NodeFault.Stall.class)
                .matches(
                        fault -> fault.at().equals(traced.injected().get(0).at().plusNanos(1)));
    }

    @Test
    void theHealingTimeAllowsForAFiringAtTheLastMoment() {
        String trigger = "trigger: {when: SEND, at: 10ms, delay: 7ms, " + CRASH;

        assertThat(Runner.prepare(raft(trigger + ", lasts: 100ms}"), 1).healedAt())
                .contains(Duration.ofMillis(167));
        assertThat(Runner.prepare(raft(trigger + "}, heal: {at: 90ms}"), 1).healedAt())
                .contains(Duration.ofMillis(90));
        assertThat(Runner.prepare(raft(trigger + "}"), 1).healedAt()).isEmpty();
        assertThat(Runner.prepare(
                                raft("trigger: {when: SEND, lasts: 10ms, times: 2,"
                                        + " inject: [delayMessages: {type: Appended, lasts: 1ms, delay: 5s}]}"),
                                1)
                        .healedAt())
                .contains(Duration.ofMillis(10_011));
    }

    @Test
    void aHealCancelsWhatHasNotBegunAlsoIfItCausesTheFiring() {
        assertThat(whyNoEffect("trigger: {when: SEND, lasts: 50ms, delay: 200ms, " + CRASH + "}, heal: {at: 100ms}"))
                .startsWith("it fired, but a heal");
        assertThat(whyNoEffect("trigger: {when: EMIT, type: Started, at: 20ms, " + CRASH + "},"
                        + " crash: {node: 1, at: 10ms}, heal: {at: 100ms}"))
                .startsWith("it fired, but a heal");
    }

    @Test
    void theFaultModelCountsWhatATriggerMayInject() {
        Scenario harmless = raft("trigger: {when: SYNC, lasts: 1ms, " + CRASH + "}");
        Scenario wiping =
                raft("trigger: {when: SYNC, lasts: 1ms, inject: [crash: {node: self, lasts: 1ms, disk: WIPE}]}");

        assertThat(new FaultModel(harmless).violated()).doesNotContain(FaultModel.Assumption.DURABLE_DISKS);
        assertThat(new FaultModel(harmless).admits(wiping)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        when: EMIT, type: optional Foo | no Foo occurred in this run
        when: SEND, nth: 1000000       | fewer than nth=1000000 matches
        when: SEND, type: TimeoutNow   | it never fired: nothing matched while it was armed
        """)
    void aTriggerThatNeverFiredSaysWhy(String fields, String reason) {
        assertThat(whyNoEffect("trigger: {" + fields + ", " + CRASH + "}")).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        when: SYNC, inject: [crash: {node: peer}]                 | faults[0].trigger.when=SYNC must be EMIT, SEND or RECEIVE
        when: SEND, inject: [crash: {node: selv}]                 | faults[0].trigger.inject[0].crash.node=selv must be
        when: SEND, inject: [byzantine: {node: 0}]                | inject[0].byzantine must be listed in faults
        when: SEND, times: 1000, inject: [pause: {node: 0, lasts: 1us, every: 2us, times: 101}] | inject=101 faults with times=1000 must not
        when: SEND, inject: []                                    | faults[0].trigger.inject=[] must
        when: SEND, times: 0, inject: [crash: {node: 0}]          | times=0 must be from 1 to 1000
        when: SEND, node: self, inject: [crash: {node: 0}]        | faults[0].trigger.node=self must be
        when: SEND, nodes: [], inject: [crash: {node: 9}]         | node=9 must be a node id from 0 to 3
        """)
    void invalidInputNamesItsField(String fields, String message) {
        assertThatThrownBy(() -> raft("trigger: {" + fields + "}")).hasMessageContaining(message);
    }

    @Test
    void thePeerOfAnEventIsTheLastSenderInItsOwnGroup() {
        Traced traced = trace(Scenario.fromYaml("""
                protocol: raft
                nodes: 6
                groups: 2
                clients: 2
                duration: 3s
                workload: {openLoop: {rate: 1}}
                faults: [trigger: {when: EMIT, type: LeaderElected, nodes: [3, 4, 5], inject: [pause: {node: peer, lasts: 1ms}]}]
                """));
        Point vote = traced.points.stream()
                .filter(one -> one.point == TriggerPoint.RECEIVE && one.event == traced.firings.get(0) - 1)
                .findFirst()
                .orElseThrow();

        assertThat(vote.peer).isBetween(3, 5);
        assertThat(traced.injected()).flatMap(Fault::targets).containsExactly(NodeTarget.node(vote.peer));
    }

    @Test
    void aRestartedNodeHasNoPeerYet() {
        assertThat(whyNoEffect("trigger: {when: EMIT, type: Started, inject: [crash: {node: peer}]},"
                        + " crash: {node: 1, at: 100ms, lasts: 10ms}"))
                .contains("a node has a peer only once it has received a message");
    }

    @Test
    void javaAndYamlDescribeTheSameTrigger() {
        Fault trigger = Faults.at(Duration.ofMillis(10))
                .when(
                        TriggerPoint.SEND,
                        "Vote",
                        Faults.at(Duration.ofMillis(1)).peer().isolate())
                .onlyOn("leader")
                .lasting(Duration.ofSeconds(1))
                .withNth(2)
                .withTimes(3)
                .withDelay(Duration.ofMillis(4));

        assertThat(raft("trigger: {when: send, type: Vote, node: leader, at: 10ms, lasts: 1s, nth: 2, times: 3,"
                                + " delay: 4ms, inject: [isolate: {node: peer, at: 1ms}]}")
                        .faults()
                        .faults())
                .containsExactly(trigger);
        assertThat(trigger.text())
                .isEqualTo("trigger at 10ms for 1s when leader sends Vote, after 2 matches, up to 3 times, 4ms later:"
                        + " isolate peer at +1ms");
    }

    @Test
    void realThreadsRejectIt() {
        Scenario scenario = raft("trigger: {when: SEND, " + CRASH + "}");

        assertThatThrownBy(() -> new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO))
                .hasMessageEndingWith("real threads do not support trigger");
    }

    @Test
    void groupsRunOnOneQueueAndSayWhy() {
        Scenario scenario = raft("trigger: {when: WRITE, node: 2, at: 50ms, " + CRASH + "}").toBuilder()
                .groups(2)
                .nodes(6)
                .clients(2)
                .build();
        Run run = Runner.prepare(scenario, 1);

        assertThat(run.execute(ProgressListener.NONE).faults()).hasSize(2);
        assertThat(run.whyOneThread())
                .hasValueSatisfying(reason -> assertThat(reason).contains("trigger"));
    }
}
