package dev.lockstep.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestDirectoryTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void redirect() {
        System.setProperty("lockstep.capsules", folder.toString());
    }

    @AfterEach
    void restore() {
        System.clearProperty("lockstep.capsules");
    }

    @Test
    void testsWithOneNameKeepTheirOwnDirectoriesInAnyLaterOrder() throws NoSuchMethodException {
        TestDirectory first = TestDirectory.of(java.util.Date.class, Object.class.getMethod("wait"));
        TestDirectory otherPackage = TestDirectory.of(java.sql.Date.class, Object.class.getMethod("wait"));
        TestDirectory overload = TestDirectory.of(java.util.Date.class, Object.class.getMethod("wait", long.class));

        List<Path> claimed = List.of(first.claim(), otherPackage.claim(), overload.claim());

        assertThat(claimed).doesNotHaveDuplicates().startsWith(folder.resolve("Date.wait"));
        assertThat(List.of(overload.claim(), otherPackage.find(), first.claim()))
                .containsExactly(claimed.get(2), claimed.get(1), claimed.get(0));
    }

    @Test
    void aDirectoryOfAnEarlierReleaseIsReused() throws IOException {
        Path old = Files.createDirectory(folder.resolve("A.b"));

        assertThat(new TestDirectory("A.b", "one").claim()).isEqualTo(old);
    }

    @Test
    void findingCreatesNothing() {
        assertThat(new TestDirectory("A.b", "one").find()).doesNotExist();
    }
}
