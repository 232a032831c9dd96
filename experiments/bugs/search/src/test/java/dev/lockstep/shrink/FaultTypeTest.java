package dev.lockstep.shrink;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultGenerator;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.Observer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.EventWords;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every kind of fault is injected, printed and shrunk. A new kind does not compile here until it has an example. */
class FaultTypeTest {

    private static final Scenario RAFT = Scenario.fromYaml("""
            protocol: raft
            nodes: 5
            clients: 2
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 100, start: 0s}}
            duration: 1s
            """);

    /** Gives restarts and heals something to end. */
    private static final FaultPlan BACKGROUND = FaultPlan.fromYaml("- crash: {node: 4, at: 100ms}");

    private static Fault example(FaultType type) {
        String yaml = switch (type) {
            case CRASH -> "crash: {node: leader, at: 317ms, restartAfter: 213ms, disk: TORN_TAIL}";
            case KILL -> "kill: {node: leader, at: 317ms, restartAfter: 213ms}";
            case RESET_CONNECTION -> "resetConnection: {node: 1, at: 317ms, peers: [leader, 2]}";
            case STOP -> "stop: {node: leader, at: 317ms, restartAfter: 213ms}";
            case RESTART -> "restart: {node: 4, at: 317ms}";
            case REBOOT -> "reboot: {node: 1, at: 317ms, takes: 213ms}";
            case PAUSE -> "pause: {node: 0, at: 317ms, lasts: 213ms}";
            case MEMORY_PRESSURE -> "memoryPressure: {node: 0, at: 317ms, lasts: 213ms, collection: 37ms}";
            case SLOW -> "slow: {node: 0, at: 317ms, lasts: 213ms, diskFactor: 17}";
            case SLOW_THREADS -> "slowThreads: {node: 0, at: 317ms, lasts: 213ms, threads: applier, delay: 37ms}";
            case OVERLOAD -> "overload: {count: 4, at: 317ms, lasts: 213ms}";
            case CLOCK -> "clock: {node: 0, at: 317ms, lasts: 213ms, driftPartsPerMillion: 900000}";
            case DISK_ERRORS -> "diskErrors: {node: 1, at: 317ms, lasts: 213ms}";
            case DISK_HANG -> "diskHang: {node: 1, at: 317ms, lasts: 213ms}";
            case DISK_FULL -> "diskFull: {node: 1, at: 317ms, lasts: 213ms}";
            case RESTORE_BACKUP -> "restoreBackup: {node: leader, at: 317ms, age: 113ms, restartAfter: 213ms}";
            case CORRUPT_DISK -> "corruptDisk: {node: 1, at: 317ms, restartAfter: 213ms, recovery: TRUNCATE}";
            case STALL -> "stall: {node: 0, at: 317ms, lasts: 213ms, sendsBlock: true}";
            case BYZANTINE -> "byzantine: {node: 0, at: 317ms, lasts: 213ms, behaviour: silent, victims: [1]}";
            case PARTITION -> "partition: {at: 317ms, lasts: 213ms, groups: [[0], [1, 2]]}";
            case ISOLATE -> "isolate: {node: leader, at: 317ms, lasts: 213ms}";
            case ONE_WAY -> "oneWay: {at: 317ms, lasts: 213ms, from: [0]}";
            case DEGRADE -> "degrade: {at: 317ms, lasts: 213ms, delay: 7ms, loss: 0.13}";
            case DROP_MESSAGES -> "dropMessages: {type: AppendEntries, at: 317ms, lasts: 213ms, to: [1], share: 0.73}";
            case DELAY_MESSAGES -> "delayMessages: {type: AppendEntries, at: 317ms, lasts: 213ms, delay: 7ms}";
            case ROUND_PARTITIONS -> "roundPartitions: {at: 317ms, lasts: 213ms, nodes: [leader, 1, 2, 3]}";
            case TRIGGER ->
                "trigger: {when: SEND, nodes: [leader], at: 317ms, lasts: 213ms, nth: 3,"
                        + " inject: [pause: {node: self, at: 0s, lasts: 113ms}]}";
            case ROLLING_RESTART ->
                "trigger: {when: EMIT, at: 317ms, healthTimeout: 413ms,"
                        + " inject: [kill: {node: 1, at: 0s, restartAfter: 113ms}]}";
            case HEAL -> "heal: {at: 317ms}";
        };
        Fault fault = FaultPlan.fromYaml("- " + yaml).faults().get(0);
        assertThat(FaultType.of(fault)).isEqualTo(type);
        return fault;
    }

