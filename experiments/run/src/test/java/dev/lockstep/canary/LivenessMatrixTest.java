package dev.lockstep.canary;

import static dev.lockstep.canary.Disturbance.ADMINISTRATION;
import static dev.lockstep.canary.Disturbance.BACKLOG;
import static dev.lockstep.canary.Disturbance.BANDWIDTH_LIMIT;
import static dev.lockstep.canary.Disturbance.BARE_QUORUM;
import static dev.lockstep.canary.Disturbance.EARLY_FAILURE;
import static dev.lockstep.canary.Disturbance.IMPATIENT_CLIENTS;
import static dev.lockstep.canary.Disturbance.NO_QUORUM;
import static dev.lockstep.canary.Disturbance.SHARED_MACHINE;
import static dev.lockstep.canary.Disturbance.SLOW_HOP;
import static dev.lockstep.canary.Disturbance.THROTTLED_TRANSFER;
import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import dev.lockstep.canary.Circumstance.Place;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.realtime.Threads;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.NeglectfulRaft.Victims;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Total and partial liveness defects against each check, alone and with each {@link Disturbance} that applies to the check. */
@Tag("slow")
@Tag("canary")
class LivenessMatrixTest {

    private static final boolean IS_COMPLETE = "all".equals(System.getProperty("canary"));

    /** With these timeouts, every defect outlasts the liveness bound of Raft. */
    private static final String RAFT = """
            protocol: neglectful-raft
            nodes: 3
            clients: 2
            options: {raft: {electionTimeoutMin: 200ms, electionTimeoutMax: 400ms, heartbeatInterval: 50ms, retryTimeout: 400ms, initialState: {term: 1, leader: 0}}}
            workload: {openLoop: {rate: 100}}
            duration: 70s
            """;

    private enum Scope {
        NO_DEFECT(Victims.NONE, 10),
        NO_DEFECT_WITH_THE_DEFAULT_KEYS(Victims.NONE, 10_000),
        NO_DEFECT_WITH_A_MILLION_KEYS(Victims.NONE, 1_000_000),
        TOTAL(Victims.ALL, 10),
        ONE_GROUP(Victims.ALL, 10),
        LATE(Victims.ALL, 10),
        FOR_A_WHILE(Victims.ALL, 10),
        ONE_CLIENT(Victims.LAST_CLIENT, 10),
        READS(Victims.READS, 10),
        WRITES(Victims.WRITES, 10),
        ONE_OF_TEN_KEYS(Victims.FIRST_KEY, 10),
        HALF_OF_TEN_KEYS(Victims.HALF_OF_THE_KEYS, 10),
        HALF_OF_THE_DEFAULT_KEYS(Victims.HALF_OF_THE_KEYS, 10_000),
        HALF_OF_A_MILLION_KEYS(Victims.HALF_OF_THE_KEYS, 1_000_000);

        final Victims victims;
        final int keys;

        Scope(Victims victims, int keys) {
            this.victims = victims;
            this.keys = keys;
        }
    }

    /** Each check runs alone, so that no other can fail in its place. */
    private enum Check {
        PROGRESS("progress", "{}"),
        SHORT_WATCHDOG("progress", "{watchdog: 5s}"),
        RECOVERY("recovery", "{watchdog: null, recovery: 5s}"),
        SYNCHRONOUS_HOP("recovery", "{watchdog: null, synchronousHop: 50ms}"),
        LIVENESS("liveness", "{watchdog: null, liveness: {from: 1s, within: 5s}}"),
        OPTIONAL_LIVENESS("liveness", "{watchdog: null, liveness: {from: 8s, within: 25s, optional: true}}");

        final String reported;
        final String settings;

        Check(String reported, String settings) {
            this.reported = reported;
            this.settings = settings;
        }

        /** Returns the disturbances that the check allows for. */
        List<Disturbance> allowances() {
            return switch (this) {
                case PROGRESS -> List.of(Disturbance.values());
                case SHORT_WATCHDOG ->
                    List.of(NO_QUORUM, BARE_QUORUM, BANDWIDTH_LIMIT, THROTTLED_TRANSFER, SHARED_MACHINE);
                case RECOVERY, LIVENESS -> List.of(SHARED_MACHINE);
                case SYNCHRONOUS_HOP ->
                    List.of(
                            BACKLOG,
                            EARLY_FAILURE,
                            IMPATIENT_CLIENTS,
                            ADMINISTRATION,
                            THROTTLED_TRANSFER,
                            SHARED_MACHINE,
                            SLOW_HOP);
                case OPTIONAL_LIVENESS ->
                    List.of(BACKLOG, IMPATIENT_CLIENTS, ADMINISTRATION, THROTTLED_TRANSFER, SHARED_MACHINE, SLOW_HOP);
            };
        }
    }

