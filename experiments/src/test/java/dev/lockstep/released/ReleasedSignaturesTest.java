package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Undecided;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedSignaturesTest {

    /** The modules that contain the classes of an artifact that only names its dependencies. */
    private static final Map<String, List<String>> PARTS = Map.of(
            "experiments/distribution/scenarios", List.of("experiments/run", "experiments/explain"),
            "experiments/distribution/studies", List.of("experiments/benchmark", "experiments/search"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sim-kernel",
                "sim-kernel/application",
                "sim-kernel/threads",
                "network-models/values",
                "network-models",
                "protocols",
                "experiments/distribution/scenarios",
                "experiments/distribution/studies",
                "experiments/property-tests",
                "experiments/server",
                "experiments/real",
                "experiments/reports",
                "experiments/lab",
                "experiments"
            })
    void publicSignaturesStay(String module) throws IOException {
        ReleasedList released = ReleasedList.read("api/" + Path.of(module).getFileName());
        SortedSet<String> present = new TreeSet<>();
        List<Class<?>> types = new ArrayList<>();
        for (String part : PARTS.getOrDefault(module, List.of(module))) {
            present.addAll(Signatures.of(Path.of("..", part), released.lines()));
            types.addAll(Signatures.types(Path.of("..", part)));
        }
        assertThat(present)
                .as("new in a released type that others implement, whose code would no longer compile: give it a"
                        + " default")
                .noneMatch(line -> asksMore(line, released.lines()));
        assertThat(types.stream()
                        .flatMap(type -> Stream.of(type.getNestMembers()))
                        .filter(type -> Signatures.isWidened(type, released.lines())))
                .as("released records with a new component: add a method, a metric or a new type instead")
                .isEmpty();
        // giving an abstract method a default breaks neither callers nor implementers
        released.lines().stream()
                .filter(line -> present.contains(line.replaceFirst(" abstract$", "")))
                .forEach(present::add);
        released.compareWith(present);
    }

    @Test
    void aRecordWithANewComponentIsRecognized() {
        SortedSet<String> released = Signatures.of(Undecided.class);
        assertThat(Signatures.isWidened(Undecided.class, released)).isFalse();

        released.removeIf(line -> line.contains(".new("));
        released.add("dev.lockstep.check.Undecided.new(java.lang.String)");
        assertThat(Signatures.isWidened(Undecided.class, released)).isTrue();
    }

    @Test
    void aNewPublicTypeIsNotFrozenUnlessItIsSupported() {
        assertThat(Signatures.of(Path.of("..", "protocols"), Set.of()))
                .contains("dev.lockstep.raft.RaftOptions final class")
                .noneMatch(line -> line.startsWith("dev.lockstep.gossip.theory."));
    }

    @Test
    void aSignatureThatWentIsNamed() throws IOException {
        ReleasedList released = ReleasedList.read("api/sim-kernel");
        SortedSet<String> present = new TreeSet<>(released.lines());
        String gone = "dev.lockstep.node.Message.sizeBytes(): int abstract";
        assertThat(present.remove(gone)).isTrue();
        assertThatThrownBy(() -> released.compareWith(present))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("released, and gone or changed")
                .hasMessageContaining(gone);
    }

    @Test
    void aNewAbstractMethodIsFineInNewAndSealedTypesOnly() {
        SortedSet<String> released = new TreeSet<>();
        released.add("a.Open interface<T>");
        released.add("a.Open.old(): int abstract");
        released.add("a.Closed sealed interface");
        assertThat(asksMore("a.Open.fresh(java.lang.String): int abstract", released))
                .isTrue();
        assertThat(asksMore("a.Open.fresh(java.lang.String): int", released)).isFalse();
        assertThat(asksMore("a.Open.old(): int abstract", released)).isFalse();
        assertThat(asksMore("a.Closed.fresh(): int abstract", released)).isFalse();
        assertThat(asksMore("a.OpenToo.fresh(): int abstract", released)).isFalse();
    }

    private static boolean asksMore(String line, SortedSet<String> released) {
        if (!line.endsWith(" abstract") || released.contains(line)) {
            return false;
        }
        String type = line.substring(0, line.lastIndexOf('.', line.indexOf('(')));
        return released.stream()
                .anyMatch(known -> known.startsWith(type + " interface") || known.startsWith(type + " abstract class"));
    }
}