    @Test
    void theTableHasOneRowForEachRecordOfTheSealedHierarchy() {
        assertThat(Stream.of(FaultType.values())
                        .filter(type -> type != FaultType.ROLLING_RESTART)
                        .<Class<?>>map(FaultType::faultClass))
                .containsExactlyInAnyOrderElementsOf(records(Fault.class).toList());
    }

    /** Fingerprints would not show it: merely scheduling a fault changes them. */
    @Tag("ci")
    @ParameterizedTest
    @EnumSource(value = FaultType.class, mode = EnumSource.Mode.EXCLUDE, names = "SLOW_THREADS") // see SlowThreadsTest
    void itChangesTrafficOrLatency(FaultType type) {
        FaultPlan background = switch (type) {
            // without sockets, a reset loses only the messages that await a retransmission
            case RESET_CONNECTION -> FaultPlan.fromYaml("- isolate: {node: 1, at: 250ms, lasts: 100ms}");
            case ROLLING_RESTART -> FaultPlan.NONE;
            default -> BACKGROUND;
        };
        // long enough for an election after the loss of the leader
        Scenario raft = RAFT.toBuilder().duration(Duration.ofSeconds(5)).build();
        RunResult without = Runner.run(raft.toBuilder().faults(background).build(), 1);
        RunResult with = Runner.run(
                raft.toBuilder().faults(background.with(example(type))).build(), 1);

        if (type == FaultType.RESTORE_BACKUP || type == FaultType.CORRUPT_DISK) {
            assertPassedExcept(with, "raft-safety");
        } else {
            assertPassed(with);
        }
        assertThat(with.faults())
                .hasSize(background.size()
                        + (int) FaultPlan.of(example(type)).flattened().count())
                .allMatch(FaultWindow::hadEffect);
        assertThat(List.of(with.messages(), with.wholeRunLatency()))
                .isNotEqualTo(List.of(without.messages(), without.wholeRunLatency()));
    }

