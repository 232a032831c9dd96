package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepParameterTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0..0.2 step 0.05 | 0 0.05 0.1 0.15 0.2",
                "3..8 step 2 | 3 5 7",
                "0.2..0 step -0.1 | 0.2 0.1 0",
                "10ms..30ms step 10ms | 10ms 20ms 30ms",
                "0..20ms step 10ms | 0ms 10ms 20ms",
                "500ms..1s step 250ms | 500ms 750ms 1s",
                "1%..3% step 1% | 1% 2% 3%",
                "1kB..3kB step 1kB | 1kB 2kB 3kB",
                "5..5 step 1 | 5",
                "1,10..30 step 10,100 | 1 10 20 30 100"
            })
    void aRangeWithAStepIsWrittenOut(String text, String values) {
        assertThat(SweepParameter.parse("x=" + text).axis().values()).containsExactly(values.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0..1 step -0.1 | has a step of the wrong sign, which leads away from 1: write step 0.1",
                "1..0 step 0.1 | has a step of the wrong sign, which leads away from 0: write step -0.1",
                "0..1 step 0 | must have a nonzero step",
                "0..1e step 1 | must use compatible units",
                "0..1 step 5ms | must use compatible units",
                "0..1000000 step 1 | has 1000001 values; it must have at most 100000",
                "9..3 | is an empty range: write 3..9",
                "9..9 | is an empty range: write 9",
                "3..9 | must have a step in a grid, such as 3..9 step 1; other designs, such as --design sobol, sample",
                "1,3..9 | must have a step for 3..9, such as 3..9 step 1, because the range is part of a list"
            })
    void aRangeThatCannotBeUsedIsNamedWithWhatToWrite(String text, String message) {
        assertThatThrownBy(() -> SweepParameter.parse("x=" + text).axis())
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--set x=" + text + " ")
                .hasMessageContaining(message);
    }

    @Test
    void valuesThatAreNoRangesStayAsTheyAre() {
        assertThat(SweepParameter.parse("x='1..5',a..b,1.5,{a: 1..2}").axis().values())
                .containsExactly("'1..5'", "a..b", "1.5", "{a: 1..2}");
    }

    @Test
    void aPlaceBetweenWholeEndsIsAWholeNumberOnlyWhereTheFieldHasNoFractions() {
        SweepParameter nodes = SweepParameter.parse("nodes=3..5");
        assertThat(List.of(nodes.at(0, true), nodes.at(0.34, true), nodes.at(0.999, true)))
                .containsExactly("3", "4", "5");
        assertThat(SweepParameter.parse("loss=0..1").at(0.123456, false)).isEqualTo("0.123");
        assertThat(SweepParameter.parse("loss=0..0.2").at(0.123456, true)).isEqualTo("0.0247");
    }

    @Test
    void aPlaceBetweenAmountsIsAWholeNumberOfTheSmallestUnit() {
        assertThat(SweepParameter.parse("x=10ms..1s").at(0.5, true)).isEqualTo("505ms");
        assertThat(SweepParameter.parse("x=0..2kB").at(0.12345, true)).isEqualTo("247B");
    }
}
