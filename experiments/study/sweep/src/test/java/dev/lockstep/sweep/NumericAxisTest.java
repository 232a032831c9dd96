package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class NumericAxisTest {

    @Test
    void valuesAreSortedByTheirNumbersAndNotByTheirText() {
        NumericAxis axis = axis("nodes=16,4,100");
        assertThat(axis.values()).containsExactly("4", "16", "100");
        assertThat(axis.number("100")).isEqualTo(100);
        assertThat(axis.unit()).isEmpty();
    }

    @Test
    void aUnitThatAllValuesHaveIsThatOfTheAxis() {
        NumericAxis axis = axis("size=4KiB,1KiB");
        assertThat(axis.unit()).isEqualTo("KiB");
        assertThat(axis.values()).containsExactly("1KiB", "4KiB");
    }

    @Test
    void mixedUnitsBecomeThatOfTheSmallestValue() {
        NumericAxis axis = axis("duration=1d,2h,500us");
        assertThat(axis.unit()).isEqualTo("µs");
        assertThat(axis.values()).containsExactly("500us", "2h", "1d");
        assertThat(axis.numbers().values()).containsExactly(500.0, 7.2e9, 8.64e10);
        assertThat(axis("size=1KiB,256B").numbers().values()).containsExactly(256.0, 1024.0);
        assertThat(axis("loss=0,0.1%,0.07").numbers().values()).containsExactly(0.0, 0.1, 7.0);
    }

    @Test
    void spellingsOfOneQuantityAreEqual() {
        assertThat(NumericAxis.areEqual("1KiB", "1024B")).isTrue();
        assertThat(NumericAxis.areEqual("7%", "0.07")).isTrue();
        assertThat(NumericAxis.areEqual("1s", "1000ms")).isTrue();
        assertThat(NumericAxis.areEqual("1s", "1")).isFalse();
        assertThat(NumericAxis.areEqual("9007199254740993", "9007199254740992")).isFalse();
    }

    @Test
    void namesAndQuantitiesOfDifferentKindsAreNoNumbers() {
        assertThat(NumericAxis.of(Axis.parse("protocol=raft,pbft"))).isEmpty();
        assertThat(NumericAxis.of(Axis.parse("size=1KiB,1ms"))).isEmpty();
        assertThat(NumericAxis.of(Axis.parse("loss=0.1,none"))).isEmpty();
    }

    @Test
    void nodesComeFirstAmongAxesOfNumbers() {
        List<Axis> axes = List.of(Axis.parse("protocol=raft,pbft"), Axis.parse("clients=1,2"), Axis.parse("nodes=4,7"));
        assertThat(NumericAxis.among(axes)).get().extracting(NumericAxis::path).isEqualTo("nodes");
        assertThat(NumericAxis.among(axes.subList(0, 2)))
                .get()
                .extracting(NumericAxis::path)
                .isEqualTo("clients");
        assertThat(NumericAxis.among(axes.subList(0, 1))).isEmpty();
    }

    @Test
    void aValueOfAnotherAxisIsRefused() {
        assertThatThrownBy(() -> axis("nodes=4,7").number("5"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("value=5 must be one of: 4, 7");
    }

    private static NumericAxis axis(String text) {
        return NumericAxis.of(Axis.parse(text)).orElseThrow();
    }
}
