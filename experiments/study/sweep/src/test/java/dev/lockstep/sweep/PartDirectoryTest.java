package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.Request;
import dev.lockstep.metric.Split;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartDirectoryTest {

    @Test
    void anExportRemovesThePartsThatAKilledOneLeft(@TempDir Path directory) throws IOException {
        Path stale = Files.createDirectory(directory.resolve(".lockstep-requests.csv"));
        Files.writeString(stale.resolve("lock"), "");
        Files.writeString(stale.resolve("17.tmp"), "1,2,3");

        try (EventExport export =
                new EventExport(directory.resolve("requests.csv"), Request.class, Split.NONE, List.of())) {
            assertThat(export.complete()).isZero();
        }

        assertThat(directory.toFile().list()).containsExactly("requests.csv");
    }

    @Test
    void anExportInProgressKeepsItsParts(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("r".repeat(250) + ".csv");
        try (PartDirectory first = PartDirectory.of(file)) {
            Files.writeString(first.part(0), "first");
            try (PartDirectory second = PartDirectory.of(file)) {
                assertThat(second.part(0)).doesNotExist();
            }
            assertThat(first.part(0)).hasContent("first");
            Files.delete(first.part(0));
        }
        assertThat(directory).isEmptyDirectory();
    }
}