    @ParameterizedTest
    @EnumSource(
            value = FaultType.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"TRIGGER", "ROLLING_RESTART", "SLOW_THREADS"}) // these have their own tests
    void itEndsWhenTheHealingTimeSays(FaultType type) {
        List<Long> ends = new ArrayList<>();
        Observer observer = (timeNanos, node, event) -> {
            if (event instanceof FaultEvent.Ended) {
                ends.add(timeNanos);
            }
        };
        Run run = Runner.prepare(
                RAFT.toBuilder().faults(FaultPlan.of(example(type))).build(), 1, List.of(observer));
        FaultWindow window = run.execute(ProgressListener.NONE).faults().get(0);

        assertThat(ends).containsExactly(Math.round(window.untilSeconds() * 1e9));
        if (example(type).isHealed()) {
            assertThat(run.healedAt().orElseThrow().toNanos()).isGreaterThanOrEqualTo(ends.get(0));
        }
    }

    @ParameterizedTest
    @EnumSource(FaultType.class)
    void itIsPrintedAndReadBack(FaultType type) {
        Fault fault = example(type);
        EventWords words = EventWords.of(RAFT);
        String began = words.sentence(0, -1, new FaultEvent.Began(0, fault));

        assertThat(fault.text()).contains(" at 317ms").doesNotContain("PT0", "null");
        assertThat(began)
                .contains(FaultType.handler(fault).began(fault, new Cluster(5, 2)))
                .doesNotContain("317ms", "PT0", "null");
        assertThat(FaultType.handler(fault).ended(fault, new Cluster(5, 2)))
                .isNotBlank()
                .isNotEqualTo(began);
        assertThat(FaultPlan.fromYaml(FaultPlan.of(fault).toYaml()).faults()).containsExactly(fault);
    }

    @ParameterizedTest
    @EnumSource(FaultType.class)
    void theJavaBuilderCreatesIt(FaultType type) {
        assertThat(Stream.of(Faults.class, Faults.OnNode.class, Faults.OnNodes.class)
                        .flatMap(builder -> Stream.of(builder.getMethods()))
                        .<Class<?>>map(Method::getReturnType))
                .contains(type.faultClass());
    }

    @ParameterizedTest
    @EnumSource(
            value = FaultType.class,
            names = {"RESTORE_BACKUP", "CORRUPT_DISK", "RESET_CONNECTION", "SLOW_THREADS", "TRIGGER"})
    void realThreadsRejectItByName(FaultType type) {
        Scenario scenario = RAFT.toBuilder().faults(FaultPlan.of(example(type))).build();

        assertThatThrownBy(() -> new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO))
                .hasMessageEndingWith("real threads do not support " + type.key());
    }

    @Test
    void noTwoKindsReadTheSame() {
        List<Fault> all =
                Stream.of(FaultType.values()).map(FaultTypeTest::example).toList();

        assertThat(all).extracting(Fault::text).doesNotHaveDuplicates();
        assertThat(all)
                .extracting(fault -> FaultType.handler(fault).began(fault, new Cluster(5, 2)))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(FaultType.class)
    void itShrinksToAValidFaultWithRoundTimesAndNoRole(FaultType type) {
        Fault shrunk = shrink(example(type));

        assertThat(shrunk.at()).isLessThan(example(type).at());
        assertThat(FaultSimplifier.complexity(shrunk).roughness())
                .isLessThan(FaultSimplifier.complexity(example(type)).roughness());
        assertThat(shrunk.targets()).noneMatch(NodeTarget::isRole);
        assertThat(FaultRemapper.into(FaultPlan.of(example(type)), RAFT.cluster(), new Cluster(4, 1), 1))
                .anyMatch(plan -> plan.size() == 1)
                .allSatisfy(plan -> plan.validate(new Cluster(4, 1), List.of("leader"), new Behaviours(List.of())));
    }

    @Test
    void randomPlansHaveNoKindThatTheTableExcludes() {
        FaultIntensity intensity = LockstepMapper.yaml().readOver(FaultIntensity.defaults(), "byzantine: {faults: 1}");
        FaultGenerator generator =
                new FaultGenerator(intensity, RAFT.cluster(), 1, List.of(), new Behaviours(List.of()), 1);
        Stream<FaultType> generated = LongStream.range(0, 30)
                .mapToObj(generator::generate)
                .flatMap(plan -> plan.faults().stream())
                .map(FaultType::of);

        assertThat(generated.distinct())
                .isNotEmpty()
                .noneMatch(type -> type.exploration() == FaultType.Exploration.NEVER);
    }

    private static Fault shrink(Fault fault) {
        long[] before = FaultSimplifier.complexity(fault).numbers();
        return FaultSimplifier.simpler(fault, RAFT.nodes())
                .filter(simpler ->
                        Arrays.compare(FaultSimplifier.complexity(simpler).numbers(), before) < 0)
                .findFirst()
                .map(FaultTypeTest::shrink)
                .orElse(fault);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(FaultTypeTest::records)
                : Stream.of(type);
    }

    @Test
    void namesClientsInSentences() {
        Fault fault = new LinkFault.OneWay(
                Duration.ZERO, null, List.of(NodeTarget.node(4), NodeTarget.node(2)), List.of(NodeTarget.node(3)));

        assertThat(FaultType.handler(fault).began(fault, new Cluster(3, 2)))
                .isEqualTo("all messages from client 4, node 2 to client 3 are dropped");
    }
}
