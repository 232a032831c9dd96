package dev.lockstep.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.machine.Cells.Cell;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CellsTest {

    @Test
    void agreesWithAMap() {
        Cells cells = new Cells();
        Map<String, Cell> expected = new TreeMap<>();
        for (int step = 0; step < 600; step++) {
            long draw = Draws.below(Mix.mix(1, step), 40);
            String name = (draw % 2 == 0 ? "Aa" : "BB") + draw / 2; // pairs of names have the same hash
            assertThat(cells.get(name)).isSameAs(expected.get(name));
            if (step == 300) {
                cells.clear();
                expected.clear();
            } else if (expected.remove(name) != null) {
                cells.remove(name);
            } else {
                Cell cell = new Cell(name);
                cells.add(cell);
                expected.put(name, cell);
            }
            assertThat(cells).containsExactlyInAnyOrderElementsOf(expected.values());
        }
    }
}
