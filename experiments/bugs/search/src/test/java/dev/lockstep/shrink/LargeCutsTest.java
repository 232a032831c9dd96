package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeCutsTest {

    /** Four faults last throughout. A pause starts in each odd second up to 15, and an isolation in each even one up to 16. */
    private static final Scenario NOISY = Scenario.fromYaml("{protocol: echo, duration: 20s, faults: ["
            + IntStream.range(0, 4)
                    .mapToObj(node -> "slow: {node: " + node + ", at: 0s, lasts: 19s, cpuFactor: 2}, ")
                    .collect(Collectors.joining())
            + IntStream.rangeClosed(1, 16)
                    .mapToObj(second ->
                            (second % 2 == 1 ? "pause" : "isolate") + ": {node: 1, at: " + second + "s, lasts: 10ms}")
                    .collect(Collectors.joining(", "))
            + "]}");

    private final List<List<Long>> startSeconds = LargeCuts.of(NOISY, Duration.ofSeconds(16)).stream()
            .map(cut -> cut.faults().faults().stream()
                    .map(fault -> fault.at().toSeconds())
                    .toList())
            .toList();

    @Test
    void theLargestCutKeepsWhatIsActiveShortlyBeforeTheViolation() {
        assertThat(startSeconds.getFirst()).containsExactly(0L, 0L, 0L, 0L, 14L, 15L, 16L);
    }

    @Test
    void aCutRemovesAKindOrAllThatLastsThroughout() {
        assertThat(startSeconds)
                .contains(List.of(0L, 0L, 0L, 0L, 2L, 4L, 6L, 8L, 10L, 12L, 14L, 16L))
                .anyMatch(starts -> starts.size() == 16 && !starts.contains(0L))
                .allMatch(starts -> starts.size() <= 16);
    }
}
