package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ListMetricsCommandTest {

    @Test
    void theListHasAliasesUnitsAndDirections() {
        assertThat(list(0, "--protocol", "rumor"))
                .contains(
                        "latencyP99Millis, latency.p99   unit: millis; better: lower",
                        "deliveryRatio   unit: fraction; better: higher")
                .doesNotContain("electionsStarted");
        assertThat(list(2, "--protocol", "rumour")).contains("did you mean rumor?");
    }

    @Test
    void theMetricsOfAJarThatRegistersNothingHaveAnUnknownDirection() {
        JsonNode json =
                LockstepMapper.json().readTree(list(0, "--json", "--with", "src/test/resources/released/protocol.jar"));

        assertThat(json.path("metrics"))
                .filteredOn(metric -> metric.path("scope").asString("").equals("released-example"))
                .extracting(metric -> metric.path("name").asString("") + " "
                        + metric.path("better").asString(""))
                .contains("takeovers unknown");
    }

    private static String list(int exitCode, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words =
                Stream.concat(Stream.of("list", "metrics"), Stream.of(options)).toArray(String[]::new);
        assertThat(Lockstep.execute(words, out, out)).isEqualTo(exitCode);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