    private record Cell(Check check, Circumstance circumstance, Scope scope, boolean rejects) {

        String changes() {
            int groups = scope == Scope.ONE_GROUP || circumstance.needsTwoGroups() ? 2 : 1;
            int rate = groups * (scope.keys > 10 ? 100 : 30);
            String period = switch (scope) {
                case LATE -> "options.from=35s";
                case FOR_A_WHILE -> "options.from=20s; options.until=55s";
                default -> circumstance.place() == Place.EARLIER ? "options.from=12s" : "";
            };
            return String.join(
                    "; ",
                    "groups=%d; nodes=%d; clients=%d".formatted(groups, 3 * groups, 2 * groups),
                    "options.groups=%d; options.victims=%s; options.rejects=%s"
                            .formatted(groups, scope.victims, rejects),
                    "workload.openLoop={rate: %d, operations: {keys: {count: %d}}}".formatted(rate, scope.keys),
                    "checks=" + check.settings,
                    period,
                    circumstance
                            .changes()
                            .replace("RATE", String.valueOf(rate))
                            .replace("CLIENT", String.valueOf(3 * groups)));
        }

        /** Returns whether the protocol promises no service, or no key is used often enough. */
        boolean mayBeUndecided() {
            return circumstance.is(Disturbance.BEYOND_FAULT_MODEL)
                    || circumstance.is(ADMINISTRATION)
                    || (circumstance.is(IMPATIENT_CLIENTS) && rejects)
                    || (scope == Scope.HALF_OF_A_MILLION_KEYS && rejects && check.reported.equals("liveness"));
        }

        void verify(RunResult result) {
            String description = changes() + "\n" + result.violations() + result.undecided();
            if (scope.victims == Victims.NONE) {
                assertThat(result.status())
                        .as(description)
                        .isIn(
                                circumstance.place() == Place.EARLIER || circumstance.cause() == null
                                        ? List.of(PASSED)
                                        : List.of(PASSED, UNDECIDED));
            } else if (result.status() == UNDECIDED && mayBeUndecided()) {
                assertThat(result.undecided())
                        .as(description)
                        .anyMatch(part -> part.check().equals(check.reported)
                                && !part.about().startsWith("group 1"));
            } else {
                assertThat(result.status()).as(description).isEqualTo(FAILED);
                Violation violation = result.violations().get(0);
                assertThat(violation.invariant()).as(description).isEqualTo(check.reported);
                assertThat(violation.detail()).as(description).doesNotContain("in group 1");
            }
        }

        DynamicTest test() {
            return dynamicTest(toString(), () -> verify(Runner.run(scenario(changes()), 1)));
        }
    }

    @TestFactory
    Stream<DynamicTest> aDefectNeverPasses() {
        return sample(cells().filter(cell -> cell.scope.victims != Victims.NONE).map(Cell::test), 40);
    }

    @TestFactory
    Stream<DynamicTest> theSameSystemWithoutADefectDoesNotFail() {
        return sample(
                cells().filter(cell -> cell.scope.victims == Victims.NONE && !cell.rejects)
                        .map(Cell::test),
                10);
    }

    @TestFactory
    Stream<DynamicTest> aSystemThatNeverRespondsToAFifthOfTheRequestsDoesNotPass() {
        Stream<String> defects = cells().filter(cell -> cell.check == Check.PROGRESS
                        && cell.scope == Scope.NO_DEFECT_WITH_THE_DEFAULT_KEYS
                        && !cell.rejects)
                .map(cell -> cell.changes() + "; options.victims=RANDOM; options.share=0.2");
        return sample(
                defects.map(changes -> dynamicTest(
                        changes,
                        () -> assertThat(Runner.run(scenario(changes), 1).status())
                                .isIn(FAILED, UNDECIDED))),
                5);
    }

    @TestFactory
    Stream<DynamicTest> anOutageLongAfterALossOfDataDoesNotPass() {
        return cells().filter(cell -> cell.check == Check.PROGRESS
                        && cell.scope == Scope.FOR_A_WHILE
                        && cell.circumstance.is(Disturbance.BEYOND_FAULT_MODEL))
                .map(Cell::test);
    }

