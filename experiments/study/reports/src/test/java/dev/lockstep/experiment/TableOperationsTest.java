package dev.lockstep.experiment;

import static java.lang.Double.NaN;
import static java.lang.Double.POSITIVE_INFINITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Measured;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TableOperationsTest {
    private static final Metric A = Metric.number("a", "");
    private static final Metric B = Metric.number("b", "");
    private static final Metric C = Metric.number("c", "");

    private static Frame.Row row(String labels, String verdict, @Nullable Measured a, @Nullable Measured b) {
        return new Frame.Row(List.of(labels.split(",")), Arrays.<@Nullable Record>asList(a, b), verdict);
    }

    private static Frame.Row row(String labels, double a) {
        return row(labels, "", Measured.of(a), Measured.of(1));
    }

    private static Measured above(double value) {
        return Measured.of(value).withLowerBound(true);
    }

    private static DataTable table(String labels, Frame.Row... rows) {
        Frame frame = Frame.of(List.of(labels.split(",")), List.of(A, B), List.of(rows));
        return new DataTable(frame, NotPassed.of(List.of("seed 2 has a violation"), true, true), null);
    }

    @Test
    void everyOrderOfCallsWorksOrIsRefusedAndNoneMakesAFailurePass() {
        List<UnaryOperator<DataTable>> calls = List.of(
                DataTable::means,
                table -> table.quantile(0.5),
                table -> table.where("nodes", 3),
                table -> table.where("seed", 1),
                table -> table.derive(C, row -> row.get(A) + row.get(B)));
        Frame.Row failed = row("5,2,0", "FAILED", null, above(2));
        List<DataTable> tables = List.of(
                table("nodes,seed,request", row("3,1,0", 1), row("3,1,1", 2), row("5,1,0", 3), failed),
                table("nodes,seed,node", row("3,1,0", 1), row("3,1,1", 2), row("5,1,0", 3), failed));
        for (int depth = 0; depth < 3; depth++) {
            List<DataTable> next = new ArrayList<>();
            for (DataTable table : tables) {
                for (UnaryOperator<DataTable> call : calls) {
                    try {
                        next.add(call.apply(table));
                    } catch (InvalidInputException refusal) {
                        assertThat(refusal).hasMessageContaining(" must ");
                    }
                }
            }
            tables = next;
            assertThat(tables).isNotEmpty().allSatisfy(table -> {
                assertThat(table.column(A)).hasSameSizeAs(table.labels("nodes"));
                assertThat(table.toString()).contains("nodes");
                assertThatThrownBy(table::assertPassed).hasMessage("seed 2 has a violation");
            });
        }
    }

    @Test
    void aReducedTableIsNotReducedAgain() {
        DataTable runs = table("seed", row("1", 1), row("2", 2), row("3", 9));

        assertThat(runs.means().means()).hasToString(runs.means().toString());
        assertThat(runs.means().column(A)).containsExactly(4);
        assertThat(runs.quantile(0.5).column(A)).containsExactly(2);
        assertThat(runs.quantile(0.5).toString()).contains("needs 6 seeds");
        assertThatThrownBy(() -> runs.means().quantile(0.5)).hasMessageContaining("before means()");
        assertThatThrownBy(() -> runs.means().derive(C, row -> 1)).hasMessageContaining("before means()");
        assertThatThrownBy(() -> runs.quantile(0.5).means()).hasMessageContaining("must not follow");
        for (double share : new double[] {0, 1, 95, NaN}) {
            assertThatThrownBy(() -> runs.quantile(share)).hasMessageContaining("below 1");
        }
    }

    @Test
    void aValueIsFoundInAnySpellingAndAMissingOneIsRefused() {
        DataTable table =
                table("network.latency,share,seed,fromSeconds", row("1000ms,0.50,1,0", 1), row("500us,1e3,1,1.5", 2));

        assertThat(table.where("network.latency", Duration.ofSeconds(1)).column(A))
                .containsExactly(1);
        assertThat(table.where("network.latency", "0.5ms").column(A)).containsExactly(2);
        assertThat(table.where("share", 0.5).column(A)).containsExactly(1);
        assertThat(table.where("share", 1000).column(A)).containsExactly(2);
        assertThat(table.where("fromSeconds", Duration.ofMillis(1500)).column(A))
                .containsExactly(2);
        assertThatThrownBy(() -> table.where("network.latency", 1))
                .hasMessage("network.latency=1 must be one of [1000ms, 500us]");
        assertThatThrownBy(() -> table.where("latency", 1)).hasMessageContaining("network.latency");
    }

    @Test
    void aMeanDoesNotOmitTheRunThatEndedEarly() {
        DataTable table = table(
                "seed,fromSeconds", row("1,0", 1), row("1,1", 2), row("2,0", "FAILED", Measured.of(3), Measured.of(1)));
        DataTable late = table.where("fromSeconds", 1);

        assertThat(table.means().column(A)).containsExactly(2, NaN);
        assertThat(table.means().where("fromSeconds", 1).toString()).contains("FAILED");
        assertThat(late.labels("seed")).containsExactly("1", "2");
        assertThat(late.means().column(A)).containsExactly(NaN);
        assertThat(late.quantile(0.5).toString()).contains("FAILED");
        assertThat(table.where("seed", 1).means().column(A)).containsExactly(1, 2);
    }

    @Test
    void reductionsKeepEachVerdictAndCaveatOnce() {
        Measured one = Measured.of(1);
        DataTable table = table(
                        "seed",
                        row("1", "undecided", one, one).withCaveat("overload"),
                        row("2", "FAILED", one, one).withCaveat("short, overload"),
                        row("3", 1))
                .derive(C, row -> 1);

        assertThat(List.of(table.means(), table.quantile(0.9)))
                .allSatisfy(reduced -> assertThat(reduced.toString()).contains("FAILED, undecided", "overload, short"));
    }

    @Test
    void aQuantileKeepsTheMarksOfItsRuns() {
        DataTable table = table(
                "seed",
                IntStream.rangeClosed(1, 10)
                        .mapToObj(i ->
                                row("" + i, "", new Measured(i, false, 0, true), i < 9 ? Measured.of(i) : above(i)))
                        .toArray(Frame.Row[]::new));

        assertThat(table.quantile(0.5).toString()).contains(")*", "* unreliable interval", "of the quantile");
        assertThat(table.quantile(0.5).column(B)).containsExactly(5.5);
        assertThat(table.quantile(0.9).column(B)).containsExactly(POSITIVE_INFINITY);
    }

    @Test
    void requestsAreAveragedWithinTheirRunButRankedTogether() {
        DataTable table = table(
                "seed,request", row("1,1", 1), row("1,2", 2), row("1,3", 3), row("2,1", "", Measured.of(10), above(1)));

        assertThat(table.means().column(A)).containsExactly(6);
        assertThat(table.means().column(B)).containsExactly(POSITIVE_INFINITY);
        assertThat(table.quantile(0.5).column(A)).containsExactly(2);
        assertThat(table.quantile(0.75).column(B)).containsExactly(1);
        assertThat(table.quantile(0.76).column(B)).containsExactly(POSITIVE_INFINITY);
    }

    @Test
    void aParameterNamedRequestIsNotAveraged() {
        DataTable table = table("request,seed", row("small,1", 1), row("large,1", 3));

        assertThat(table.means().column(A)).containsExactly(1, 3);
        assertThat(table.quantile(0.5).column(A)).containsExactly(1, 3);
    }

    private static double[] derived(ToDoubleFunction<DataTable.Row> function) {
        return table(
                        "seed",
                        row("1", "", above(2), Measured.of(4)),
                        row("2", "", above(2), above(4)),
                        row("3", "", null, Measured.of(4)))
                .derive(C, function)
                .column(C);
    }

    @Test
    void aFunctionOfABoundIsABoundOnlyIfItNeverFalls() {
        assertThat(derived(row -> row.get(A) / row.get(B))).containsExactly(POSITIVE_INFINITY, NaN, NaN);
        assertThat(derived(row -> row.get(A) - row.get(B))).containsExactly(POSITIVE_INFINITY, NaN, NaN);
        assertThat(derived(row -> Math.abs(row.get(A) - 5))).containsExactly(NaN, NaN, NaN);
        assertThat(derived(row -> row.get(A) > 1 ? 1 : 0)).containsExactly(1, 1, NaN);
        assertThat(derived(row -> Math.min(2 * row.get(A), row.get(B)))).containsExactly(4, POSITIVE_INFINITY, NaN);
        assertThat(derived(row -> row.get(B))).containsExactly(4, POSITIVE_INFINITY, 4);
        assertThat(derived(row -> row.get(B) / 0)).containsExactly(NaN, NaN, NaN);
    }

    @Test
    void aDerivedColumnNeedsAFreeNameAndSaysWhatNoRunHas() {
        DataTable table = table("seed", row("1", 1));

        for (String name : List.of("a", "seed", "verdict")) {
            assertThatThrownBy(() -> table.derive(Metric.number(name, ""), row -> 1))
                    .hasMessageContaining("another name");
        }
        assertThat(table.derive(C, row -> row.ofRun(B)).toString()).contains("c reads b, which no run has.");
    }
}
