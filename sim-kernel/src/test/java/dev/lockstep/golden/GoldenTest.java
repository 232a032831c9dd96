package dev.lockstep.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoldenTest {

    @TempDir
    private Path directory;

    @Test
    void aRewriteReplacesOneTextAndKeepsTheOthers() {
        golden(true).verify("table", " a  b \n\n 1  2\n");
        golden(true).verify("fingerprint", "old");
        golden(true).verify("fingerprint", "new");

        golden(false).verify("table", " a  b\n\n 1  2");
        assertThat(directory.resolve("golden/Test.txt"))
                .hasContent("=== fingerprint\nnew\n=== table\n a  b\n\n 1  2\n");
    }

    @Test
    void aChangedTextFailsAndStaysRecorded() {
        golden(true).verify("table", "a  b");

        assertThatThrownBy(() -> golden(false).verify("table", "a b")).hasMessageContaining(Golden.ADVICE);
        golden(false).verify("table", "a  b");
    }

    @Test
    void aTextWithoutARecordFailsEvenIfItIsEmpty() {
        assertThatThrownBy(() -> golden(false).verify("table", "")).hasMessageContaining(Golden.ADVICE);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFileThatLacksTheLastLineFails() throws IOException {
        assumeFalse(Golden.isRewriting());
        Path file = Files.writeString(directory.resolve("page.md"), "one\r\ntwo\r\n");

        Golden.verifyFile(file, "one\ntwo\n");
        assertThatThrownBy(() -> Golden.verifyFile(file, "one\ntwo\nthree\n"))
                .hasMessageContainingAll("page.md from line 3", "three");
    }

    private Golden golden(boolean isRewriting) {
        return new Golden(directory.resolve("golden/Test.txt"), isRewriting);
    }
}