    /** A failure allows for the model's bound, so a defect may be undecided. With and without an earlier cut, after which links settle. */
    @TestFactory
    Stream<DynamicTest> behindALongTailOnlyTheSystemWithoutADefectPasses() {
        List<DynamicTest> defective = new ArrayList<>();
        List<DynamicTest> correct = new ArrayList<>();
        for (String model : LongTail.assignments()) {
            cells().filter(cell -> cell.check == Check.PROGRESS && cell.scope.keys <= 10_000)
                    .filter(cell -> cell.circumstance.cause() == null || cell.circumstance.is(Disturbance.RECOVERY))
                    .filter(cell -> cell.scope.victims != Victims.NONE || !cell.rejects)
                    .forEach(cell -> {
                        boolean isCorrect = cell.scope.victims == Victims.NONE;
                        (isCorrect ? correct : defective).add(dynamicTest(cell + " " + model, () -> {
                            RunResult result = Runner.run(scenario(cell.changes() + "; " + model), 1);
                            assertThat(result.status())
                                    .as("%s %s", result.violations(), result.undecided())
                                    .isIn(isCorrect ? List.of(PASSED) : List.of(FAILED, UNDECIDED));
                        }));
                    });
        }
        return Stream.concat(sample(defective.stream(), 6), sample(correct.stream(), 2));
    }

    @TestFactory
    Stream<DynamicTest> aLongTailDoesNotHideTheRequestsOfADeadCluster() {
        return Stream.concat(
                        LongTail.assignments().stream(),
                        Stream.of("network.topology.mesh.delay={pareto: {scale: 200us, shape: 1.0001}}"))
                .map(network -> dynamicTest(network, () -> {
                    RunResult result =
                            Runner.run(scenario("duration=20s; faults=[crash: {nodes: 0-1, at: 10s}]; " + network), 1);
                    // the wait at the end is noticed, so only a calm phase can pass
                    assertThat(result.checks())
                            .filteredOn(check -> check.name().equals("progress"))
                            .singleElement()
                            .matches(check -> check.status() == UNDECIDED
                                    || (check.status() == PASSED
                                            && check.reason().contains("calm phase")));
                    assertThat(MetricValues.of(result).get("succeededShare").doubleValue())
                            .isLessThan(0.6);
                }));
    }

    @Test
    @Tag("full")
    void aLongTailDoesNotExcuseAnOutageOfMostOfTheRun() {
        String tail = "duration=60s; network.ordering=DATAGRAM; network.model={type: "
                + LongTail.Frequent.class.getName() + "}";

        assertThat(Runner.run(scenario(tail), 1).status()).isEqualTo(PASSED);
        assertThat(Runner.run(scenario(tail + "; options={victims: ALL, from: 5s, until: 40s}"), 1)
                        .status())
                .isIn(FAILED, UNDECIDED);
    }

    /** With its default timeouts, the bound of Raft is over a minute. */
    @TestFactory
    Stream<DynamicTest> aLongOutageWithinTheBoundOfTheProtocolDoesNotPass() {
        return Stream.of(
                        // the group has long recovered from the fault
                        "faults=[pause: {node: 2, at: 2s, lasts: 100ms}]; options={victims: ALL, from: 100s, until: 150s}; duration=160s",
                        "checks={watchdog: null, synchronousHop: 50ms}; options={victims: ALL, from: 12s}")
                .map(changes -> dynamicTest(changes, () -> {
                    Scenario scenario =
                            scenario(changes + "; options.raft={electionTimeoutMin: 1s, electionTimeoutMax: 2s}");
                    assertThat(Runner.run(scenario, 1).status()).isIn(FAILED, UNDECIDED);
                }));
    }

    /** Every response takes over a second, and those of one sync arrive together. */
    @Test
    void starvedKeysDoNotPassBecauseTheOthersAreSlow() {
        String slow = "disk.fsync=900ms; duration=12s; workload.openLoop.operations={readShare: 0, keys: {count: 10}};"
                + " options.raft={electionTimeoutMin: 2s, electionTimeoutMax: 4s, initialState: {term: 1, leader: 0}}";

        assertThat(Runner.run(scenario(slow), 1).status()).isEqualTo(PASSED);
        assertThat(Runner.run(scenario(slow + "; options.victims=HALF_OF_THE_KEYS"), 1)
                        .status())
                .isIn(FAILED, UNDECIDED);
    }

