package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveViewTest {

    @Test
    void eachSecondTakesThePlaceOfTheOneBeforeAndNothingIsLeft() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        try (LiveView view =
                new LiveView(new PrintStream(screen, false, StandardCharsets.UTF_8), Duration.ofSeconds(9))) {
            for (int second = 1; second <= 2; second++) {
                view.show(
                        new ResourceSample(second * 1_000_000_000L, Map.of(ResourceFigure.OPERATIONS, 50.0 * second)),
                        LatencyHistogram.empty().summary(),
                        new OperationCounts(5, 4, 0, 0, 1));
            }
        }
        String twoLinesAway = "\033[2F\033[J";
        assertThat(screen.toString(StandardCharsets.UTF_8))
                .containsSubsequence("1 of 9 s", twoLinesAway, "2 of 9 s", "100.00 1/s", "▄█")
                .doesNotContain("latency")
                .endsWith(twoLinesAway);
    }
}
