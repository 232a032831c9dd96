package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedSignaturesTest {

    /** The directories with the classes of an artifact, if it takes some from its dependencies or its directory has another name. */
    private static final Map<String, List<String>> PARTS = Map.of(
            "experiments/distribution/scenarios",
            List.of("experiments/run", "experiments/bugs/explain"),
            "experiments/distribution/studies",
            List.of("experiments/study/sweep", "experiments/study/benchmark", "experiments/bugs/search"),
            "threads",
            List.of("sim-kernel/guest-jvm"),
            "values",
            List.of("network-models/formats"),
            "reports",
            List.of("experiments/study/reports", "experiments/study/views", "experiments/study/results"),
            "experiments",
            List.of("experiments", "experiments/tools/cli"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sim-kernel",
                "sim-kernel/application",
                "threads",
                "values",
                "network-models",
                "protocols",
                "experiments/distribution/scenarios",
                "experiments/distribution/studies",
                "experiments/bugs/property-tests",
                "experiments/hosts/server",
                "reports",
                "experiments"
            })
    void supportedSignaturesStay(String module) throws IOException {
        ReleasedList released = ReleasedList.read("api/" + Path.of(module).getFileName());
        SortedSet<String> present = new TreeSet<>();
        for (String part : PARTS.getOrDefault(module, List.of(module))) {
            present.addAll(Signatures.of(Path.of("../..", part)));
        }
        assertThat(present)
                .as("new in a released type that others implement, whose code would no longer compile: give it a"
                        + " default")
                .noneMatch(line -> asksMore(line, released.lines()));
        released.compareWith(present);
    }

    @Test
    void aNewPublicTypeIsNotFrozenUnlessItIsSupported() {
        assertThat(Signatures.of(Path.of("../..", "protocols")))
                .contains("dev.lockstep.raft.RaftOptions final class")
                .noneMatch(line -> line.startsWith("dev.lockstep.gossip.theory."));
    }

    @Test
    @DisabledIfSystemProperty(named = "released", matches = "record")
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
