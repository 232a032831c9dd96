package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A text file with one released name a line, sorted, such as a signature or an option. It makes every change of these names deliberate:
 * {@code -Dreleased=record} rewrites it, and its diff shows what users gain and lose.
 */
public final class ReleasedList {

    private static final Path FOLDER = Path.of("src", "test", "resources", "released");
    private static final String HOW_TO_RECORD =
            "mvn test -pl experiments/acceptance -am \"-Dtest=Released*Test\" -Dreleased=record";

    private final Path file;
    private final SortedSet<String> lines;

    private ReleasedList(Path file, SortedSet<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    /** The list of a name, such as {@code api/protocols}. */
    public static ReleasedList read(String name) throws IOException {
        Path file = FOLDER.resolve(name + ".txt");
        return new ReleasedList(file, new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of()));
    }

    /** What has been released. */
    public SortedSet<String> lines() {
        return lines;
    }

    /** Fails if something of the list is gone, or if something is new. */
    public void compareWith(Collection<String> present) throws IOException {
        SortedSet<String> current = new TreeSet<>(present);
        if ("record".equals(System.getProperty("released"))) {
            Files.write(file, current);
            return;
        }
        assertThat(Sets.difference(lines, current))
                .as(
                        "released, and gone or changed. If the manual shows one, bring it back, or give the step in"
                                + " CHANGELOG.md. Then record %s: %s",
                        file, HOW_TO_RECORD)
                .isEmpty();
        assertThat(Sets.difference(current, lines))
                .as(
                        "new, and not yet in %s. If they are for users, record them: %s%n"
                                + "If not, make them package-private, or mark them @Internal",
                        file, HOW_TO_RECORD)
                .isEmpty();
    }
}
