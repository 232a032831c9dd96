package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A text file with one released thing a line, sorted, such as a signature or an option. What is in it must be there for ever.
 * What is new must be added, which {@code -Dreleased=add} does.
 */
public final class ReleasedList {

    private static final Path FOLDER = Path.of("src", "test", "resources", "released");
    private static final String HOW_TO_ADD = "mvn test -pl experiments -am \"-Dtest=Released*Test\" -Dreleased=add";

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

    /** Fails if something of the list is gone, or if something is new and not to be added. */
    public void compareWith(Collection<String> present) throws IOException {
        SortedSet<String> gone = new TreeSet<>(lines);
        gone.removeAll(present);
        assertThat(gone)
                .as(
                        "released, and gone or changed. Bring them back, as deprecated members that forward if need be."
                                + " A line that was never on the main branch may be deleted from %s",
                        file)
                .isEmpty();
        SortedSet<String> added = new TreeSet<>(present);
        added.removeAll(lines);
        if ("add".equals(System.getProperty("released"))) {
            lines.addAll(added);
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
            return;
        }
        assertThat(added)
                .as(
                        "new, and not yet in %s. If others shall use them, add them to the list: %s%n"
                                + "If not, make them package-private, or mark them @Internal",
                        file, HOW_TO_ADD)
                .isEmpty();
    }
}
