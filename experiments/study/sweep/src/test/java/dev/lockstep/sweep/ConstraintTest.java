package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConstraintTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            quoteCharacter = '`',
            value = {
                "nodes > clients + 1 / 3x1 4x1 4x2",
                "nodes * 2 >= 5 && clients == 2 / 3x2 4x2",
                "nodes % 2 == 0 || network.loss > 0.5 / 2x1 2x2 4x1 4x2",
                "duration < 1500ms && nodes == 4 / 4x1 4x2",
                "workload.openLoop.rate == 100 && protocol == 'echo' && nodes <= 2 / 2x1 2x2"
            })
    void onlyCombinationsThatMeetItAreLeftInTheirOrder(String condition, String left) {
        List<Cell> cells = sweep().constraint(condition).plan().cells();
        assertThat(cells.stream().map(cell -> String.join("x", cell.parameters().values())))
                .containsExactly(left.split(" "));
        assertThat(cells.getLast().index()).isEqualTo(cells.size() - 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nodes > 100 | must accept at least one combination, but rejects 6 of 6",
                "nods > 1 | names nods, which is not a scenario field: nods is unknown, did you mean nodes?",
                "network.los > 1 | which is not a scenario field: los is unknown, did you mean loss?",
                "nodes.x > 1 | names nodes.x, which is not a scenario field: x does not exist in 2",
                "nodes > | must be a condition, such as options.heartbeatInterval < options.electionTimeoutMin: at",
                "nodes = 3 | must be a condition",
                "nodes.getClass() == 1 | must be a condition",
                "new('java.io.File', 'x') == nodes | must be a condition",
                "1 < 2 | must name a field that the sweep varies",
                "nodes + 1 | must be true or false, but is 3",
                "protocol < 5 | JEXL error : < error (with protocol=echo)"
            })
    void whatIsNoConditionIsToldWithItsCause(String condition, String message) {
        assertThat(catchThrowableOfType(
                                InvalidSweepException.class,
                                () -> sweep().constraint(condition).plan())
                        .problems())
                .singleElement()
                .asString()
                .startsWith("--constraint " + condition + " ")
                .contains(message);
    }

    @Test
    void aCombinationThatTheProtocolRefusesCanBeLeftOut() {
        Sweep sweep = Sweep.of(ScenarioTree.parse("{name: base, protocol: echo}"))
                .axis("nodes", "3", "200")
                .axis("options.throwAfter", "0", "5");
        assertThat(sweep.constraint("nodes < 200 || options.throwAfter == 0")
                        .plan()
                        .cells())
                .hasSize(3);
    }

    /** 2, 3, 4 nodes x 1, 2 clients. */
    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse(
                        "{name: base, protocol: echo, duration: 1s, workload: {openLoop: {rate: 100, start: 0s}}}"))
                .axis("nodes", "2", "3", "4")
                .axis("clients", "1", "2");
    }
}
