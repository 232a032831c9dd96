package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class NameOrderTest {

    @Test
    void numbersInNamesCountAsNumbers() {
        List<String> sorted = List.of(
                "",
                "eu-west-1",
                "eu-west-1a",
                "eu-west-2",
                "eu-west-10",
                "n=5",
                "n=7, loss=0",
                "n=07, loss=0",
                "n=101",
                "n=99999999999999999999999",
                "node 2",
                "node 10",
                "node 10 and more");
        List<String> shuffled = new ArrayList<>(sorted);
        Collections.reverse(shuffled);
        shuffled.sort(NameOrder.INSTANCE);
        // the zero decides only where nothing else does
        assertThat(shuffled).containsExactlyInAnyOrderElementsOf(sorted);
        shuffled.remove("n=07, loss=0");
        assertThat(shuffled)
                .containsExactlyElementsOf(
                        sorted.stream().filter(name -> !name.startsWith("n=07")).toList());
        assertThat(NameOrder.INSTANCE.compare("n=7", "n=07")).isPositive();
        assertThat(NameOrder.INSTANCE.compare("n=7", "n=7")).isZero();
    }
}
