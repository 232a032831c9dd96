package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuckDbPathsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"seed=77", "[a]'", "Zoë Ł", "a*", "[a]\\'?"})
    void parquetDoesNotDependOnTheNameOfItsDirectory(String name) throws IOException {
        assumeValid(name);
        Path plain = parquet("a");
        assertThat(parquet(name)).hasSameBinaryContentAs(plain);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a;threads=2/h.duckdb", "why?/it's.duckdb", "stored.duckdb", "Zoë Ł/it's.duckdb", "h.csv "})
    void aDatabaseIsStoredExactlyWhereItIsNamed(String name) throws IOException {
        assumeValid(name);
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        try (Database database = Database.open(file)) {
            database.execute("CREATE SCHEMA stored");
            database.inTransaction(() -> database.execute("CREATE TABLE stored.numbers AS SELECT 7"));
        }
        try (Database database = Database.openReadOnly(file)) {
            assertThat(database.query(row -> row.getInt(1), "FROM stored.numbers"))
                    .containsExactly(7);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(file);
        }
    }

    private static void assumeValid(String name) {
        assumeFalse(OS.WINDOWS.isCurrentOs() && name.matches(".*[*?].*|.* "), "only POSIX allows this name");
        assumeTrue(
                OS.WINDOWS.isCurrentOs()
                        || Charset.forName(System.getProperty("sun.jnu.encoding"))
                                .newEncoder()
                                .canEncode(name),
                "the locale cannot encode this name");
    }

    private Path parquet(String name) throws IOException {
        Path csv = Files.createDirectory(directory.resolve(name)).resolve("runs.csv");
        Path parquet = csv.resolveSibling("runs.parquet");
        ParquetFile.write(Files.writeString(csv, "cell,seed\n0,1\n"), column -> "BIGINT", parquet);
        return parquet;
    }
}
