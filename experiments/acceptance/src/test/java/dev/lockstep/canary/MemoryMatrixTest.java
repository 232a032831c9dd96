package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.canary.RetainingProtocol.Extent;
import dev.lockstep.canary.RetainingProtocol.Holder;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Leaks and exceeded memory limits: in each kind of object, partial, and beside each excuse. */
@Tag("ci")
class MemoryMatrixTest {

    private static final String LOAD = "workload.openLoop.";

    /** What could explain growth, with the setting that causes it. */
    enum Excuse {
        NONE("name=plain"),
        EARLY_FAULT("faults=[{slow: {node: 0, at: 1s, lasts: 30s, cpuFactor: 2}}]"),
        LASTING_FAULT("faults=[{slow: {node: 0, at: 1s, cpuFactor: 2}}]"),
        OTHER_NODE_DOWN("faults=[{crash: {node: 0, at: 10s}}]"),
        RESTART("faults=[{crash: {node: 1, at: 150s, restartAfter: 1s}}]"),
        LATE_RESTART("faults=[{crash: {node: 1, at: 275s, restartAfter: 1s}}]"),
        NEW_KEYS(LOAD + "operations.keys.count=400"),
        UNCOMPACTED_LOG("options.logEntries=700"),
        RISING_LOAD(LOAD + "rate={ramp: {from: 1, to: 8, over: 5m}}"),
        STOPPING_LOAD(LOAD + "stop=299s");

        private final String setting;

        Excuse(String setting) {
            this.setting = setting;
        }
    }

    private static RunResult run(Holder holder, Extent extent, String... settings) {
        return Runner.run(scenario(holder, extent, settings), 1);
    }

    private static Scenario scenario(Holder holder, Extent extent, String... settings) {
        String yaml = "{protocol: retaining, nodes: 2, clients: 1, duration: 5m, checks: {leaks: true, watchdog: null},"
                + " options: {holder: " + holder + ", extent: " + extent
                + "}, workload: {openLoop: {arrivals: CONSTANT, rate: "
                + RetainingProtocol.RATE + ", operations: {readShare: 0, keys: {count: 10}}}}}";
        return ScenarioTree.parse(yaml).with(List.of(settings)).bind();
    }

    private static RunResult limited(Holder holder, Extent extent, String... settings) {
        Stream<String> limit = Stream.of("checks.leaks=false", "memory.limit=64KiB", "duration=10s", LOAD + "rate=400");
        return run(holder, extent, Stream.concat(limit, Stream.of(settings)).toArray(String[]::new));
    }

    private static void assertCheck(RunResult result, String name, CheckStatus status, String reason) {
        assertThat(result.checks())
                .filteredOn(check -> check.name().equals(name))
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.status()).as(check.reason()).isEqualTo(status);
                    assertThat(check.reason()).contains(reason);
                });
    }

    private static long kills(RunResult result) {
        return result.measures().get("outOfMemoryKills").longValue();
    }

    private static void assertLimitIsUndecided(RunResult result, String reason) {
        assertCheck(result, "memory-limit", CheckStatus.UNDECIDED, reason);
        assertThat(result.lowerBounds()).contains("outOfMemoryKills", "memoryMaxShare", "stateBytesMax");
    }

    private static Stream<Arguments> withEachExcuse(Extent... extents) {
        return Stream.of(extents)
                .flatMap(extent -> Stream.of(Excuse.values()).map(excuse -> Arguments.of(extent, excuse)));
    }

    static Stream<Arguments> leaks() {
        return withEachExcuse(Extent.ALL, Extent.ONE_NODE, Extent.SOME_KEYS, Extent.LATE);
    }

    static Stream<Arguments> boundedStates() {
        return withEachExcuse(Extent.NONE, Extent.CACHE);
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @MethodSource("leaks")
    void noExcuseCoversALeakThatOutlastsIt(Extent extent, Excuse excuse) {
        assertCheck(run(Holder.LIST, extent, excuse.setting), "leaks", CheckStatus.FAILED, "receipts");
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @MethodSource("boundedStates")
    void aBoundedStateIsNotAccused(Extent extent, Excuse excuse) {
        boolean growsDuringFault =
                extent == Extent.CACHE && excuse != Excuse.EARLY_FAULT && excuse.setting.startsWith("faults");
        CheckStatus expected =
                growsDuringFault || excuse == Excuse.RISING_LOAD ? CheckStatus.UNDECIDED : CheckStatus.PASSED;
        assertCheck(run(Holder.LIST, extent, excuse.setting), "leaks", expected, "");
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WEAK_MAP")
    void aLeakIsFoundInEachHolder(Holder holder) {
        assertCheck(run(holder, Extent.ONE_NODE), "leaks", CheckStatus.FAILED, "grows");
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WEAK_MAP")
    void aCacheThatIsStillFillingPassesInEachHolder(Holder holder) {
        assertCheck(run(holder, Extent.CACHE), "leaks", CheckStatus.PASSED, "");
    }

    /** The probes see the whole heap, so no other cell may run at the same time. */
    @Matrix.Factory
    @Tag("slow")
    @Tag("canary")
    List<DynamicTest> aLeakOfValuesOnRealThreadsDoesNotPass() {
        Matrix matrix = new Matrix();
        if (Matrix.IS_COMPLETE) {
            matrix.add(
                    "values",
                    1,
                    MemoryMatrixTest::leakValuesOnThreads,
                    report -> assertThat(report.text())
                            .startsWith(CheckStatus.UNDECIDED.name())
                            .contains("values that nodes hold"));
        }
        return matrix.tests();
    }

    private static Report leakValuesOnThreads() {
        Scenario scenario = scenario(Holder.LIST, Extent.VALUES, "duration=44s");
        CheckResult leaks = new RealRun(scenario, 1, Threads.perReplica(), Duration.ofSeconds(2))
                .execute().checks().stream()
                        .filter(check -> check.name().equals("leaks"))
                        .findFirst()
                        .orElseThrow();
        return new Report(leaks.status() == CheckStatus.FAILED, leaks.status().name() + ": " + leaks.reason());
    }

    @Test
    void aLeakThatEndsWithItsFaultDoesNotPass() {
        assertCheck(
                run(Holder.LIST, Extent.EARLY, Excuse.LASTING_FAULT.setting), "leaks", CheckStatus.UNDECIDED, "fault");
    }

    @Test
    void anUnreadableObjectIsNamed() {
        assertCheck(run(Holder.WEAK_MAP, Extent.ALL), "leaks", CheckStatus.UNDECIDED, "WeakHashMap) cannot be read");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"WEAK_MAP", "FIELD_OF_PROTOCOL"})
    void onlyTheReplicaBeyondItsLimitIsKilled(Holder holder) {
        assertThat(kills(limited(holder, Extent.ONE_NODE))).isEqualTo(1);
    }

    @Test
    void aLimitAppliesToTheLastSecond() {
        assertThat(kills(limited(Holder.LIST, Extent.ALL, "duration=2s", LOAD + "rate=2000")))
                .isEqualTo(2);
    }

    @Test
    void anExpensiveInspectionIsNotSkipped() {
        assertThat(kills(limited(Holder.LIST, Extent.LATE, "options.ballast=400000", "memory.limit=2100kB")))
                .isEqualTo(2);
    }

    @Test
    void aLimitOnAnUnreadableObjectIsNotMet() {
        assertLimitIsUndecided(limited(Holder.WEAK_MAP, Extent.ALL), "WeakHashMap");
    }
}
