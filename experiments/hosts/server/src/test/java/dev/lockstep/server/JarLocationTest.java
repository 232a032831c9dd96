package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the protocol for whole servers treats the option {@code jars} as file names. */
public final class JarLocationTest {
    @TempDir
    private Path directory;

    /** A third-party protocol whose option happens to have the same name. */
    public record Pantry(List<String> jars) implements Protocol<Pantry> {
        public Pantry() {
            this(List.of());
        }

        @Override
        public String name() {
            return "pantry";
        }

        @Override
        public Pantry defaultOptions() {
            return this;
        }

        @Override
        public Node replica(Pantry options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Node client(Pantry options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void createFiles() throws IOException {
        Files.createDirectory(directory.resolve("honey"));
    }

    private Scenario read(String yaml) {
        return ScenarioTree.parse(yaml).readFrom(directory.resolve("s.yaml")).bind();
    }

    @Test
    void theJarsOfAServerAreFoundNextToTheScenarioAndStoredWithAbsoluteNames() {
        Scenario scenario = read("{protocol: server, options: {jars: [honey]}}");

        assertThat(ScenarioTree.of(scenario).toJson().at("/options/jars/0").stringValue(null))
                .isEqualTo(directory.resolve("honey").toString());
    }

    @Test
    void anotherProtocolGetsItsValueUnchanged() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), Pantry.class.getName());
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);

            assertThat(read("{protocol: pantry, options: {jars: [honey, '', '*/a']}}")
                            .options())
                    .isEqualTo(new Pantry(List.of("honey", "", "*/a")));
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    @Test
    void readingACapsuleLeavesItsOptionsUnchanged() throws IOException {
        Path file = directory.resolve("capsule.json");
        try (InputStream in = Files.newInputStream(
                Path.of("../../acceptance/src/test/resources/released/formats/dc2fe39/capsule-threaded.json"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Files.writeString(file, text.replace("\"lastBoot\"", "\"jars\": [\"honey\"], \"lastBoot\""));
        }

        assertThat(Capsule.read(file).scenario().at("/options/jars/0").stringValue(null))
                .isEqualTo("honey");
    }
}
