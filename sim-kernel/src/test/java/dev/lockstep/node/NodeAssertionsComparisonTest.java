package dev.lockstep.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class NodeAssertionsComparisonTest {
    @Test
    void eachComparisonFailsJustBeyondItsBoundaryAndNamesBothValues() {
        NodeAssertions.checkAtMost(4, 4, "rule");
        NodeAssertions.checkBelow(3, 4, "rule");
        NodeAssertions.checkEqual(4, 4, "rule");

        assertThatThrownBy(() -> NodeAssertions.checkAtMost(5, 4, "rule"))
                .hasMessage("assertion failed: rule (expected 5 <= 4)");
        assertThatThrownBy(() -> NodeAssertions.checkBelow(4, 4, "rule")).hasMessageEndingWith("(expected 4 < 4)");
        assertThatThrownBy(() -> NodeAssertions.checkEqual(3, 4, "rule")).hasMessageEndingWith("(expected 3 == 4)");
        assertThatThrownBy(() -> NodeAssertions.checkNot(true, "100% wrong"))
                .hasMessage("assertion failed: 100% wrong");
        assertThatThrownBy(() -> NodeAssertions.checkSame("a", null, "rule")).hasMessage("assertion failed: rule");
    }
}
