package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.CheckStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

class SkippedCellsTest {

    private static final String UNDECIDED = "no check failed, but UNDECIDED: progress";
    private static final String BUSY = "other processes were busy\n" + UNDECIDED;

    @Test
    void aCellThatIsUndecidedOnABusyMachineIsSkipped() throws Throwable {
        List<DynamicTest> cells = inRealTime("all checks held", UNDECIDED, BUSY);

        cells.get(0).getExecutable().execute();
        assertThatThrownBy(cells.get(1).getExecutable()::execute).isInstanceOf(AssertionError.class);
        assertThatThrownBy(cells.get(2).getExecutable()::execute).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void aMatrixFailsIfAllItsCellsInRealTimeAreSkipped() {
        List<DynamicTest> cells = inRealTime(BUSY, BUSY);

        assertThatThrownBy(cells.get(0).getExecutable()::execute).isInstanceOf(TestAbortedException.class);
        assertThatThrownBy(cells.get(1).getExecutable()::execute)
                .isInstanceOf(AssertionError.class)
                .hasMessage("all cells in real time were skipped");
    }

    @Test
    void aMissedDefectIsSkippedOnlyAfterAStallOnABusyMachine() {
        String busy = "other processes were busy\n";
        String stall = "deliveries   138; scheduling delay p50 0.54 ms, p99 192.94 ms, max 720.31 ms\n";
        String missed = "linearizability  passed";

        assertThatThrownBy(() -> assertDefectFound(true, busy + stall + missed))
                .isInstanceOf(TestAbortedException.class);
        assertThatThrownBy(() -> assertDefectFound(true, busy + stall.replace("720", "420") + missed))
                .isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> assertDefectFound(true, stall + missed)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> assertDefectFound(false, busy + stall + missed))
                .isInstanceOf(AssertionError.class);
        assertThatNoException().isThrownBy(() -> assertDefectFound(true, busy + stall + "linearizability  failed"));
    }

    @Test
    void aCellWithoutAVerdictIsSkipped() {
        assertThatThrownBy(JavaCalls.NO_CAPSULE::assertNoAlarm).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void eachCellIsEitherSimulatedOrInRealTime() {
        assertThat(selected(Matrix.Selection.SIMULATED)).containsExactly("RUN, row", "guest", "skipped");
        assertThat(selected(Matrix.Selection.REAL_TIME))
                .containsExactly("CALIBRATE, row", "JAVA_ON_THREADS, row", "REAL, row", "processes");
        assertThat(selected(Matrix.Selection.ALL)).hasSize(7);
    }

    /** No part of CI would run the real-time cells of another factory. */
    @Test
    void everyFactoryOfTheCanaryIsAMatrixFactory() {
        List<Class<?>> classes = ReflectionSupport.findAllClassesInPackage(
                Matrix.class.getPackageName(),
                type -> Stream.of(type.getAnnotationsByType(Tag.class))
                        .anyMatch(tag -> tag.value().equals("canary")),
                name -> name.endsWith("Test"));

        assertThat(classes).contains(GuestMatrixTest.class);
        assertThat(classes.stream().flatMap(type -> Stream.of(type.getDeclaredMethods())))
                .noneMatch(method -> method.isAnnotationPresent(TestFactory.class));
    }

    private static List<String> selected(Matrix.Selection selection) {
        Matrix matrix = new Matrix(selection);
        for (EntryPoint entry :
                List.of(EntryPoint.RUN, EntryPoint.REAL, EntryPoint.CALIBRATE, EntryPoint.JAVA_ON_THREADS)) {
            matrix.add(entry, "row", () -> JavaCalls.NO_CAPSULE, Report::assertNoAlarm);
        }
        matrix.add("guest", 0, () -> JavaCalls.NO_CAPSULE, Report::assertNoAlarm);
        matrix.add("processes", 2, () -> JavaCalls.NO_CAPSULE, Report::assertNoAlarm);
        matrix.skip("skipped", "reason");
        return matrix.tests().stream().map(DynamicTest::getDisplayName).toList();
    }

    private static void assertDefectFound(boolean commandFailed, String output) {
        GuestMatrixTest.assertVerdict(
                EnumSet.of(CheckStatus.FAILED), GuestMatrixTest.READ_CHECKS, "cell", new Report(commandFailed, output));
    }

    /** Returns cells that should pass, and have these outputs. */
    private static List<DynamicTest> inRealTime(String... outputs) {
        Matrix matrix = new Matrix(Matrix.Selection.ALL);
        for (String output : outputs) {
            matrix.add(
                    "cell",
                    1,
                    () -> new Report(false, output),
                    report -> GuestMatrixTest.assertVerdict(EnumSet.of(CheckStatus.PASSED), "", "cell", report));
        }
        return matrix.tests();
    }
}
