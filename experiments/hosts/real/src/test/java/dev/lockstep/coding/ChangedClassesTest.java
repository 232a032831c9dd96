package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.coding.ObjectCoder.Format;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes the classes in V1, replaces their names in the bytes, and reads them as later versions. V0 is a former name of V2. */
class ChangedClassesTest {
    interface V1 {
        enum Role {
            LEADER,
            FOLLOWER,
            WITNESS
        }

        record Vote(int term, V1.Role role) {}

        record Lease(int holder) {}

        record Renamed(long round, String comment) {}

        final class Entry {
            long term = 7;
        }
    }

    interface V2 {
        enum Role {
            FOLLOWER,
            LEARNER,
            LEADER
        }

        record Vote(V2.Role role, boolean isPreVote, long term, List<String> tags) {}

        record Lease(int holder, int successor) {
            public Lease(int holder) {
                this(holder, -1);
            }
        }

        record Renamed(long term) {}

        final class Entry {
            int flags;
            long term;
        }
    }

    interface V3 {
        record Lease(String holder) {}

        record Renamed(long term) {}

        final class Entry {
            long hash;
            long term;
        }
    }

    @Test
    void componentsAndConstantsCanBeAddedReorderedAndWidened() {
        assertThat(readAs("V2", List.of(new V1.Vote(3, V1.Role.LEADER), new V1.Vote(4, V1.Role.FOLLOWER))))
                .isEqualTo(List.of(
                        new V2.Vote(V2.Role.LEADER, false, 3, List.of()),
                        new V2.Vote(V2.Role.FOLLOWER, false, 4, List.of())));
    }

    @Test
    void aFormerConstructorSuppliesTheDefault() {
        assertThat(readAs("V2", new V1.Lease(2))).isEqualTo(new V2.Lease(2, -1));
    }

    @Test
    void declaredMigrationsApply() {
        assertThat((Object[]) readAs("V0", new V1.Renamed[] {new V1.Renamed(5, "dropped")}))
                .containsExactly(new V2.Renamed(5));
        assertThat(((V2.Entry) readAs("V0", new V1.Entry())).term).isEqualTo(7);
    }

    @Test
    void aClassThatMovedToAnotherPackageIsFound() {
        assertThat(read(Format.SELF_DESCRIBING, new V1.Lease(2), ".coding.", ".former."))
                .isEqualTo(new V1.Lease(2));
    }

    @Test
    void otherChangesAreRejectedWithTheirRemedy() {
        assertThatThrownBy(() -> readAs("V9", new V1.Vote(1, V1.Role.LEADER)))
                .hasMessageContainingAll("V9$Vote=NEW_NAME", StoredTypes.MIGRATIONS);
        assertThatThrownBy(() -> readAs("V3", new V1.Renamed(5, ""))).hasMessageContaining("#round=NEW_NAME");
        assertThatThrownBy(() -> readAs("V2", V1.Role.WITNESS)).hasMessageContaining("#WITNESS=NEW_NAME");
        assertThatThrownBy(() -> readAs("V3", new V1.Entry())).hasMessageContaining("Entry+hash");
        assertThatThrownBy(() -> readAs("V3", new V1.Lease(2))).hasMessageContaining("must keep their types");
    }

    @Test
    void format1NeedsTheFormerLayoutOfAChangedClass() {
        assertThat(read(Format.STORAGE_1, new V1.Lease(2), "V1", "V0")).isEqualTo(new V2.Lease(2, -1));
        assertThatThrownBy(() -> read(Format.STORAGE_1, new V1.Lease(2), "V1", "V2"))
                .hasMessageContaining("have changed");
        assertThatThrownBy(() -> read(Format.STORAGE_1, new V1.Renamed(2, "text"), "V1", "V3"))
                .hasMessageContaining("have changed");
    }

    @Test
    void everyReleasedStoredClassStillResolves() throws IOException {
        StoredTypes types = new StoredTypes();
        assertThat(Files.readAllLines(Path.of("src/main/resources/META-INF/lockstep/storage-format-1.properties")))
                .filteredOn(line -> !line.startsWith("#"))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line)
                        .endsWith(
                                "=" + types.format1Layout(types.getTypeByName(line.substring(0, line.indexOf('='))))));
    }

    private static Object readAs(String version, Object value) {
        return read(Format.SELF_DESCRIBING, value, "V1", version);
    }

    private static Object read(Format format, Object value, String from, String to) {
        String bytes = new String(new ObjectCoder(format).write(value), StandardCharsets.ISO_8859_1);
        return new ObjectCoder(format).read(bytes.replace(from, to).getBytes(StandardCharsets.ISO_8859_1));
    }
}
