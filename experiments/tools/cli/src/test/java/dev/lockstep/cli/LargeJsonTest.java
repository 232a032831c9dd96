package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("ci")
class LargeJsonTest {

    @ParameterizedTest
    @CsvSource({"1000, --json, 1000", "1001, --json, 0", "1001, --json --verbose, 1001"})
    void listsByNodeAreOmittedAboveAThousandUnlessVerbose(int nodes, String flags, int listed) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] words = ("run rumor --history none --set clients=0 --duration 2s --set nodes=" + nodes + " " + flags)
                .split(" ");

        assertThat(Lockstep.execute(words, new PrintStream(out, true, StandardCharsets.UTF_8), System.err))
                .isZero();

        JsonNode result = LockstepMapper.json().readTree(out.toString(StandardCharsets.UTF_8));
        assertThat(result.path("events").asLong(0)).isPositive();
        assertThat(result.has("nodes")).isEqualTo(listed > 0);
        assertThat(result.path("nodeCpuSeconds").size()).isEqualTo(listed);
    }
}