    /** The runs mostly wait, so they run in parallel. They outlast the limit by far, because a busy machine delays their first requests. */
    @TestFactory
    Stream<DynamicTest> realThreadsExcuseNoDefectUnderALightLoad() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Scope scope :
                IS_COMPLETE ? EnumSet.range(Scope.ONE_CLIENT, Scope.HALF_OF_TEN_KEYS) : EnumSet.noneOf(Scope.class)) {
            for (boolean rejects : List.of(false, true)) {
                Cell cell = new Cell(Check.PROGRESS, Circumstance.NONE, scope, rejects);
                Scenario scenario = scenario(cell.changes() + "; workload.openLoop.rate=100; duration=20s");
                FutureTask<RunResult> result = new FutureTask<>(() -> onRealThreads(scenario));
                new Thread(result, cell.toString()).start();
                tests.add(dynamicTest("real " + cell, () -> cell.verify(result.get())));
            }
        }
        return tests.stream();
    }

    @TestFactory
    Stream<DynamicTest> failuresThatDoNotDependOnTheKeyFailToo() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Victims victims : List.of(Victims.RANDOM, Victims.RANDOM_BURSTS)) {
            for (double share : List.of(0.05, 0.5, 0.95)) {
                for (boolean rejects : List.of(false, true)) {
                    String failures = "options.victims=%s; options.share=%s; options.rejects=%s; "
                            .formatted(victims, share, rejects);
                    keyChoices()
                            .map(keys -> failures + keys)
                            .forEach(changes -> tests.add(dynamicTest(
                                    changes.substring(0, Math.min(160, changes.length())),
                                    () -> assertServesSomeAndFails(changes))));
                }
            }
        }
        return sample(tests.stream(), 6);
    }

    private static Stream<String> keyChoices() {
        Stream<String> generated = Stream.of(
                        "keys={count: 10}",
                        "keys={count: 300}",
                        "keys={count: 10000}",
                        "keys={count: 10, choice: ZIPFIAN}",
                        "keys={count: 10000, choice: ZIPFIAN}",
                        "writes={put: 0, insert: 1}")
                .map(mix -> "workload.openLoop.start=1s; workload.openLoop.operations." + mix);
        String roundRobin = IntStream.range(0, 3_000)
                .mapToObj(i -> "{at: %dms, client: %d, kind: GET, key: k%d}".formatted(1_000 + 10 * i, i % 2, i % 25))
                .collect(Collectors.joining(", ", "duration=31s; workload={script: [", "]}"));
        return Stream.concat(generated, Stream.of(roundRobin));
    }

    private static void assertServesSomeAndFails(String changes) {
        RunResult result = Runner.run(scenario(changes), SampleSize.firstSeed());

        assertThat(result.operations().succeeded()).isPositive();
        assertThat(result.violations()).extracting(Violation::invariant).containsExactly("progress");
    }

    private static Stream<Cell> cells() {
        List<Cell> cells = new ArrayList<>();
        for (Check check : Check.values()) {
            Stream<Circumstance> excused = check.allowances().stream().flatMap(Circumstance::of);
            for (Circumstance circumstance :
                    Stream.concat(Stream.of(Circumstance.NONE), excused).toList()) {
                for (Scope scope : Scope.values()) {
                    if (scope != Scope.TOTAL || !circumstance.needsTwoGroups()) {
                        cells.add(new Cell(check, circumstance, scope, false));
                        cells.add(new Cell(check, circumstance, scope, true));
                    }
                }
            }
        }
        return cells.stream();
    }

    private static Stream<DynamicTest> sample(Stream<DynamicTest> tests, int size) {
        List<DynamicTest> all = new ArrayList<>(tests.toList());
        Collections.shuffle(all, new Random(SampleSize.firstSeed()));
        return all.stream().limit(IS_COMPLETE ? all.size() : size);
    }

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse(RAFT)
                .with(Splitter.onPattern("; |\n").omitEmptyStrings().splitToList(changes))
                .bind();
    }

    static RunResult onRealThreads(Scenario scenario) {
        return RealRun.withoutLeakCheck(scenario, 1, Machinery.inMemory(Threads.pool(2)), Duration.ZERO)
                .execute(ProgressListener.NONE)
                .asRunResult();
    }
}
