package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsPageTest {

    private static final Path PAGE = Path.of("../docs/reference/metrics.md");
    private static final String MARKER = "<!-- Generated from the registry by MetricsPageTest. -->\n";

    @Test
    void theReferencePageMatchesTheRegistry() throws IOException {
        List<Protocol<?>> builtIn = Protocols.all().stream()
                .filter(protocol -> !origin(protocol.getClass()).equals(origin(getClass())))
                .filter(protocol -> !MetricRegistry.of(protocol).specific().isEmpty())
                .toList();
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + new MetricReference(builtIn).toMarkdown();
        Path current = Files.writeString(Path.of("target/metrics.md"), expected);

        assertThat(page)
                .withFailMessage(
                        "docs/reference/metrics.md is out of date: replace it with %s", current.toAbsolutePath())
                .isEqualTo(expected);
        assertThat(page).contains("## Protocol raft").doesNotContain("| unknown |");
    }

    private static String origin(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }
}
