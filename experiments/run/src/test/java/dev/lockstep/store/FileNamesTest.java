package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNamesTest {

    @Test
    void portableNamesAreUnchanged(@TempDir Path directory) {
        assertThat(Capsule.file(directory, "My_test-1.2", "", 7)).hasFileName("capsule-My_test-1.2-seed-7.json");
    }

    @Test
    void differentNamesGetDifferentPortableFiles(@TempDir Path directory) throws IOException {
        List<String> names =
                List.of("a-b", "A-b", "a b", "a/b", "日本", "中国", "é", "n".repeat(300), "n".repeat(301), "../x");
        List<String> files = new ArrayList<>();
        for (String name : names) {
            Path file = Files.createFile(Capsule.file(directory, name, "", 1));
            assertThat(Capsule.file(directory, name, "", 1)).isEqualTo(file).hasParent(directory);
            files.add(file.getFileName().toString().toLowerCase(Locale.ROOT));
        }
        assertThat(files).doesNotHaveDuplicates().allMatch(file -> file.matches("[\\w.+-]{1,240}"));
    }

    @Test
    void reservedNamesAreHashed() {
        for (String name : List.of("CON", "nul.txt", "com1.a.b", "..", "a.", "-rf", "")) {
            assertThat(FileNames.of("", name, "")).matches("(\\w[\\w-]*)?\\+\\p{XDigit}{12}");
        }
    }
}
